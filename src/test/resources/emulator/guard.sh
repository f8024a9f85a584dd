#!/usr/bin/env bash
# Tests the guard as users have it: with the shipped unit, on a Debian host with systemd, Docker and cgroups of version 2. The
# script writes the leases in place of a node. It runs only by hand. The first command also gets the files for the second one:
#
#   src/test/resources/emulator/guard.sh                   on the kernel of this machine, in a minute
#   script/emulator src/test/resources/emulator/guard.sh   on Debian's kernel, for an otherwise idle machine
set -euo pipefail
shopt -s inherit_errexit

export DOCKERMOD_LAB=${DOCKERMOD_LAB:-dme}
for file in basics settings processes network packages engine images debian; do
  # shellcheck source=/dev/null
  source "$(dirname "${BASH_SOURCE[0]}")/../../../../script/lab/$file.sh"
done

HOST=debian1
FOLDER=/run/dockermod-guard
CGROUP=/sys/fs/cgroup/dockermod.slice/dockermod-guarded.slice
# The longest wait for one condition, in seconds.
PATIENCE=240
# Other hosts may start a copy so many hundredths of a second after the end of a lease.
MARGIN=200
# The emulator is 10 to 20 times slower, and its clock is not.
[[ $HOSTNAME != emulator ]] || MARGIN=2000

main() {
  [[ ! -e $STATE ]] || die "The $LAB lab is up: run script/cluster down, or choose another name in DOCKERMOD_LAB."
  trap finish EXIT
  install_guard
  lease_ends
  ended_term_stays_closed
  lease_ends_while_docker_hangs
  restarts_kill_nothing
  lease_ends_while_guard_is_stopped
  removed_cgroup_returns
  boot_starts_nothing
  progress "All checks passed."
}

finish() {
  local status=$?
  set +e
  ((status == 0)) || (on journalctl --no-pager --lines 40 --unit dockermod-guard --unit docker | cut -c 1-300)
  "$CLONE/script/cluster" down
}

install_guard() {
  local dist=$CLONE/src/main/dist
  need_debootstrap
  mkdir -p "$STATE"
  make_images
  switch_on
  boot
  on adduser --quiet --system --group --no-create-home dockermod
  install -D "$dist/guard" "$ROOT/usr/lib/dockermod/guard"
  cp "$dist/dockermod-guard.service" "$(debian_root "$HOST")/lib/systemd/system"
  cp "$dist/tmpfiles.conf" "$ROOT/usr/lib/tmpfiles.d/dockermod.conf"
  on systemd-tmpfiles --create dockermod.conf
  on systemctl --quiet enable --now dockermod-guard
  progress "Linux $(uname -r), $(on docker info --format 'Docker {{.ServerVersion}}, driver {{.CgroupDriver}}, cgroups {{.CgroupVersion}}')"
  check "the guard starts closed" status_is closed
  on docker create --name guarded --restart always --network none --cgroup-parent "${CGROUP##*/}" busybox sleep 100000 >/dev/null
  on docker run --detach --name other --restart always --network none busybox sleep 100000 >/dev/null
  check "no guarded container starts without a lease" cannot_start
}

lease_ends() {
  start_in_new_term
  end_lease "at the end of the lease"
  expect "Docker gives up its restarts" state_is guarded exited
  check "the container cannot start" cannot_start
  check "another container runs on" state_is other running
}

ended_term_stays_closed() {
  local inode
  inode=$(stat --format %i "$ROOT$CGROUP")
  write_lease 100000
  await_look
  check "an ended term does not open again" cannot_start
  on systemctl restart dockermod-guard
  check "nor does it after a restart of the guard" cannot_start
  on systemctl daemon-reload
  on systemctl daemon-reexec
  check "nor after a reload of systemd" cannot_start
  check "systemd has never removed the cgroup" test "$(stat --format %i "$ROOT$CGROUP")" = "$inode"
}

lease_ends_while_docker_hangs() {
  start_in_new_term
  on systemctl kill --signal STOP docker containerd
  end_lease "while Docker hangs"
  on systemctl kill --signal CONT docker containerd
  expect "the resumed Docker gives up its restarts" state_is guarded exited
}

