# shellcheck shell=bash
# guard-v1.sh FOLDER CGROUP_PATH: the guard of the package, for a lab on a machine with cgroups of version 1. Its latch allows no
# process, and it kills the processes one by one. That is enough for tests, but not for a promise.

# shellcheck source=src/main/dist/guard
source "$(dirname "${BASH_SOURCE[0]}")/../../src/main/dist/guard"
shopt -s globstar

LATCH=pids.max

find_cgroup() {
  CGROUP=/sys/fs/cgroup/pids$CGROUP_PATH
  { [[ -e /sys/fs/cgroup/pids/cgroup.procs ]] && mkdir -p "$CGROUP"; } || refuse "This machine has no cgroups that limit processes."
}

# The cgroup of a container can go at any time.
is_empty() {
  local file
  for file in "$CGROUP"/**/cgroup.procs; do
    ! read -r _ <"$file" || return 1
  done
} 2>/dev/null

kill_all() {
  local file pids
  for file in "$CGROUP"/**/cgroup.procs; do
    mapfile -t pids <"$file" && kill -KILL "${pids[@]}"
  done
  # A paused container does not react to any signal.
  for file in "/sys/fs/cgroup/freezer$CGROUP_PATH"/*/freezer.state; do
    echo THAWED >"$file"
  done
} 2>/dev/null

main
