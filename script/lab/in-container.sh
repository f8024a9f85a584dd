#!/usr/bin/env bash
# The steps inside the lab's container: "install" and "build" make its image, "serve" is its main process, and "up" starts the hosts.
set -euo pipefail
shopt -s inherit_errexit

for file in basics settings packages docker application; do
  # shellcheck source=/dev/null
  source "$(dirname "${BASH_SOURCE[0]}")/$file.sh"
done

install_tools() {
  local release
  has socat || install_packages ca-certificates nano procps socat
  need_engine_packages
  need_jdk
  # A build has no privileges, so the first "up" tries the engine, and reports a failed download.
  for release in "${DOCKER_RELEASES[@]}"; do
    ! get_docker "$release" || break
  done
  apt-get clean
}

build() {
  local application
  # the history of a worktree is in another directory, which is not here
  [[ -d $CLONE/.git ]] || rm -f "$CLONE/.git"
  build_application
  application=$(prepare_application "$CLONE")
  prepare_command "$application"
  rm -rf ~/.m2 ~/.npm "$CLONE/target/page"
}

# With version 2, only a cgroup without processes can pass its controllers on. Fails if a process has started meanwhile.
delegate_cgroups() {
  local root=/sys/fs/cgroup
  [[ -e $root/cgroup.controllers ]] || return 0
  mkdir -p $root/init
  xargs -rn1 <$root/cgroup.procs >$root/init/cgroup.procs || true
  sed 's/[^ ][^ ]*/+&/g' $root/cgroup.controllers >$root/cgroup.subtree_control
}

[[ -n ${DOCKERMOD_LAB_CONTAINED-} ]] || refuse "This script is only for the lab's container: run script/cluster up."
case $1 in
  install) install_tools ;;
  build) build ;;
  serve) exec socat TCP4-LISTEN:8080,fork,reuseaddr,nodelay,backlog=128 "TCP4:$(address_of node1):8080,nodelay,connect-timeout=5" ;;
  up)
    await 10 delegate_cgroups || die "The container cannot create cgroups for the hosts: use a Docker daemon that runs as root."
    mount --make-rshared /
    exec "$CLONE/script/cluster" "$@"
    ;;
esac
