#!/bin/sh
# The rollback of a failed deploy has set aside the edits that are listed at the end. This script brings them back, and then
# deletes itself. It keeps what it replaces in a folder beside it. If you do not want the edits, delete it.
set -eu
script=.dockermod-kept/${0##*/}
cd -- "$(dirname -- "$0")/.."
kept=.dockermod-kept/COPIES
replaced=$(mktemp -d "$kept-replaced.XXXXXX")
# shellcheck disable=SC2034 # a listed path can use it
newline='
'
trap '[ $? != 0 ] || rm -- "$script"' EXIT

exists() {
  [ -e "$1" ] || [ -L "$1" ]
}

remove() {
  mkdir -p "$replaced/${1%/*}"
  ! exists "$1" || mv "$1" "$replaced/$1"
}

# restore PATH [MODE OWNER]: the copy of a text is private, so it lacks these two. Without a copy, the rollback has left the path alone.
restore() {
  for copy in "$kept"*-failed*/"$1"; do
    exists "$copy" || continue
    mkdir -p "$replaced/${1%/*}" "${1%/*}"
    if [ $# != 1 ] && [ -f "$1" ]; then
      cp -p "$1" "$replaced/$1"
      cat "$copy" >"$1"
    else
      remove "$1"
      cp -a "$copy" "$1"
      [ $# = 1 ] || chmod "$2" "$1"
      [ $# = 1 ] || [ "$(id -u)" != 0 ] || chown "$3" "$1"
    fi
    return
  done
  echo "There is no copy of $1, so it stays as it is." >&2
}

