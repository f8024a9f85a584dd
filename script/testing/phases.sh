# shellcheck shell=bash
# The phases of a run, their times, and the end of the run.

# The logs and reports of the last run.
RESULTS=$CLONE/target/test-results
RUNNING=()
CLEAN_UP=:
TICKER=
TICK_SECONDS=20

need_linux() {
  { [[ $(uname) == Linux ]] && shopt -q inherit_errexit 2>/dev/null; } ||
    refuse "$1 need Linux with Bash 4.4 or later. On this machine, run the fast tests: script/test, or script/test NAME."
}

# Runs the function $1 as a whole run of tests.
run() {
  mkdir -p "$CLONE/target"
  ! pid_in "$RESULTS/pid" >/dev/null || refuse "Another script/test runs in this clone: wait for its end, or use a second clone."
  rm -rf "$RESULTS"
  mkdir -p "$RESULTS/.running"
  remember_process $$ "$RESULTS/pid"
  FIRST_TICKS=$(grep -s '^cpu ' /proc/stat) || true
  trap 'exit 130' INT TERM
  trap 'end_run $?' EXIT
  tick &
  TICKER=$!
  "$@"
}

# Names the phases that run, because a compiler or a class can be silent for minutes.
tick() {
  local phases classes
  while sleep "$TICK_SECONDS" >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    phases=$(cd "$RESULTS/.running" && printf '%s; ' *)
    classes=$(find "$RESULTS" -name 'TEST-*.xml' 2>/dev/null | wc -l) || true
    [[ $phases != '*; ' ]] || phases='preparations; '
    if ((classes > 0)); then
      progress "running: $phases$((classes)) classes have ended"
    else
      progress "running: ${phases%; }"
    fi
  done
}

end_run() {
  local pid
  trap '' INT TERM
  for pid in $TICKER ${RUNNING[@]+"${RUNNING[@]}"}; do
    kill_tree "$pid"
  done
  "$CLEAN_UP"
  print_slowest_classes
  [[ ! -e $RESULTS/phases ]] || { say 'Phases (some run at the same time):' && cat "$RESULTS/phases"; }
  [[ ! -e $RESULTS/phases ]] || print_processor_time
  print_left_to_all
  if (($1 == 0)); then
    say "Passed in $SECONDS s."
  elif (($1 != 2)); then
    [[ ! -e $RESULTS/failed-commands ]] || cat "$RESULTS/failed-commands"
    print_all_failures
    find "$RESULTS/.running" -type f | sed 's|.*/|Failed or interrupted: |'
    say "FAILED after $SECONDS s. The logs are in ${RESULTS#"$CLONE"/}."
  fi
  [[ ! -e $RESULTS/flaky ]] || { say 'flaky (failed once, and passed on a new lab):' && cat "$RESULTS/flaky"; }
}

# Shows why a run was slow: it had more work, it waited, or the host of a virtual machine gave the processors to others.
print_processor_time() {
  [[ -n $FIRST_TICKS ]] || return 0
  awk -v first="$FIRST_TICKS" '$1 == "cpu" {
    split(first, then)
    for (i = 2; i <= 9; i++) t[i] = ($i - then[i]) / 100
    printf "Processor time of this machine: %d s busy, %d s idle, %d s stolen.\n", t[2] + t[3] + t[4] + t[7] + t[8], t[5] + t[6], t[9]
  }' /proc/stat
}

# Ctrl-C does not reach the background processes of a script.
kill_tree() {
  local children child
  children=$(pgrep -P "$1") || true
  kill "$1" 2>/dev/null || true
  for child in $children; do
    kill_tree "$child"
  done
}

# phase NAME COMMAND... Do not add || to this call: then bash would continue a function after a failed command.
phase() {
  local name=$1 began=$SECONDS
  shift
  progress "$name"
  touch "$RESULTS/.running/$name"
  "$@"
  rm -f "$RESULTS/.running/$name"
  printf '%4d s  %s\n' $((SECONDS - began)) "$name" >>"$RESULTS/phases"
}

# Begins a phase in the background.
begin() {
  background_phase "$@" &
  RUNNING+=($!)
}

# A finish in this phase waits only for the phases that it has begun itself.
background_phase() {
  RUNNING=()
  phase "$@"
}

# Waits for all phases in the background, and fails if one of them has failed.
finish() {
  local pid status=0
  for pid in ${RUNNING[@]+"${RUNNING[@]}"}; do
    wait "$pid" || status=1
  done
  RUNNING=()
  return $status
}

# quietly LOG COMMAND... prints the output of a command only if it fails. The end of the run repeats its last lines.
quietly() {
  local log=$RESULTS/$1.log
  shift
  "$@" >"$log" 2>&1 </dev/null && return
  cat "$log"
  print_end "$log" 20 >>"$RESULTS/failed-commands"
  return 1
}
