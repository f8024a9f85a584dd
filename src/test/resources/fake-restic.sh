#!/bin/sh
# Stands in for restic in the fast tests, because each real start takes half a second for its key. A snapshot is a folder, whose id
# changes with its tags. It applies no policy of 'forget'. The files fails-VERB, needs-agent and append-only in HOME change the storage.
# The script in the file instead takes the place of each command.
set -eu
shift
echo "$*" >>"$HOME/restic.log"
[ ! -e "$HOME/instead" ] || exec sh "$HOME/instead"
verb=$1
shift

fail() {
  echo "Fatal: $1" >&2
  exit 1
}

new_id() {
  od -An -N32 -tx1 /dev/urandom | tr -d ' \n'
}

if [ "$verb" = version ]; then
  echo "restic ${VERSION:-0.14.0} compiled with go1.19.8 on linux/amd64"
  exit
fi
[ ! -e "$HOME/fails-$verb" ] || fail 'the storage refuses'
[ ! -e "$HOME/needs-agent" ] || [ -n "${SSH_AUTH_SOCK-}" ] || fail 'Permission denied (publickey)'
[ ! -e "$HOME/append-only" ] || [ "$verb" != forget ] || fail '403 Forbidden'
[ "$verb" != init ] || mkdir "$HOME/repository"
cd "$HOME/repository"

case $verb in
  backup)
    cat >../upload
    id=$(new_id)
    mkdir "$id"
    mv ../upload "$id/data"
    file=$4
    shift 5
    printf '%s.%06dZ /%s %s' "${NOW%Z}" "$(($(wc -l <../restic.log)))" "$file" "$(echo "$*" | sed 's/ --tag /,/g')" >"$id/head"
    echo "{\"snapshot_id\": \"$id\", \"total_bytes_processed\": $(wc -c <"$id/data")}"
    ;;
  tag)
    id=$(new_id)
    added=$2
    removed=
    [ "$3" != --remove ] || { removed=$(echo "$4" | tr , '|') && shift 2; }
    cp -R "$3" "$id"
    printf %s,%s "$(sed -E "s/,(${removed:-,})//" "$3/head")" "$added" >"$id/head"
    [ -e ../append-only ] || rm -r "$3"
    ;;
  snapshots)
    echo "[$(find . -name head -exec awk '{
      gsub(",", "\",\"", $3)
      printf "{\"id\": \"%s\", \"time\": \"%s\", \"paths\": [\"%s\"], \"tags\": [\"%s\"]}\n", substr(FILENAME, 3, 64), $1, $2, $3
    }' {} + | paste -sd, -)]"
    ;;
  dump) cat "$2/data" ;;
  forget) [ "$1" = --tag ] || rm -r "$@" ;;
  list) [ ! -d ../locks ] || ls ../locks ;;
  cat) [ "$1" != lock ] || cat "../locks/$2" ;;
  unlock) [ $# = 0 ] || rm -r ../locks ;;
  init | prune | check) ;;
  *) fail "unknown command $verb" ;;
esac
