# shellcheck shell=bash disable=SC2034 # the other files use these
# The name of the lab, and the paths of its files. DOCKERMOD_LAB chooses the lab, so the tests (dmt) do not disturb a cluster
# that somebody uses (dm).

LAB=${DOCKERMOD_LAB:-dm}
# The name is a part of the names of links, which the kernel limits to 15 characters.
[[ $LAB =~ ^[a-z]{1,8}[1-9]?$ ]] || die "DOCKERMOD_LAB is '$LAB'; use one to eight lower-case letters, and at most one digit after them."

# Marks the lab's processes. A machine also sees those in its containers, and must not take them for those of its own lab.
MARK=$LAB${DOCKERMOD_LAB_CONTAINED:+-contained}

case $LAB in
  dm) SUBNET=10.77.0 ;;
  dmt) SUBNET=10.78.0 ;;
  dmt[1-9]) SUBNET=10.78.${LAB#dmt} ;;
  *) SUBNET=10.$((79 + $(cksum <<<"$LAB" | cut -d' ' -f1) % 170)).0 ;;
esac

CLONE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
JAR=$CLONE/target/dockermod.jar

STATE=/var/tmp/$LAB-lab
LOCK=/run/$LAB-lab.lock
SECRET_FILE=$STATE/secret
TOKEN_FILE=$STATE/token
# For curl, so that the token appears in no command line.
HEADER_FILE=$STATE/header
METRICS_TOKEN_FILE=$STATE/metrics-token
# DOCKER_CONFIG of the docker command
DOCKER_FOLDER=$STATE/docker

REGISTRY=$SUBNET.1:5000

# A root shell from su may lack these directories.
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

# The names of the lab's hosts, one on each line, or nothing if the lab is down.
host_names() {
  [[ -r $STATE/hosts ]] && seq -f 'node%g' 1 "$(<"$STATE/hosts")"
}

is_host() {
  host_names | grep -qx -- "$1"
}

address_of() {
  case $1 in
    debian*) echo "$SUBNET.$((40 + ${1#debian}))" ;;
    *) echo "$SUBNET.$((10 + ${1#node}))" ;;
  esac
}

folder_of() {
  echo "$STATE/$1"
}
