# shellcheck shell=bash
# Builds the DockerMod that the nodes run from this clone, and unpacks each build once, because a jar that contains jars
# starts more slowly. Each build has its own directory, so running nodes keep their files.

# All labs share it, and it outlives them: the same jar needs no second cache.
APPLICATIONS=/var/cache/dockermod-lab/applications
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
  local sources compiled built=$JAR.sources
  sources=$(digest_of_sources)
  if [[ ! -e $JAR ]]; then
    progress "building DockerMod (the first time, Maven fetches what it needs)"
  elif [[ $(cat "$built" 2>/dev/null) != "$sources $(digest_of "$JAR")" ]]; then
    progress "building DockerMod again (its sources are not those of the jar)"
  else
    return 0
  fi
  need_jdk
  # The compiler leaves a processor for the web UI. Maven's own call waits for this one, and reports the errors.
  "$CLONE/script/build-page" --prepare >/dev/null 2>&1 9>&- &
  compiled=$(sum_of_sources classes)
  remove_unless_current classes "$compiled"
  # Without classes of tests, no earlier change is left for script/test NAME to find.
  [[ -e $CLONE/target/test-classes ]] || touch "$CLONE/target/compared"
  maven --quiet -Pjar -Dmaven.test.skip package || die "The build failed: see the messages above."
  record_classes classes "$compiled"
  echo "$sources $(digest_of "$JAR")" >"$built"
}

# A jar that was built without Node.js has no web UI, so it is outdated once Node.js is installed.
digest_of_sources() {
  (
    cd "$CLONE" || exit
    script/nodejs 2>/dev/null || echo 'no web UI'
    find src/main pom.xml hazelcast.yaml script/build-page -path src/main/web/node_modules -prune -o -type f -print0 | sort -z | xargs -0 sha256sum
  ) | sha256sum | cut -c1-64
}

# The functions for current classes take the folder in target, classes or test-classes. They compare contents, so they also notice the work
# of another compiler. Unlike md5sum, cksum is on each machine that runs the fast tests.
sum_of_sources() {
  local folders=(src/main/java)
  [[ $1 == classes ]] || folders+=(src/test/java src/bench/java)
  (cd "$CLONE" && find "${folders[@]}" pom.xml "$(jdk)/release" -type f -exec cksum {} + | LC_ALL=C sort | cksum)
}

sum_of_classes() {
  (cd "$CLONE" && find "target/$1" -name '*.class' -exec cksum {} + | LC_ALL=C sort | cksum)
}

# record_classes FOLDER SUM notes that all classes were compiled together, from the sources that had this sum before the compiler began.
record_classes() {
  echo "$2 $(sum_of_classes "$1")" >"$CLONE/target/$1.sources"
}

# remove_unless_current FOLDER SUM removes all classes after any change, because a constant can pass it on through any number of classes.
remove_unless_current() {
  [[ -e $CLONE/target/$1 && $(cat "$CLONE/target/$1.sources" 2>/dev/null) == "$2 $(sum_of_classes "$1")" ]] || rm -rf "${CLONE:?}/target/$1"
}

digest_of() {
  cat "$@" | md5sum | cut -c1-16
}

# Unpacks the jar of the clone $1 (the lab's), makes its AOT cache, and prints their directory. Changed Java options and another JDK
# need a new directory.
prepare_application() {
  local jar folder
  jar=${1-$(<"$STATE/clone")}/target/dockermod.jar
  [[ -e $jar ]] || die "There is no $jar: build it with ./mvnw -DskipTests package."
  folder=$APPLICATIONS/$(digest_of "$jar" "$JAVA_OPTIONS" "$(jdk)/release")
  mkdir -p "$APPLICATIONS"
  if [[ ! -e $folder ]]; then
    (
      flock 8
      [[ -e $folder ]] || { remove_old_applications && unpack "$jar" "$JAVA_OPTIONS" "$folder"; }
    ) 8>"$APPLICATIONS.lock" || exit 1
  fi
  touch "$folder"
  start_faster "$folder" >&2
  echo "$folder"
}

# unpack JAR JAVA_OPTIONS FOLDER. The caller holds a lock.
unpack() {
  local java
  java=$(jdk)/bin/java || exit 1
  rm -rf "$3.part"
  "$java" -XX:TieredStopAtLevel=1 -Djarmode=tools -jar "$1" extract --destination "$3.part" >/dev/null || die "$1 could not be unpacked."
  cp "$2" "$3.part" && mv "$3.part" "$3"
}

# Keeps the three builds that were used last, and those that a process runs.
remove_old_applications() {
  local folder
  for folder in $(find "$APPLICATIONS" -mindepth 1 -maxdepth 1 -printf '%T@ %p\n' | sort -rn | tail -n +4 | cut -d' ' -f2); do
    grep -qszF -f <(echo "$folder/") /proc/[0-9]*/cmdline || rm -rf "$folder"
  done
}

# Without the cache, nodes only start more slowly. To make it takes longer than a few starts, so DOCKERMOD_LAB_NO_CACHE makes none.
start_faster() {
  [[ -z ${DOCKERMOD_LAB_NO_CACHE-} && ! -e $1/$AOT_CACHE && ! -e $1/$AOT_CACHE.failed ]] || return 0
  progress "making Java's AOT cache, with which nodes start faster (once for each build)"
  JAVA=$(jdk)/bin/java "$CLONE/src/main/dist/aot-cache" "$1" "$1/$AOT_CACHE" || progress "nodes start slower"
}

# Makes the command's AOT cache in the directory $1 of this clone's build, and leaves a link to it for script/dockermod.
prepare_command() {
  local link
  link=$CLONE/target/command/$(stat -c %s-%Z "$JAR")
  [[ -z ${DOCKERMOD_LAB_NO_CACHE-} && ! -e $link/command.aot ]] || return 0
  if JAVA=$(jdk)/bin/java "$CLONE/src/main/dist/aot-cache" "$1" "$1/command.aot" command; then
    mkdir -p "${link%/*}"
    ln -sfT "$1" "$link"
  else
    progress "script/dockermod starts slower"
  fi
}

# Maven ends before Java's optimizing compiler is worth its time.
maven() {
  local options=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m -XX:+UseSerialGC -Xms1g -XX:+IgnoreUnrecognizedVMOptions
    -XX:+UseTransparentHugePages -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote)
  (cd "$CLONE" && MAVEN_OPTS="${options[*]} ${MAVEN_OPTS-}" exec ./mvnw --batch-mode --no-transfer-progress -Dstyle.color=never "$@" </dev/null)
}

jdk() {
  "$CLONE/script/jdk" || exit 1
}
