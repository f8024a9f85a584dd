# shellcheck shell=sh
# What the entrypoints of the stand-ins for databases share.

stop() {
  echo "$1" >&2
  exit 1
}

# setting NAME [DEFAULT] exports a variable, whose value can be in the file that NAME_FILE names.
setting() {
  value='' file=''
  eval "value=\${$1-} file=\${$1_FILE-}"
  [ -z "$value" ] || [ -z "$file" ] || stop "$1 and $1_FILE exclude each other"
  [ -z "$file" ] || value=$(cat "$file")
  export "$1=${value:-${2-}}"
  unset "$1_FILE"
}

# become USER ARGUMENT... runs the entrypoint again as that user.
become() {
  user=$(id -u "$1")
  shift
  exec setpriv.real --reuid "$user" --regid "$user" --clear-groups "$0" "$@"
}

# run_init_scripts CLIENT...
run_init_scripts() {
  for script in /docker-entrypoint-initdb.d/*; do
    # shellcheck source=/dev/null
    case $script in
      *.sh) if [ -x "$script" ]; then "$script"; else . "$script"; fi ;;
      *.sql) "$@" <"$script" ;;
      *.sql.gz) zcat "$script" | "$@" ;;
    esac
  done
}

# await COMMAND... waits until the temporary server answers.
await() {
  for _ in $(seq 600); do
    ! "$@" >/dev/null 2>&1 || return 0
    sleep 0.2
  done
  stop "The temporary server does not start"
}