restarts_kill_nothing() {
  local before
  start_in_new_term
  before=$(cat "$ROOT$CGROUP"/*/cgroup.procs)
  on systemctl restart dockermod-guard
  on systemctl daemon-reload
  for _ in {1..6}; do
    on systemctl kill --signal KILL dockermod-guard
    await_look
  done
  check "the container outlives a restart, a reload and six kills of the guard" test "$(cat "$ROOT$CGROUP"/*/cgroup.procs)" = "$before"
  end_lease "by a guard that is killed at that moment" kill_guard
  expect "Docker gives up its restarts" state_is guarded exited
}

lease_ends_while_guard_is_stopped() {
  start_in_new_term
  on systemctl stop dockermod-guard
  write_lease 0
  check "a stop of the guard kills nothing" state_is guarded running
  on systemctl start dockermod-guard
  expect "its start kills the container whose lease has ended" state_is guarded exited
}

removed_cgroup_returns() {
  on systemctl stop dockermod.slice
  await_look
  check "the latch returns after a stop of the slice" cannot_start
}

boot_starts_nothing() {
  start_in_new_term
  on sync
  kill_all_of "$HOST"
  unmount_below "$(folder_of "$HOST")"
  remove_cgroups_of "$HOST"
  boot
  expect "Docker starts the other container after a power failure" state_is other running
  check "the guarded one stays stopped" state_is guarded exited
  check "it has not run since the boot" test "$(on docker inspect --format '{{.State.StartedAt}}' guarded)" = "$STARTED"
  start_in_new_term
  check "a new term lets it start" state_is guarded running
}

boot() {
  DEBIAN_BOOT_SECONDS=600 PAUSE=3 debian_on "$HOST" "$(debian_base)"
  disown -a
  ROOT=/proc/$(debian_init "$HOST")/root
}

start_in_new_term() {
  printf -v LEASE_TERM '%08x%08x' "$SRANDOM" "$SRANDOM"
  write_lease 100000
  await "$PATIENCE" status_is open || die "FAILED: the guard opens for a new term"
  on docker start guarded >/dev/null
  STARTED=$(on docker inspect --format '{{.State.StartedAt}}' guarded)
}

# The lease ends after $1 hundredths of a second.
write_lease() {
  read_clock
  UNTIL=$((NOW + $1))
  echo "$LEASE_TERM $UNTIL open" >"$ROOT$FOLDER/node/lease.new"
  mv "$ROOT$FOLDER/node/lease.new" "$ROOT$FOLDER/node/lease"
}

# Lets the lease end, and measures when the cgroup is empty. The command $2 runs just before the end.
end_lease() {
  local command=${2-true}
  GUARD=$(pgrep --parent "$(debian_init "$HOST")" --exact guard)
  write_lease 200
  while read -r _ POPULATED <"$ROOT$CGROUP/cgroup.events" && read_clock && ((POPULATED == 1 && NOW < UNTIL + 10 * MARGIN)); do
    ((NOW < UNTIL - 3)) || { "$command" && command=true; }
    sleep 0.01
  done
  check "the container is killed $1, $((10 * (NOW - UNTIL))) ms late" test $((UNTIL <= NOW && NOW < UNTIL + MARGIN)) = 1
}

kill_guard() {
  kill -KILL "$GUARD"
}

read_clock() {
  read -r NOW _ </proc/uptime
  NOW=$((10#${NOW/./}))
}

await_look() {
  read_clock
  await "$PATIENCE" has_looked_after $((NOW + 10)) || die "FAILED: the guard reports"
}

has_looked_after() {
  local looked
  read -r looked _ <"$ROOT$FOLDER/status" && ((looked > $1))
}

status_is() {
  [[ $(<"$ROOT$FOLDER/status") == *" $1 "* ]]
}

state_is() {
  [[ $(on docker inspect --format '{{.State.Status}}' "$1") == "$2" ]]
}

cannot_start() {
  status_is closed && ! on docker start guarded >/dev/null 2>&1
}

on() {
  on_debian "$HOST" "$@"
}

check() {
  "${@:2}" || die "FAILED: $1"
  progress "ok: $1"
}

expect() {
  PAUSE=0.5 check "$1" await "$PATIENCE" "${@:2}"
}

main "$@"
