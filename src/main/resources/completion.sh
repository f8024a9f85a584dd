
# shellcheck shell=bash
# Prints the candidates for the last argument, one on each line; the others are the words before it. The exit status is 9 if it
# is the name of a file.
_dockermod_candidates() {
  local IFS=' ' command='' option='' found='' start='' kind='' word='' node='' token_file='' cacert='' context=''
  while [ $# -gt 1 ]; do
    if [ -n "$option" ]; then
      option=$option=$1
    else
      _dockermod_find "$command $1"
      option=$1
      case $1 in
        help | -*=*) ;;
        -*)
          # its value is the next word
          [ -z "$found" ] || { shift && continue; }
          ;;
        *) [ -z "$found" ] || command="$command $1" ;;
      esac
    fi
    case $option in
      --node=*) node=${option#*=} ;;
      --token-file=*) token_file=${option#*=} ;;
      --context=*) context=${option#*=} ;;
      --cacert=*) cacert=${option#*=} ;;
    esac
    option=''
    shift
  done
  case $option$1 in
    --*=*) [ -n "$option" ] || option=${1%%=*} start=$option= ;;
  esac
  _dockermod_find "$command${option:+ $option}"
  for word in $found; do
    kind=${word##*=}
    word=$start${word%"$kind"}
    case $kind in
      FILE) [ "${1#-}" != "$1" ] && [ -z "$option" ] || return 9 ;;
      NODE | CONTAINER | PROJECT | INTERFACE | TEXT)
        case $1 in
          -*) [ -n "$option" ] || continue ;;
        esac
        case $1 in
          "$word"*) _dockermod_names "$kind" "${1#"$word"}" | sed "s|^|$word|" ;;
          *) echo "$word" ;;
        esac
        ;;
      -*) [ "${1#-}" = "$1" ] || echo "$kind" ;;
      *) echo "$word$kind" ;;
    esac
  done
}

# Prints the names of a kind ($1). $2 is the beginning of the name.
_dockermod_names() {
  case $1 in
    NODE) _dockermod_get /cluster/nodes | grep -o '"dockerInstance":"[^"]*"' | cut -d '"' -f 4 ;;
    CONTAINER)
      case $2 in
        *[!A-Za-z0-9_./-]*) return ;;
      esac
      _dockermod_get "/cluster/containers?limit=1000&name=${2##*/}" | grep -o '"dockerInstance":"[^"]*","name":"[^"]*"' |
        cut -d '"' -f 4,8 | tr '"' / | if [ "$2" = "${2#*/}" ]; then cut -d / -f 2; else cat; fi
      ;;
    PROJECT)
      _dockermod_get '/cluster/containers?limit=1000&label=com.docker.compose.project' |
        grep -o '"com.docker.compose.project":"[^"]*"' | cut -d '"' -f 4 | sort -u
      ;;
    INTERFACE)
      find /sys/class/net -mindepth 1 ! -name lo ! -name 'docker*' ! -name 'br-*' ! -name 'veth*' 2>/dev/null |
        cut -d / -f 5
      ;;
  esac
}

# Sends a request to the node that the command would ask. If none answers within a second, there are no names.
_dockermod_get() {
  local url=${node:-${DOCKERMOD_NODE-}} socket=/run/dockermod/docker.sock resource=$1
  local token=${DOCKERMOD_TOKEN-} file=${token_file:-${DOCKERMOD_TOKEN_FILE-}}
  # curl cannot use a context, and the names of another cluster would mislead
  [ -z "$context" ] || return 0
  if [ -n "$file" ] && { [ -n "$token_file" ] || [ -z "$token" ]; }; then
    token=$(grep -v -e '^#' -e '^ *$' "$file" 2>/dev/null | head -n 1)
  fi
  if [ -z "$url" ] && [ -w "$socket" ]; then
    url=unix://$socket
  fi
  url=${url:-http://127.0.0.1:8080}
  url=${url%/}
  set -- --silent --fail --max-time 1 --noproxy '*'
  case $url in
    unix://*) set -- "$@" --unix-socket "${url#unix://}" && url=http://localhost ;;
    *://*:*[0-9]) ;;
    *) url=$url:8080 ;;
  esac
  [ -z "$cacert" ] || set -- "$@" --cacert "$cacert"
  # other users can see the arguments of a process, so the token takes another way
  printf '%s' "${token:+Authorization: Bearer $token}" | curl "$@" --header @- "$url$resource" 2>/dev/null
}

_complete_dockermod() {
  local line=${COMP_LINE:0:COMP_POINT} typed='' found='' candidate=''
  local -a arguments
  read -r -a arguments <<<"$line"
  [[ $line != *[[:space:]] ]] || arguments+=('')
  typed=${arguments[${#arguments[@]} - 1]}
  COMPREPLY=()
  found=$(_dockermod_candidates "${arguments[@]:1}") || { compopt -o default 2>/dev/null; return; }
  while IFS= read -r candidate; do
    # Bash completes only the part after the last = or :
    [[ -z $candidate || $candidate != "$typed"* ]] || COMPREPLY+=("${candidate#"${typed%"${typed##*[=:]}"}"}")
  done <<<"$found"
  [[ ${COMPREPLY[0]-} != *= ]] || compopt -o nospace 2>/dev/null
}

_dockermod() {
  local found='' candidate=''
  # shellcheck disable=SC2154 # zsh sets it
  found=$(emulate sh && _dockermod_candidates "${words[@]:1:$((CURRENT - 1))}") || { _files; return; }
  while IFS= read -r candidate; do
    case $candidate in
      '') ;;
      *=) compadd -S '' -- "$candidate" ;;
      *) compadd -- "$candidate" ;;
    esac
  done <<<"$found"
}

if [ -z "${ZSH_VERSION-}" ]; then
  complete -F _complete_dockermod dockermod
elif [ "${funcstack[1]-}" = _dockermod ]; then
  # zsh found this file in its fpath, and calls it to complete a command
  _dockermod
else
  command -v compdef >/dev/null || { autoload -Uz compinit && compinit; }
  compdef _dockermod dockermod
fi
