# shellcheck shell=bash
# The guard of a host, with a folder and a cgroup of its own. A power failure removes both.

guard_folder() {
  echo "$(folder_of "$1")/run/guard"
}

guard_pid() {
  pid_in "$(folder_of "$1")/guard.pid"
}

# On a machine whose cgroups do not suit the guard, it ends with the status 78, and the host runs without one.
start_guard() {
  local host=$1 folder status=0 guard=$CLONE/src/main/dist/guard
  folder=$(folder_of "$host")
  guard_is_whole "$host" && return
  mkdir -p "$(guard_folder "$host")/node"
  [[ -e /sys/fs/cgroup/cgroup.controllers ]] || guard=$CLONE/script/lab/guard-v1.sh
  spawn "$host" "$folder" guard bash "$guard" "$(guard_folder "$host")" "/$LAB-$host/guarded"
  await 30 guard_reports_or_ended "$host" || die_with_log "$folder/guard.log" "The guard of $host does not report."
  guard_pid "$host" >/dev/null && return
  wait $! || status=$?
  ((status == 78)) || die_with_log "$folder/guard.log" "The guard of $host does not start."
  touch "$(guard_folder "$host")/impossible"
  say "$host runs without a guard. $(tail -n 1 "$folder/guard.log")"
}

guard_reports_or_ended() {
  [[ $(guard_folder "$1")/status -nt $(folder_of "$1")/guard.pid ]] || ! guard_pid "$1"
}

guard_is_whole() {
  guard_pid "$1" >/dev/null || [[ -e $(guard_folder "$1")/impossible ]]
}

kill_guard() {
  kill_process "$(folder_of "$1")/guard.pid"
}
