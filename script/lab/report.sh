# shellcheck shell=bash
# Prints the state of the lab for people and tests.

# Prints shell variables. Stopped processes are left out. The dockermod command needs the DOCKERMOD variables. LAB_DOCKER_CONFIG is
# a DOCKER_CONFIG with compose and buildx. It has a name of its own, because DOCKER_CONFIG may contain the logins of the user.
print_env() {
  local host nodes=() sockets=() engines=() engine_pids=() node_pids=() pid
  for host in $(host_names); do
    nodes+=("$host=$(node_url "$host")")
    sockets+=("$host=unix://$(node_socket "$host")")
    engines+=("$host=$(engine_url "$host")")
    pid=$(engine_pid "$host") && engine_pids+=("$host=$pid")
    pid=$(node_pid "$host") && node_pids+=("$host=$pid")
  done
  say "NODES=\"${nodes[*]}\""
  say "SOCKETS=\"${sockets[*]}\""
  say "ENGINES=\"${engines[*]}\""
  say "ENGINE_PIDS=\"${engine_pids[*]}\""
  say "NODE_PIDS=\"${node_pids[*]}\""
  say "TOKEN=$(<"$TOKEN_FILE")"
  say "HEADER=$HEADER_FILE"
  say "METRICS_TOKEN=$(<"$METRICS_TOKEN_FILE")"
  say "LAB_DOCKER_CONFIG=$DOCKER_FOLDER"
  say "export DOCKERMOD_NODE=$(node_url node1) DOCKERMOD_TOKEN_FILE=$TOKEN_FILE"
  ! registry_pid >/dev/null || say "REGISTRY=$REGISTRY"
}

print_status() {
  local host
  say "The $LAB lab of the clone in $(<"$STATE/clone"):"
  for host in $(host_names); do
    if is_off "$host"; then
      printf '%-8s off\n' "$host"
    else
      printf '%-8s %s  link %-5s guard %-14s engine %-14s node %s\n' "$host" "$(address_of "$host")" "$(link_state "$host")" \
        "$(process_state "$(folder_of "$host")/guard.pid")" "$(process_state "$(folder_of "$host")/dockerd.pid")" "$(node_state "$host")"
    fi
  done
  ! registry_pid >/dev/null || say "registry $REGISTRY"
  say
  print_access
}

link_state() {
  if is_cut "$1"; then
    echo cut
  elif is_slow "$1"; then
    echo slow
  else
    echo up
  fi
}

process_state() {
  local pid
  if ! pid=$(pid_in "$1"); then
    echo stopped
  elif is_hung "$1"; then
    echo "hung ($pid)"
  else
    echo "up ($pid)"
  fi
}

node_state() {
  local found
  found=$(process_state "$(folder_of "$1")/node.pid")
  if [[ $found == up* ]]; then
    if node_is_ready "$1" >/dev/null 2>&1; then
      found+=", ready, sees $(nodes_up_seen_by "$1") up"
    else
      found+=", not ready"
    fi
  fi
  echo "$found"
}

# Prints how to use the first node that is ready: its web UI and its socket.
print_access() {
  local host address tunnel
  for host in $(host_names); do
    if node_is_ready "$host" >/dev/null 2>&1; then
      address=$(address_of "$host"):8080
      if [[ -n ${DOCKERMOD_LAB_CONTAINED-} ]]; then
        address=127.0.0.1:$DOCKERMOD_LAB_PORT
        [[ $host == node1 ]] || say "The web UI needs node1, which is not ready: script/cluster up repairs it."
      fi
      say "The web UI:           http://$address/ui/"
      say "The token for it:     script/cluster token"
      [[ -n ${DOCKERMOD_LAB_CONTAINED-} ]] || say "The docker command:   export DOCKER_HOST=unix://$(node_socket "$host")"
      if tunnel=$(ssh_tunnel "$address"); then
        say
        say "Only this machine reaches the address of the page. On your own machine, run this command, and open http://localhost:8080/ui/:"
        say
        say "  $tunnel"
        say
        say "If you use another address than ${tunnel##*@} for ssh, replace it."
      fi
      return
    fi
  done
  say "No node is ready: script/cluster up repairs the hosts."
}

# Prints the ssh command that connects port 8080 of the user's own machine with the address $1. Fails if the user did not come
# through ssh. sudo and su remove SSH_CONNECTION, so this reads it from the oldest process above that has it, the login shell.
ssh_tunnel() {
  local pid=$$ found connection='' user server port
  while ((pid > 1)); do
    found=$(variable_of "$pid" SSH_CONNECTION)
    if [[ -n $found ]]; then
      connection=$found
      user=$(variable_of "$pid" USER)
    fi
    pid=$(awk '$1 == "PPid:" { print $2 }' "/proc/$pid/status")
  done
  [[ -n $connection ]] || return 1
  read -r _ _ server port <<<"$connection"
  [[ $port == 22 ]] && port='' || port="-p $port "
  say "ssh -L 8080:$1 $port${user:-root}@$server"
}

# The variable $2 in the environment with which the process $1 began.
variable_of() {
  tr '\0' '\n' <"/proc/$1/environ" | sed -n "s/^$2=//p"
}

print_first_steps() {
  say
  print_access
  cat <<END

Try:

  script/cluster docker run -d --name web busybox httpd -f
  script/cluster docker ps

script/cluster shell node1   opens a shell on the first host, with docker compose, buildx and dockermod
script/cluster status        prints these addresses again
script/cluster               lists all commands, for example to lose a host
script/cluster down          removes everything
END
}
