# shellcheck shell=bash
# Opens a shell as on one of the lab's hosts, with all files at their documented paths.

# All processes of the shell end with it, also those in the background. Files in /etc, /run and the home directory are
# deleted.
shell_on() {
  local host=$1 room
  shift
  (($# > 0)) || set -- bash
  room=$(mktemp -d "$STATE/shell.XXXXXX")
  # shellcheck disable=SC2064 # it is known now
  trap "rmdir '$room'" EXIT
  nsenter --net="$(netns_file "$host")" unshare --mount --uts --pid --fork --kill-child --mount-proc \
    env -i PATH="$room/bin:$PATH" HOME="$room/home" XDG_CACHE_HOME=/dev/null TERM="${TERM-dumb}" LANG=C.UTF-8 DOCKERMOD_LAB="$LAB" \
    bash -euc "source '$CLONE/script/lab/basics.sh'; source '$CLONE/script/lab/settings.sh'
      $(declare -f furnish); furnish $host $room; cd ~; exec \"\$@\"" bash "$@"
}

# Runs in its own namespaces, with the host's name, the names and addresses of the nodes, the sockets, the secrets and the
# commands.
furnish() {
  local host=$1 room=$2 names=(host-{a..t}) other address
  hostname "$host"
  mount -t tmpfs tmpfs "$room"
  mkdir "$room"/{etc,work,home,bin}
  mount -t overlay overlay -o "lowerdir=/etc,upperdir=$room/etc,workdir=$room/work" /etc
  mount -t tmpfs tmpfs /run
  mkdir -p /etc/dockermod /run/dockermod
  {
    echo 127.0.0.1 localhost
    for other in $(host_names); do
      address=$(address_of "$other")
      # as Debian and Ubuntu write a host's own name
      [[ $other != node1 || $host != node1 ]] || address=127.0.1.1
      echo "$address ${names[${other#node} - 1]} $other"
    done
  } >/etc/hosts
  # links and not mounts, because a restarted node creates its socket again
  ln -s "$(folder_of "$host")/api/docker.sock" /run/dockermod/docker.sock
  ln -s "$(folder_of "$host")/docker.sock" /run/docker.sock
  cp "$SECRET_FILE" "$TOKEN_FILE" "$METRICS_TOKEN_FILE" "$(folder_of "$host")"/{config/application.yaml,hazelcast.yaml} /etc/dockermod
  cp -r "$CLONE/templates" /etc/dockermod
  ln -s "$CLONE/script/dockermod" "$room/bin/dockermod"
  mkdir -p "$room/home/.docker"
  cp -P "$DOCKER_FOLDER/cli-plugins" "$room/home/.docker" 2>/dev/null || true
  # Many pages use the older name of compose. The plugin also is this command.
  command -v docker-compose >/dev/null || ln -s "$DOCKER_FOLDER/cli-plugins/docker-compose" "$room/bin"
}
