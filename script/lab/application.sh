# shellcheck shell=bash
# Builds the DockerMod that the nodes run from this clone, and unpacks each build once, because a jar that contains jars
# starts more slowly. Each build has its own directory, so running nodes keep their files.

APPLICATIONS=$STATE/application
AOT_CACHE=application.aot
JAVA_OPTIONS=$CLONE/src/main/dist/jvm.options

# If two labs start at the same time, the second one waits for the build of the first. With DOCKERMOD_LAB_BUILT, it builds
# nothing: a test that repairs its lab must not replace the jar that another test reads.
build_application() {
  [[ -z ${DOCKERMOD_LAB_BUILT-} ]] || return 0
  mkdir -p "$CLONE/target"
  (
    flock 9
    build_if_changed
  ) 9>"$CLONE/target/build.lock" || exit 1
}

# Compares contents and not dates: the jar has the date of the commit, and the files of a clone have the date of the cloning.
build_if_changed() {
  local sources built=$JAR.sources
  sources=$(digest_of_sources)
  if [[ ! -e $JAR ]]; then
    progress "building DockerMod (the first time, Maven fetches what it needs)"
  elif [[ $(cat "$built" 2>/dev/null) != "$sources $(digest_of "$JAR")" ]]; then
    progress "building DockerMod again (its sources are not those of the jar)"
  else
    return 0
  fi
  need_node
  # Builds only the jar. script/test runs the linters and the tests, and builds the Debian package.
  "$CLONE/mvnw" -f "$CLONE/pom.xml" --batch-mode --quiet -Dstyle.color=never -Dmaven.test.skip -Dspring-javaformat.skip -Dcheckstyle.skip \
    -Dpackage.skip package </dev/null ||
    die "The build failed: see the messages above."
  echo "$sources $(digest_of "$JAR")" >"$built"
}

digest_of_sources() {
  (cd "$CLONE" && find src/main pom.xml hazelcast.yaml script/build-page -path src/main/web/node_modules -prune -o -type f -print0 | sort -z | xargs -0 sha256sum | sha256sum | cut -c1-64)
}

digest_of() {
  sha256sum "$1" | cut -c1-16
}

# Prints the directory of the newest unpacked build. Changed Java options need a new directory.
application_folder() {
  local jar folder
  jar=$(<"$STATE/clone")/target/dockermod.jar
  [[ -e $jar ]] || die "There is no $jar: build it with ./mvnw -DskipTests package."
  folder=$APPLICATIONS/$(digest_of "$jar")-$(digest_of "$JAVA_OPTIONS")
  if [[ ! -e $folder ]]; then
    (
      flock 8
      [[ -e $folder ]] || unpack "$jar" "$folder"
    ) 8>"$STATE/application.lock" || exit 1
  fi
  echo "$folder"
}

unpack() {
  local part java
  java=$(jdk)/bin/java || exit 1
  part=$(mktemp -d "$STATE/unpack.XXXXXX")
  "$java" -Djarmode=tools -jar "$1" extract --force --destination "$part" >/dev/null ||
    die "$1 could not be unpacked."
  cp "$JAVA_OPTIONS" "$part"
  mkdir -p "$APPLICATIONS"
  mv "$part" "$2"
  start_faster "$2"
}

# Without the cache, nodes only start more slowly.
start_faster() {
  JAVA=$(jdk)/bin/java "$CLONE/src/main/dist/aot-cache" "$1" "$1/$AOT_CACHE" || progress "nodes start slower" >&2
}

jdk() {
  "$CLONE/script/jdk" || exit 1
}
