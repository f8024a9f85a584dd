# shellcheck shell=bash
# The Docker engine of a host: a real dockerd with bridge networks, and its own containerd. The engines of this machine are
# not affected.

engine_socket() {
  echo "$(folder_of "$1")/docker.sock"
}

engine_url() {
  echo "tcp://$(address_of "$1"):2375"
}

engine_answers() {
  ask --max-time 2 --unix-socket "$(engine_socket "$1")" http://engine/_ping
}

engine_pid() {
  pid_in "$(folder_of "$1")/dockerd.pid"
}

start_engine() {
  local host=$1 folder enter=()
  folder=$(folder_of "$host")
  engine_pid "$host" >/dev/null || choose_engine "$host"
  write_engine_settings "$host"
  start_containerd "$host"
  if ! engine_pid "$host" >/dev/null; then
    # containerd must see the file systems that dockerd mounts for containers
    [[ -z $(own_files "$host" engine) ]] || enter=(nsenter --mount --target "$(pid_in "$folder/containerd.pid")")
    spawn "$host" "$folder" dockerd "${enter[@]}" env PATH="$(engine_path "$host")" dockerd --config-file "$folder/daemon.json" --pidfile "" \
      --data-root "$folder/docker" --exec-root "$folder/run/docker" --containerd "$folder/run/containerd.sock" \
      --host "unix://$(engine_socket "$host")" --host tcp://0.0.0.0:2375 --host tcp://127.0.0.1:5555 --tls=false \
      --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent "/$LAB-$host"
  fi
  await_engine "$host"
}

# Waits for an answer while the process lives. After a power failure, dockerd needs about 130 ms for each container that ran.
await_engine() {
  local host=$1
  await 180 engine_answers_or_ended "$host" || true
  engine_answers "$host" >/dev/null 2>&1 || { engine_pid "$host" >/dev/null && await 30 engine_answers "$host"; } ||
    die_with_log "$(folder_of "$host")/dockerd.log" "The engine of $host does not answer."
}

engine_answers_or_ended() {
  engine_answers "$1" || ! engine_pid "$1"
}

start_containerd() {
  local host=$1 folder apart
  folder=$(folder_of "$host")
  pid_in "$folder/containerd.pid" >/dev/null && return
  mkdir -p "$folder/run"
  rm -f "$folder"/run/containerd.sock*
  mapfile -t apart < <(with_own_files "$host" engine)
  spawn "$host" "$folder" containerd "${apart[@]}" env PATH="$(engine_path "$host")" containerd --config "$folder/containerd.toml"
  await 20 test -S "$folder/run/containerd.sock" ||
    die_with_log "$folder/containerd.log" "containerd of $host does not start."
}

write_engine_settings() {
  local host=$1 folder store=false live_restore=true
  folder=$(folder_of "$host")
  # That kind has the defaults of a new installation. On the others, a restart of the daemon costs no container.
  [[ $(kind_of "$host") != containerd-store ]] || store=true live_restore=false
  cat >"$folder/daemon.json" <<END
{
  $(own_engine_key "$host")
  $(settings_of_kind "$host")
  "insecure-registries": ["$REGISTRY"],
  "features": {"containerd-snapshotter": $store, $(runtime_features "$(engine_path "$host")")},
  "live-restore": $live_restore
}
END
  cat >"$folder/containerd.toml" <<END
version = 2
root = "$folder/containerd"
state = "$folder/run/containerd"
disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.snapshotter.v1.aufs", "io.containerd.snapshotter.v1.btrfs",
  "io.containerd.snapshotter.v1.devmapper", "io.containerd.snapshotter.v1.zfs"]
[grpc]
  address = "$folder/run/containerd.sock"
END
}

# Without keys of their own, the engines of one machine share the id in /etc/docker. From version 23, dockerd stores an id
# instead.
own_engine_key() {
  local folder major
  folder=$(folder_of "$1")
  major=$(PATH=$(engine_path "$1") dockerd --version | sed 's/^Docker version \([0-9]*\).*/\1/')
  if ((major < 23)); then
    echo "\"deprecated-key-path\": \"$folder/key.json\","
  elif [[ $(kind_of "$1") == userns-remap ]]; then
    # the daemon has its files in a folder for the range of ids
    [[ -e $folder/docker/200000.200000/engine-id ]] ||
      install -D /proc/sys/kernel/random/uuid "$folder/docker/200000.200000/engine-id"
  elif [[ ! -e $folder/docker/engine-id ]]; then
    mkdir -p "$folder/docker"
    cat /proc/sys/kernel/random/uuid >"$folder/docker/engine-id"
  fi
}

kill_engine() {
  kill_process "$(folder_of "$1")/dockerd.pid"
}

# As in an upgrade of Docker's package.
restart_engine() {
  signal TERM "$(folder_of "$1")/dockerd.pid" || true
  await 90 not engine_pid "$1" || die "The engine of $1 did not end on SIGTERM."
  start_engine "$1"
}

# Removes what a power failure removes: all mounts, and everything in memory.
forget_running_engine() {
  local folder sockets
  folder=$(folder_of "$1")
  # The sockets of the shims are in /run. The bundles of the containers contain their paths.
  mapfile -t sockets < <(find "$folder/run/containerd" -name address -exec cat {} + 2>/dev/null |
    grep -Eo '/run/containerd/s/[0-9a-f]+')
  rm -f "${sockets[@]}"
  unmount_below "$folder"
  rm -rf --one-file-system "$folder/run" "$(engine_socket "$1")"
}

unmount_below() {
  await 10 nothing_mounted_below "$1" || die "Mounts remain below $1: findmnt lists them."
}

nothing_mounted_below() {
  local mounts
  mapfile -t mounts < <(awk -v below="$1/" 'index($5, below) == 1 { print $5 }' /proc/self/mountinfo | tac)
  ((${#mounts[@]} == 0)) || { umount --lazy "${mounts[@]}" && false; }
}
