# shellcheck shell=bash
# Runs test classes with Maven's Surefire, and prints what a person needs of its output.

# The fast tests also wait, so they get more processes than a small machine has processors.
# shellcheck disable=SC2034 # script/test uses it
FAST_PROCESSES=3

# The reason with which QuickRun skips a test.
LEFT_TO_ALL='left to script/test all'

# surefire NAME OPTION... Runs with different names can overlap.
surefire() {
  local name=$1
  shift
  # A life test is one long method, and Surefire would hold its output back until the end.
  [[ $* != *-Dgroups=release-life* && ! $* =~ [=,](Team)?LifeLabTests ]] || set -- -Dmaven.test.redirectTestOutputToFile=false "$@"
  maven -Dtest.reports="$RESULTS/$name" -DtempDir="surefire-$name" -DfailIfNoTests "$@" surefire:test 2>&1 |
    tee "$RESULTS/$name.log" | print_progress "$name" || { print_failures "$name"; return 1; }
  print_skipped "$name"
}

# Surefire fails only if none of several names matches a test.
need_reports() {
  local class
  for class; do
    compgen -G "$RESULTS/*/TEST-*.$class.xml" >/dev/null || die "No test of $class has run: check the names after #."
  done
}

# A line for each class that fails or runs in a lab, for each step of the life test, and for the totals.
print_progress() {
  local line class='Time elapsed: ([0-9]+).* -- in .*\.(.*)'
  while IFS= read -r line; do
    if [[ $line =~ $class ]]; then
      if [[ $line == *'<<<'* ]]; then
        progress "$1: FAILED ${BASH_REMATCH[2]}"
      elif [[ $line == *LabTests ]]; then
        progress "$1: ${BASH_REMATCH[2]} (${BASH_REMATCH[1]} s)"
      fi
    elif [[ $line == *' WARN '*[.m]Life*' : '* ]]; then
      progress "$1: ${line#* : }"
    elif [[ $line == *'] Tests run: '* ]]; then
      say "$line"
    fi
  done
}

print_failures() {
  local report
  for report in "$RESULTS/$1"/*Tests.txt; do
    grep -qs '<<<' "$report" || continue
    [[ ! -s ${report%.txt}-output.txt ]] || print_end "${report%.txt}-output.txt" 100
    cut -c 1-2000 "$report"
    print_messages "$report"
  done
  # Also the errors of the compiler, and of a process that has crashed.
  grep -E -m 60 '^\[ERROR\] .|^\[WARNING\] /|^  (symbol|location):' "$RESULTS/$1.log" | sed '/\[Help 1\]/q' | cut -c 1-500 || print_end "$RESULTS/$1.log" 40
}

# The simple names of the classes that have failed in the run $1.
failed_classes() {
  local report
  for report in "$RESULTS/$1"/TEST-*.xml; do
    ! grep -qE '^<testsuite .* (errors|failures)="[1-9]' "$report" || basename "$report" .xml | sed 's/.*\.//'
  done
}

print_first_failures() {
  local class
  for class in $(failed_classes "$1"); do
    say "  $class: $(print_messages "$RESULTS/$1"/*."$class".txt | sed -n '1s/^\[ERROR\] //p')"
  done
}

# Repeats the failures at the end, each with the name of its run, because a CI service can cut the middle of a long output.
print_all_failures() {
  local report
  for report in "$RESULTS"/*/*Tests.txt; do
    ! grep -qs '<<<' "$report" || print_messages "$report" | sed "s/\$/ (in $(basename "${report%/*}"))/"
  done | sed -n 1,20p
}

# Each failure of a report on one line, because a reader that picks lines with errors would lose the rest of a message.
print_messages() {
  awk '/<<< (FAILURE|ERROR)!$/ { message = "[ERROR] " $1 ":"; next }
    /^\tat / && message { print substr(message, 1, 1500); message = "" }
    message && NF { message = message " " $0 }' "$1"
}

# Without the stack frames of libraries.
print_end() {
  say "--- the end of ${1#"$CLONE"/}"
  awk '!/^\tat / || /deblox/' "$1" | tail -n "$2" | cut -c 1-500
}

# Each class with skipped tests, and the reason.
print_skipped() {
  awk -v left="$LEFT_TO_ALL" '/<skipped/ && !index($0, left) {
    class = FILENAME; sub(/\.xml$/, "", class); sub(/.*\./, "", class)
    sub(/.*(Assumption failed: |TestAbortedException: |message=")/, ""); sub(/" *(\/?>|type=).*/, "")
    print "Skipped in " class ": " $0
  }' "$RESULTS/$1"/TEST-*.xml | sort -u
}

print_left_to_all() {
  local count
  count=$(cat "$RESULTS"/fast/TEST-*.xml 2>/dev/null | grep -c "<skipped.*$LEFT_TO_ALL") || return 0
  say "$count of the skipped tests have the tag @Slow, and are $LEFT_TO_ALL. script/test FOLDER runs those of one folder."
}

print_slowest_classes() {
  local classes
  classes=$(sed -n 's/.*Time elapsed: \([0-9.]*\) s.* -- in .*\.dockermod\./\1 /p' "$RESULTS"/*.log 2>/dev/null | LC_ALL=C sort -rn) || true
  [[ $classes == *$'\n'* ]] || return 0
  say 'The slowest classes:'
  awk 'NR <= 20 { printf "%4d s  %s\n", $1, $2 }' <<<"$classes"
}
