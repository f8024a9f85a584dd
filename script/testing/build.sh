# shellcheck shell=bash
# Compiles and lints the sources for the tests.

# Maven's own check compiles all sources if one has changed. With this option, it compiles those that are newer than their classes.
ONLY_CHANGES=(-Dmaven.compiler.useIncrementalCompilation=false)

lint() {
  begin_linters
  finish
}

begin_linters() {
  need_linux 'The linters'
  has shellcheck || ! can_install || install_packages shellcheck
  begin 'Error Prone and null checks' at_low_priority check_java
  begin 'format and Checkstyle' at_low_priority quietly checkstyle maven spring-javaformat:validate checkstyle:check
  begin shellcheck at_low_priority check_scripts
  begin 'types and tests of the web UI' check_page
}

# Uses the time that the tests and the build leave. That can be none for minutes, so the command must have no timeout.
at_low_priority() {
  local phase=$BASHPID
  renice 19 -p "$phase" >/dev/null
  "$@"
}

# Checks the sources that have changed since their last check, and those that use them.
check_java() {
  local rules
  rules=$(find src/{main,test,bench}/java -name package-info.java | sort | xargs cat pom.xml | digest_of)
  [[ $(cat target/lint/rules 2>/dev/null) == "$rules" ]] || rm -rf target/lint
  # A run that failed can have written classes, too.
  [[ ! -e target/lint ]] || find target/lint -name '*.class' -newer target/lint/rules -delete
  remove_outdated_classes target/lint
  quietly error-prone maven "${ONLY_CHANGES[@]}" -Pjar,lint test-compile
  echo "$rules" >target/lint/rules
}

check_scripts() {
  local scripts
  has shellcheck || { skip 'the check of the scripts' shellcheck && return; }
  mapfile -t scripts < <(find script -type f \( -name '*.sh' -o ! -name '*.*' \))
  quietly shellcheck shellcheck -x "${scripts[@]}" src/main/dist/{aot-cache,guard,name-server} src/main/deb/dockermod \
    src/main/deb/control/{postinst,prerm,postrm} src/main/resources/{databases,install}/*.sh src/test/resources/fake-restic.sh \
    src/main/resources/{command-cache,completion,copy,git,restore-edits}.sh src/test/resources/{docs,emulator}/*.sh src/test/resources/clients/docker/*.sh .ci/run
}

check_page() {
  "$CLONE/script/nodejs" || { skip 'the web UI' Node.js && return; }
  quietly page script/build-page --check
}

skip() {
  [[ ${CI-} != true ]] || die "This machine lacks $2, for $1. With CI=true, this is a failure."
  say "Skipped $1: install $2."
}

# The labs run this jar, and build no other one while the tests read it.
build_package() {
  quietly package maven "${ONLY_CHANGES[@]}" -DskipTests "$@" package
  export DOCKERMOD_LAB_BUILT=1
}

# Compiles the product and the tests, each as a whole, unless its classes are those of today's sources.
compile_all() {
  local product tests
  touch target/comparing
  product=$(sum_of_sources classes)
  tests=$(sum_of_sources test-classes)
  remove_unless_current classes "$product"
  remove_unless_current test-classes "$tests"
  mv target/comparing target/compared
  remove_resources target
  quietly compiler maven "${ONLY_CHANGES[@]}" -Pjar test-compile
  record_classes classes "$product"
  record_classes test-classes "$tests"
}

# Maven copies the resources again, but removes none.
remove_resources() {
  mkdir -p "$1"/{classes,test-classes}
  find "$1"/{classes,test-classes} -type f ! -name '*.class' ! -name spring-configuration-metadata.json -exec rm {} +
}

# Removes the classes below $1 whose source has changed or is gone, and the classes that use them, so that Maven compiles both. A class file
# names each class that it uses, also for a constant.
remove_outdated_classes() {
  local changed class
  [[ ! pom.xml -nt $1/compared ]] || rm -rf "$1"/{classes,test-classes}
  remove_resources "$1"
  changed=$(changed_classes "$1"/classes src/main/java && changed_classes "$1"/test-classes src/test/java src/bench/java)
  touch "$1/compared"
  [[ -n $changed ]] || return 0
  LC_ALL=C grep -rlF --include='*.class' -f <(echo "$changed") "$1"/{classes,test-classes} | sed 's/[$.].*//' | sort -u |
    while read -r class; do
      printf '%s\0' "$class".class "$class"\$*.class
    done | xargs -0 rm -f
}

# changed_classes CLASSES SOURCES... prints names like com/deblox/dockermod/Start. The time of the last comparison counts, because
# a source that was saved while the compiler ran is older than its class.
changed_classes() {
  local class sources
  find "$1" -name '*.class' ! -name '*$*' | while read -r class; do
    class=${class#"$1"/}
    for sources in "${@:2}"; do
      [[ ! -e $sources/${class%.class}.java || ! $1/../compared -nt $sources/${class%.class}.java ]] || continue 2
    done
    echo "${class%.class}"
  done
}
