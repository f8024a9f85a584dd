# shellcheck shell=sh
# Prints a tar archive with a new snapshot of a running Redis or Valkey, whose folder is $1. A server with an append-only file reads no
# other one, so it gets the snapshot as the base of that file, too. A probe prints the names in the folder that the archive replaces.
data=$1 port=6379 socket='' password=''
setting() {
  case $1 in requirepass) password=$2 ;; port) port=$2 ;; unixsocket) socket=$2 ;; include) [ ! -r "$2" ] || read_config "$2" ;; esac
}
read_config() {
  while read -r key value || [ -n "$key" ]; do
    case $value in *[[:cntrl:]]) value=${value%?} ;; esac
    case $value in \"*\" | \'*\') value=${value#?} && value=${value%?} ;; esac
    setting "$key" "$value"
  done <"$1"
}
# The server overwrites its own command line, so the node sends it. An error of the shell could quote the password.
eval "set -- ${DOCKERMOD_ARGUMENTS-}" 2>/dev/null
# shellcheck disable=SC2086 # as the image's entrypoint does
set -- "$@" ${VALKEY_EXTRA_FLAGS-}
setting include "${1-}"
while [ $# != 0 ]; do
  word=${1#--}
  case $1 in --*' '*) setting "${word%% *}" "${word#* }" ;; --*) setting "$word" "${2-}" ;; esac
  shift
done
[ -z "$password" ] || export REDISCLI_AUTH="${REDISCLI_AUTH:-$password}"

client=$(command -v valkey-cli || command -v redis-cli) || fail "the image has no redis-cli"
cli() { if [ "$port" = 0 ] && [ -n "$socket" ]; then "$client" -s "$socket" "$@"; else "$client" -p "$port" "$@"; fi; }
config() { cli CONFIG GET "$1" | sed -n 2p; }
status() { cli INFO persistence | tr -d '\r' | sed -n "s/^$1://p"; }
answer=$(cli PING) || fail "the server does not answer at 127.0.0.1 without TLS: let it listen there"
[ "$answer" = PONG ] || fail "the server answers '$answer': if it needs a password, set REDISCLI_AUTH to that of its default user"
folder=$(config dir) rdb=$(config dbfilename) aof='' aof_folder=''
if [ -z "$folder" ] || [ -z "$(status aof_enabled)" ] || [ "$(cli COMMAND INFO BGSAVE | sed -n 1p)" != bgsave ]; then
  fail "the server does not allow CONFIG GET, INFO or BGSAVE: do not rename or forbid these commands"
fi
# Before Redis 7, the append-only file is one file without a folder.
[ "$(status aof_enabled)" = 0 ] || { aof=$(config appendfilename) && aof_folder=$(config appenddirname); }
# A snapshot would bring old keys back at the next start of a server without persistence.
[ -n "$aof$(config save)" ] || exit 0
[ "$folder" = "$data" ] || fail "the server has its data in $folder: write redis:$folder in the label dockermod.backup"
case $rdb$aof$aof_folder in *[!A-Za-z0-9._-]*) fail "the names of its files have special characters: use letters, digits and dots" ;; esac
[ ! -e "$data/$rdb" ] || head -c 1 "$data/$rdb" >/dev/null
# Only links go there, and a read-only container can write to /dev/shm, too.
links=$(mktemp -d /dev/shm/dockermod-backup.XXXXXX 2>/dev/null || mktemp -d)
trap 'rm -rf "$links"' EXIT
if [ -n "${probe-}" ]; then
  printf '%s\n' "$rdb" "${aof_folder:-$aof}"
  exit
fi

await_idle() {
  waits=0
  while [ "$(status rdb_bgsave_in_progress)$(status aof_rewrite_in_progress)" != 00 ]; do
    [ $((waits += 1)) -lt 7200 ] || fail "the server has not finished its snapshot in two hours: read its log"
    sleep 1
  done
}
identity() { stat -c %i:%Y "$data/$rdb" 2>/dev/null || true; }
# The server refuses a snapshot if it has just begun to rewrite its append-only file.
tries=0
while :; do
  await_idle
  before=$(identity)
  answer=$(cli BGSAVE)
  await_idle
  [ "$(identity)" = "$before" ] || break
  if [ "$(status rdb_last_bgsave_status)" != ok ] || [ $((tries += 1)) = 3 ]; then
    fail "the server has written no snapshot after its answer '$answer': read its log"
  fi
done

# The next snapshot replaces the file, but not what this descriptor reads.
exec 3<"$data/$rdb"
cd "$links" || exit
set -- "$rdb"
if [ -n "$aof_folder" ]; then
  mkdir "$aof_folder"
  set -- "$@" "$aof_folder/$aof.1.base.rdb"
elif [ -n "$aof" ]; then
  set -- "$@" "$aof"
fi
for name; do ln -s /proc/self/fd/3 "$name"; done
if [ -n "$aof_folder" ]; then
  manifest=$aof_folder/$aof.manifest
  set -- "$@" "$manifest"
  echo "file $aof.1.base.rdb seq 1 type b" >"$manifest"
  chmod 644 "$manifest"
  [ "$(id -u)" != 0 ] || chown "$(stat -Lc %u:%g "$rdb")" "$manifest" 2>/dev/null || true
fi
# GNU's tar would write the second name as a hard link.
! tar --hard-dereference --version >/dev/null 2>&1 || set -- --hard-dereference "$@"
tar -chf - "$@"
