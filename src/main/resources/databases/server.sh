# shellcheck shell=sh
# Precedes the script that copies a server in its own container. $1 is the data directory.
fail() {
  echo "$1" >&2
  exit 1
}

# A restore would put the copy beneath such a mount.
while read -r _ mount _; do
  case $mount in "$1"/*) [ ! -d "$mount" ] || fail "$mount is a mount in the data directory: use a dump (dockermod.backup.dump)" ;; esac
done </proc/mounts
