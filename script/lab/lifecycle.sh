# shellcheck shell=bash
# Starts and stops the whole lab.

cluster_up() {
  local count='' upto=node renew=false argument build application
  for argument; do
    case $argument in
      --no-nodes) upto=engine ;;
      --renew) renew=true ;;
      *)
        [[ $argument =~ ^([1-9]|1[0-9]|20)$ ]] ||
          refuse "up accepts the number of hosts, 1 to 20, --no-nodes and --renew, but not '$argument'."
        count=$argument
        ;;
    esac
  done
  exec 9>"$LOCK"
  flock -n 9 || { say "Another script/cluster up is running; waiting for it." && flock 9; }
  claim_lab "$count"
  if [[ $renew == true ]]; then
    build_application
    on_all_hosts stop_outdated_node "Not every node of the older build has stopped: see above."
  fi
  # the nodes notice the repaired engines and links a little later
  if [[ $upto == node ]] && all_hosts_are_whole && all_see_each_other >/dev/null 2>&1; then
    say "The cluster is already up ($(<"$STATE/hosts") hosts)."
    print_first_steps
    return
  fi
  # Before any host starts, so that a machine without a JDK fails at once.
  [[ $upto == engine ]] || need_jdk
  trap 'interrupted' INT TERM
  # The build needs the processors, while the downloads and the engines mostly wait.
  if [[ $upto == node ]]; then
    [[ $renew == true ]] || build_application
    application=$(prepare_application)
    prepare_command "$application"
  fi 9>&- &
  build=$!
  need_engine_packages
  need_todays_docker
  prepare_lab
  progress "starting the hosts"
  on_all_hosts host_on "Not every host came up: see above; script/cluster down clears it all away."
  ! kill -0 "$build" 2>/dev/null || progress "waiting for the build"
  wait "$build"
  [[ $upto == engine ]] || on_all_hosts node_on "Not every node came up: see above; script/cluster down clears it all away."
  trap - INT TERM
  [[ $upto == node ]] || return 0
  progress "waiting until the nodes see each other"
  await_cluster
  progress "all $(<"$STATE/hosts") nodes see each other"
  print_first_steps
}

# One clone at a time uses the lab. The remains of a deleted clone or of a reboot belong to nobody.
claim_lab() {
  local count=$1 owner=$CLONE
  [[ ! -L $STATE && (! -e $STATE || -O $STATE) ]] || die "$STATE belongs to another user: remove it."
  [[ -r $STATE/clone ]] && owner=$(<"$STATE/clone")
  if [[ $owner != "$CLONE" ]]; then
    has_netns "$SWITCH" && [[ -d $owner ]] && die "The clone in $owner uses the $LAB lab: first run script/cluster down, there or here."
    clear_lab
  fi
  mkdir -p "$STATE"
  echo "$CLONE" >"$STATE/clone"
  if [[ -r $STATE/hosts && -n $count ]] && ((count < $(<"$STATE/hosts"))); then
    die "$(<"$STATE/hosts") hosts are already up: for $count hosts, first run script/cluster down."
  fi
  [[ -r $STATE/hosts || -z ${DOCKERMOD_LAB_MIXED-} ]] || touch "$STATE/mixed"
  [[ -r $STATE/hosts && -z $count ]] || echo "${count:-3}" >"$STATE/hosts"
}

prepare_lab() {
  local file
  for file in "$SECRET_FILE" "$TOKEN_FILE" "$METRICS_TOKEN_FILE"; do
    [[ -s $file ]] || (umask 077 && head -c 24 /dev/urandom | base64 | tr '+/' '-_' >"$file")
  done
  (umask 077 && echo "Authorization: Bearer $(<"$TOKEN_FILE")" >"$HEADER_FILE")
  make_docker_config
  make_images
  switch_on
}

# Runs the function $1 for all hosts at the same time. Each reports its own progress and errors.
on_all_hosts() {
  local hosts
  mapfile -t hosts < <(host_names)
  at_once "$1" "$2" "${hosts[@]}"
}

# Ctrl-C does not reach the background processes of a script.
interrupted() {
  trap '' INT TERM
  mapfile -t jobs < <(jobs -p)
  kill "${jobs[@]}" 2>/dev/null
  wait
  say "Interrupted. script/cluster up continues, script/cluster down removes everything."
  exit 130
}

cluster_down() {
  # A running "up" would start the processes again.
  kill_all_of up
  if [[ ! -e $STATE ]] && ! has_netns "$SWITCH" && [[ -z $(leftover_hosts) ]]; then
    say "The $LAB lab is down."
    return
  fi
  clear_lab
  say "The $LAB lab is down, and all its files are removed."
}

clear_lab() {
  local host hosts processes
  mapfile -t hosts < <(leftover_hosts)
  mapfile -t processes < <(for host in "${hosts[@]}" "$SWITCH"; do pids_of "$host"; done)
  at_once host_off "The lab is not down yet: see above, and run script/cluster down again." "${hosts[@]}"
  debian_off_all
  kill_all_of "$SWITCH"
  switch_off
  unmount_below "$STATE"
  rm -rf --one-file-system "$STATE"
  # They have ended, but the init process of some machines removes zombies slowly.
  await 5 none_known "${processes[@]}" || true
}

# The state may be lost or incomplete, so this also uses the existing namespaces and directories.
leftover_hosts() {
  {
    host_names || true
    compgen -G "$STATE/node*" || true
    compgen -G "/run/netns/$LAB-node*" || true
  } | grep -o 'node[0-9]*$' | sort -u
}
