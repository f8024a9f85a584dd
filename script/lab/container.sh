# shellcheck shell=bash
# Runs the lab in a privileged container, and passes each command on to the script/cluster there. This file, basics.sh, settings.sh
# and script/cluster must work with the Bash 3.2 and the BSD tools of macOS.

CONTAINER=dockermod-$LAB-lab
CONTAINER_IMAGE=dockermod-lab

needs_container() {
  ((EUID != 0)) || ! command -v apt-get >/dev/null
}

container_verb() {
  local status
  [[ $1 != up ]] || say "You are not root on Debian, so the hosts run in the privileged container $CONTAINER, which has root's rights on Docker's machine."
  need_local_docker
  status=$(docker ps --all --filter "name=^/?$CONTAINER\$" --format '{{.State}}') ||
    die "Docker does not answer: start it, and check with 'docker ps' that you may use it. On Debian, sudo script/cluster also works."
  [[ -n $status || ! -e $STATE ]] || die "Root has started the $LAB lab on this machine: run this command with sudo."
  case $1:$status in
    up:*) container_up "$status" "$@" ;;
    down:) say "The $LAB lab is down." ;;
    down:*)
      remove_container
      say "The $LAB lab is down, and all its files are removed. 'docker rmi $CONTAINER_IMAGE' also removes its image."
      ;;
    *:running) in_container script/cluster "$@" ;;
    demo:*)
      "$CLONE/script/cluster" up
      in_container script/cluster "$@"
      ;;
    *) die "The $LAB lab is not up: run script/cluster up." ;;
  esac
}

# A forgotten context must not put a privileged container on a server.
need_local_docker() {
  local endpoint
  command -v docker >/dev/null || die "script/cluster needs Docker, or root on Debian: install Docker, or run it there with sudo."
  endpoint=${DOCKER_HOST:-$(docker context inspect --format '{{.Endpoints.docker.Host}}')}
  case $endpoint in
    unix://*/run/dockermod/docker.sock) ;;
    unix://*) return ;;
  esac
  die "Your docker command uses $endpoint, but the lab needs the socket of this machine's own Docker: unset DOCKER_HOST, or change the context."
}

container_up() {
  local status=$1
  shift
  if [[ -z $status ]]; then
    build_container_image
    create_container
  elif [[ " $* " == *' --renew '* ]]; then
    refuse "The container has its own copy of the clone: to run your changes, run script/cluster down, and then up."
  fi
  if ! docker start "$CONTAINER" >/dev/null; then
    [[ -n $status ]] || remove_container
    die "The container does not start. If its port is taken, free it, or give a new lab another: DOCKERMOD_LAB_PORT=8081 script/cluster up."
  fi
  in_container script/lab/in-container.sh "$@"
}

build_container_image() {
  progress "building the image $CONTAINER_IMAGE, which takes some minutes the first time"
  docker build --force-rm --tag "$CONTAINER_IMAGE" --label dockermod-lab=image --file "$CLONE/script/lab/lab.Dockerfile" "$CLONE" ||
    die "The image could not be built: see the messages above."
  # those of earlier sources
  docker image prune --force --filter label=dockermod-lab=image >/dev/null || true
}

# Its own cgroup namespace keeps its hosts apart from those of other labs. Without forwarding, no other container reaches their engines.
# The state is in a volume, because Docker's overlays do not work on an overlay.
create_container() {
  local port=${DOCKERMOD_LAB_PORT:-8080}
  docker create --name "$CONTAINER" --pull never --privileged --init --cgroupns private --sysctl net.ipv4.ip_forward=0 \
    --volume /var/tmp --tmpfs /run:exec,mode=755 --publish "127.0.0.1:$port:8080" --env "DOCKERMOD_LAB_PORT=$port" \
    "$CONTAINER_IMAGE" >/dev/null
}

remove_container() {
  # Paused containers inside would outlast the kill. A container that does not run has none.
  docker exec "$CONTAINER" script/cluster down >/dev/null 2>&1 || true
  docker rm --force --volumes "$CONTAINER" >/dev/null
}

in_container() {
  local terminal=false
  [[ ! -t 0 || ! -t 1 ]] || terminal=true
  exec docker exec --interactive --tty=$terminal --env SSH_CONNECTION --env USER --env DOCKERMOD_LAB_MIXED --env DOCKERMOD_LAB_LEASE \
    "$CONTAINER" "$@"
}
