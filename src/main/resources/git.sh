# shellcheck shell=bash
# The commands of the helpers that follow git repositories. The helper has no capabilities, and /tmp and /etc are in its memory.
set -euo pipefail
export HOME=${TMPDIR:-/tmp} LC_ALL=C.UTF-8 GIT_TERMINAL_PROMPT=0 GIT_ALLOW_PROTOCOL=https:ssh GIT_CONFIG_NOSYSTEM=1 GIT_LITERAL_PATHSPECS=1
CHECKOUT=$HOME/checkout

fail() {
  echo "$*" >&2
  exit 1
}

need() {
  type -P "$1" >/dev/null || fail "This host lacks the program $1: install the package $2 there."
}

# ssh refuses a user without a name.
[[ -s /etc/passwd ]] || echo "nobody:x:$UID:$UID::/tmp:/bin/sh" >/etc/passwd

# Reads the credentials, each as a line in Base64. They are in files only until this script exits.
sign_in() {
  local file line
  need git git
  keys=$(mktemp -d)
  trap 'rm -rf "$keys"' EXIT
  for file in key known_hosts token ca proxy no_proxy; do
    read -r line || line=
    base64 -d <<<"$line" >"$keys/$file"
  done
  chmod 600 "$keys"/*
  export GIT_SSH_COMMAND="ssh -F none -i $keys/key -o IdentitiesOnly=yes -o BatchMode=yes -o ConnectTimeout=15 -o StrictHostKeyChecking=yes \
    -o UserKnownHostsFile=$keys/known_hosts -o UpdateHostKeys=no" GIT_SSH_VARIANT=ssh
  # Git takes the user from the address. After a redirect, it would give the token to another server.
  git=(git -c http.followRedirects=false)
  https_proxy=$(<"$keys/proxy") no_proxy=$(<"$keys/no_proxy")
  export https_proxy no_proxy
  [[ ! -s $keys/ca ]] || git+=(-c "http.sslCAInfo=$keys/ca")
  [[ ! -s $keys/token ]] ||
    git+=(-c credential.username=git -c "credential.helper=!f() { [ \$1 != get ] || echo \"password=\$(cat $keys/token)\"; }; f")
}

command_probe() {
  need git git
  need docker "docker-cli or docker-ce-cli"
}

# keys HOST PORT prints a new deploy key, its public half, the server's keys, and their fingerprints.
command_keys() {
  local file
  need ssh-keygen openssh-client
  keys=$(mktemp -d)
  trap 'rm -rf "$keys"' EXIT
  cd "$keys"
  ssh-keygen -q -t ed25519 -N '' -C dockermod -f key
  ssh-keyscan -T 15 -p "$2" -- "$1" 2>errors | { grep -v '^#' || true; } | sort >known_hosts || true
  [[ -s known_hosts ]] || fail "No ssh server answers at $1, port $2: check the address, and this host's firewall. $(grep -v '^#' errors | sort -u)"
  ssh-keygen -lf known_hosts | cut -d' ' -f2,4 >fingerprints
  for file in key key.pub known_hosts fingerprints; do base64 -w0 "$file" && echo -n ' '; done
}

# explain URL ERRORS says in one line why git has failed, and what helps.
explain() {
  local advice='check the address, and that this host reaches the server'
  case $2 in
    *'Host key verification failed'*)
      echo "Host key verification failed for $1: if you know that its server has new keys, connect again with --new-host-key"
      return
      ;;
    *'Permission denied'*) advice="give the repository the deploy key that 'dockermod git connect' prints" ;;
    *'could not read Username'* | *'Authentication failed'*) advice='connect again, and send a token that may read it with --password-stdin' ;;
    *'returned error: 30'*) advice='it has moved, so connect its new address' ;;
    *certificate*) advice='if its server has a private CA, connect again with --server-ca' ;;
  esac
  echo "Git cannot read $1 ($(sed -e '/^fatal: Could not read from remote/,$d' -e 's/^fatal: //' <<<"${2:-no answer}" | tr -s '\r\n' ' ' | sed 's/[. ]*$//')): $advice"
}

# head URL BRANCH prints the commit of the branch.
command_head() {
  sign_in
  # The post-quantum exchange of OpenSSH 9 would take two thirds of a check's CPU time, and only the ids of commits travel here.
  GIT_SSH_COMMAND+=' -o KexAlgorithms=^curve25519-sha256'
  find_head "$@"
}

find_head() {
  local refs commit ref
  refs=$(timeout 40 "${git[@]}" ls-remote -- "$1" "refs/heads/$2" 2>"$keys/errors") || fail "$(explain "$1" "$(<"$keys/errors")")"
  while read -r commit ref; do
    [[ $ref != "refs/heads/$2" ]] || { echo "$commit" && return; }
  done <<<"$refs"
  fail "The repository has no branch $2: push it, or connect again with --branch"
}

# fetch URL BRANCH checks the branch out, and prints its commit. Nothing in the repository runs: git copies no hooks and no settings.
command_fetch() {
  local head errors
  sign_in
  head=$(find_head "$@")
  if errors=$(timeout 600 "${git[@]}" clone --quiet --depth 1 --no-tags --template= --branch "$2" -- "$1" "$CHECKOUT" 2>&1); then
    git -C "$CHECKOUT" rev-parse HEAD
  elif [[ $errors == *'No space left on device'* ]] || (($(df --output=avail "$HOME" | tail -n 1) < 1024)); then
    # examine refuses this commit, so that it is not fetched again each minute
    rm -rf "$CHECKOUT"
    echo "$head"
  else
    fail "$(explain "$1" "$errors")"
  fi
}

# enter FOLDER prepares a run of dockermod in that folder of the checkout.
enter() {
  # dockermod refuses compose files that lead to this folder
  HOME=$HOME/home-of-a-push
  mkdir -p ~/.docker
  echo '{"cliPluginsExtraDirs": ["/plugins"]}' >~/.docker/config.json
  cd "$CHECKOUT/$1"
  # the variables of a compose file must not depend on this script
  unset SCRIPT GIT_LITERAL_PATHSPECS
}

# examine FOLDER COMMAND... prints a digest of the files that a deploy reads. The command lists their paths.
command_examine() {
  local path listed paths=("$1")
  [[ -d $CHECKOUT ]] || fail "A checkout can have 600 MB, and this commit needs more: move its large files out of the repository, or deploy from CI."
  cd "$CHECKOUT"
  [[ $1 == . || $(git cat-file -t "HEAD:$1" 2>/dev/null) == tree ]] || fail "The commit has no folder $1."
  check_files "$1"
  listed=$(enter "$1" && "${@:2}" 2>"$CHECKOUT.errors") ||
    fail "$(sed -e '/^Cluster: /d' -e "s|$CHECKOUT/||g" "$CHECKOUT.errors" | tr '\n' ' ')(A push has only the files of its commit, and the project's secrets.)"
  while read -r path; do
    [[ $path/ != "$CHECKOUT"/* ]] || paths+=(".${path#"$CHECKOUT"}")
  done <<<"$listed"
  check_files "${paths[@]}"
  git ls-files --stage -- "${paths[@]}" | sha256sum | cut -c1-64
}

# check_files PATH... fails if the checkout lacks files that the commit has there.
check_files() {
  local found path
  while read -r found; do
    for path in "${@#./}"; do
      [[ $path != . && $found/ != "$path"/* && $path != "$found"/* ]] ||
        fail "Submodules are not supported, and $found is one: commit its files, or deploy from CI."
    done
  done < <(git -c core.quotePath=false ls-files --stage | sed -n 's/^160000 [^\t]*\t//p')
  found=$(git ls-files -z -- "$@" | git check-attr --stdin -z filter | tr '\0' '\n' | sed -n 'h;n;n;/^lfs$/{g;p}')
  [[ -z $found ]] || fail "Git LFS is not supported, and ${found%%$'\n'*} uses it: commit the file itself, or deploy from CI."
}

# deploy FOLDER COMMAND... runs the command in that folder of the checkout.
command_deploy() {
  enter "$1"
  # the node reads whole lines
  "${@:2}" 2>&1 | stdbuf -oL cut -b -2000
}

"command_$1" "${@:2}"
