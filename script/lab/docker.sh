# shellcheck shell=bash
# Today's Docker for the lab: the engine of the hosts, and compose and buildx for the docker command. It comes from Debian's
# development release, and is unpacked once for all labs into a directory of its own. So the packages of this machine do not
# change. runc stays this machine's own, because a newer one needs a newer C library. The programs in the folder
# DOCKERMOD_LAB_DOCKER come before all these.

DOCKERS=/var/cache/dockermod-docker

# The packages of the development release change on any day. Those of Debian 13 hardly change.
DOCKER_RELEASES=(sid trixie)
DOCKER_PACKAGES=(docker.io containerd docker-compose docker-buildx)

# Where the docker command looks for plugins. Packages use the last one.
PLUGIN_FOLDERS=(/usr/{local/,}{lib,libexec}/docker/cli-plugins)

# Prints the directory of the first release that has the file $1, or nothing.
release_with() {
  local release
  for release in "${DOCKER_RELEASES[@]}"; do
    if [[ -e $DOCKERS/$release/$1 ]]; then
      echo "$DOCKERS/$release"
      return
    fi
  done
}

# Prints the directory of the unpacked packages whose engine has run a container here, or nothing if there are none.
todays_docker() {
  release_with works
}

# Two labs can start at the same time. The second one waits for the download of the first.
need_todays_docker() {
  mkdir -p "$DOCKERS"
  (
    flock 6
    [[ -z $(todays_docker) ]] || exit 0
    for release in "${DOCKER_RELEASES[@]}"; do
      docker=$DOCKERS/$release
      if get_docker "$release" && runs_container "$docker/usr/sbin:$docker/usr/bin:$PATH" >>"$docker.log" 2>&1 6>&-; then
        touch "$docker/works"
        exit 0
      fi
    done
    say "The lab takes this machine's own $(dockerd --version), because today's cannot be downloaded or runs no container here: see $DOCKERS/*.log."
  ) 6>"$DOCKERS/lock"
}

get_docker() (
  release=$1
  [[ ! -d $DOCKERS/$release ]] || exit 0
  progress "getting Docker from Debian's $release"
  mkdir -p "$DOCKERS"
  exec >"$DOCKERS/$release.log" 2>&1 </dev/null
  part=$(mktemp -d "$DOCKERS/part.XXXXXX") && cd "$part" || exit 1
  trap 'rm -rf "$part"' EXIT
  plugins=root/usr/libexec/docker/cli-plugins
  unpack_packages "$release" "${DOCKER_PACKAGES[@]}" && "$plugins/docker-compose" version && "$plugins/docker-buildx" version &&
    chmod 755 root && mv root "$DOCKERS/$release"
)

# Whether the engine in the PATH $1 runs a container. Its processes and mounts end with their namespaces.
# shellcheck disable=SC2016 # the inner shell expands them
runs_container() (
  work=$(mktemp -d /var/tmp/dockermod-engine.XXXXXX) && cd "$work" || exit 1
  trap 'rm -rf --one-file-system "$work"; rmdir /sys/fs/cgroup/{,*/}"${work##*/}" 2>/dev/null || true' EXIT
  install -D "$(command -v busybox)" root/true
  echo "{\"features\": {$(runtime_features "$1")}}" >daemon.json
  env -i PATH="$1" DOCKER_HOST="unix://$work/docker.sock" DOCKER_CONFIG="$work" \
    timeout --signal KILL 180 unshare --net --pid --mount-proc --kill-child bash -ec '
    mount -t tmpfs tmpfs /run
    dockerd --config-file daemon.json --data-root "$PWD/data" --host "$DOCKER_HOST" --bridge none --iptables=false --ip6tables=false \
      --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent "/${PWD##*/}" &
    until [[ -S docker.sock ]]; do
      kill -0 $!
      sleep 0.1
    done
    tar -C root -c . | docker import - trial
    docker run --rm --network none trial /true' </dev/null 9>&-
)

# Docker 29 gives each container a time namespace, which runc knows from version 1.2.
runtime_features() {
  local time=false
  [[ $(PATH=$1 runc features 2>/dev/null) != *'"time"'* ]] || time=true
  echo "\"time-namespaces\": $time"
}

# Gives a host the programs of DOCKERMOD_LAB_DOCKER for the next starts of its engine.
choose_engine() {
  local chosen programs=${DOCKERMOD_LAB_DOCKER-}
  chosen=$(folder_of "$1")/programs
  [[ -n $programs && ! $programs -ef $chosen ]] || return 0
  [[ -x $programs/dockerd ]] || die "DOCKERMOD_LAB_DOCKER is $programs, which has no dockerd: name the folder with Docker's programs."
  programs=$(realpath "$programs")
  runs_container "$programs:$(usual_engine_path)" >"$chosen.log" 2>&1 ||
    die_with_log "$chosen.log" "The Docker in $programs runs no container on this machine."
  ln -sfn "$programs" "$chosen"
}

usual_engine_path() {
  local docker
  docker=$(todays_docker)
  echo "${docker:+$docker/usr/sbin:$docker/usr/bin:}$PATH"
}

# The PATH of the engine of a host. DockerMod and the clients do not use it.
engine_path() {
  if [[ $(kind_of "$1") == old ]]; then
    echo "$PATH"
  else
    echo "$(folder_of "$1")/programs:$(usual_engine_path)"
  fi
}

# The configuration for the docker command. With it, the command finds compose and buildx, and the files in ~/.docker do not change.
make_docker_config() {
  local docker plugins=usr/libexec/docker/cli-plugins
  docker=$(todays_docker)
  docker=${docker:-$(release_with $plugins)}
  mkdir -p "$DOCKER_FOLDER"
  plugins=${docker:+$docker/$plugins}
  ln -sfn "${plugins:-$(own_plugins)}" "$DOCKER_FOLDER/cli-plugins"
}

# The directory of this machine's own compose, or else the one into which a package will install it.
own_plugins() {
  local folder
  for folder in "${PLUGIN_FOLDERS[@]}"; do
    [[ ! -x $folder/docker-compose ]] || break
  done
  echo "$folder"
}
