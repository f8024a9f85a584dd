# shellcheck shell=sh
# Precedes the script that copies a server in its own container. $1 is the data directory. If $probe is set, the script only checks that
# it would work.
fail() {
  echo "$1" >&2
  exit 1
}

# A restore would put the copy beneath such a mount.
while read -r _ mount _; do
  case $mount in "$1"/*) [ ! -d "$mount" ] || fail "$mount is a mount in the data directory: use a dump (dockermod.backup.dump)" ;; esac
done </proc/mounts
[ -z "${probe-}" ] || [ ! -d "$1" ] || [ "$(readlink -f "$1")" = "$1" ] ||
  fail "$1 leads through a symbolic link: name the real path in the label dockermod.backup"
