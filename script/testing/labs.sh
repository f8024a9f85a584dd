# shellcheck shell=bash
# The labs of the tests. They are apart from the lab that a person uses, and from those of other clones.

# The tests restart the nodes often: see lab/node.sh.
export DOCKERMOD_LAB_SHORT_LIVED=1
# The hosts differ: see lab/kinds.sh.
export DOCKERMOD_LAB_MIXED=1

TEST_LABS=(dmt dmtb dmtc dmtd)

# Takes the lab that this clone has already, or else the first one that no other clone has.
choose_labs() {
  local lab owner
  need_engines
  FIRST_LAB=
  for lab in "${TEST_LABS[@]}"; do
    owner=$(owner_of "$lab")
    if [[ $owner == "$CLONE" || (-z $FIRST_LAB && ! -d $owner) ]]; then
      FIRST_LAB=$lab
    fi
  done
  [[ -n $FIRST_LAB ]] || die "Other clones have the labs ${TEST_LABS[*]}: run script/test down in one of them."
  SECOND_LAB=${FIRST_LAB}2
}

owner_of() {
  cat "/var/tmp/$1-lab/clone" 2>/dev/null || true
}

need_engines() {
  need_linux 'The tests on real engines'
  ((EUID == 0)) || refuse "The tests on real engines need root: run this command with sudo."
  has apt-get || has dockerd || refuse "The tests on real engines need dockerd, and there is no apt-get to install it: install Docker."
  unshare --net --uts true 2>/dev/null || refuse "The tests on real engines need network namespaces: use a machine that allows them."
}

# Removes the labs of earlier runs now, and those of this run at its end.
use_fresh_labs() {
  choose_labs
  labs_down
  reserve_labs
  # shellcheck disable=SC2034 # phases.sh uses it
  CLEAN_UP=labs_down
}

# The lab starts minutes later. Until then, no other clone must choose it, not even one that starts at the same moment.
reserve_labs() {
  flock --wait 60 5 || die "Another script/test holds /var/tmp/dockermod-test-labs.lock: stop it."
  choose_labs
  if [[ ! -e /var/tmp/$FIRST_LAB-lab ]]; then
    mkdir "/var/tmp/$FIRST_LAB-lab"
    echo "$CLONE" >"/var/tmp/$FIRST_LAB-lab/clone"
  fi
} 5>/var/tmp/dockermod-test-labs.lock

labs_down() {
  local lab
  for lab in "$FIRST_LAB" "$SECOND_LAB"; do
    [[ $(owner_of "$lab") != "$CLONE" ]] || DOCKERMOD_LAB=$lab script/cluster down
  done
}

# The version of restic that Debian 13 has, and an S3 server.
need_s3() {
  need_from_conda s3 rclone restic=0.18 rclone
}

need_lab_programs() {
  need_engine_packages
  need_registry_package
  need_debootstrap
  need_perl
  need_clients
  need_prometheus
  need_restic
  need_pebble
  need_traefik
  need_keepalived_and_htpasswd
  need_haproxy
  need_nginx
}

prepare_package() {
  phase package build_package
  phase 'AOT cache' quietly aot-cache prepare_caches
}

prepare_caches() {
  local application
  application=$(prepare_application "$CLONE")
  prepare_command "$application"
}

# A new machine needs minutes for this, which are better spent beside the build and the fast tests than in a lab test.
prepare_machine() {
  need_lab_programs
  need_todays_docker
  debian_base >/dev/null
}

# test_in_lab LAB CLASSES OPTION... REPORT names the reports, if the name of the lab does not. TRIES=1 forbids the second try.
test_in_lab() {
  local -x DOCKERMOD_LAB=$1
  local report=${REPORT-$1} failed
  shift
  if [[ ${CI-} != true || ${TRIES-2} == 1 ]]; then
    try_in_lab "$report" "$@"
    return
  fi
  # Maven still fails if the tests' process crashes. Then some classes have not run at all, and no second try makes up for them.
  try_in_lab "$report" "$@" -Dmaven.test.failure.ignore
  failed=$(failed_classes "$report")
  [[ -n $failed ]] || return 0
  print_failures "$report"
  keep_lab_logs "$report"
  ! grep -qv 'LabTests$' <<<"$failed" || return 1
  progress "$report: second try of ${failed//$'\n'/, } on a new lab"
  quietly "$report-down" script/cluster down
  try_in_lab "$report-again" "${failed//$'\n'/,}" "${@:2}"
  print_first_failures "$report" >>"$RESULTS/flaky"
}

# try_in_lab REPORT CLASSES OPTION...
try_in_lab() {
  local report=$1 classes=$2
  shift 2
  quietly "$report-up" script/cluster up --renew
  script/cluster registry
  # The order is fixed, so that a run can be repeated.
  surefire "$report" -Dsurefire.runOrder=reversealphabetical -Dtest="$classes" "$@" || { keep_lab_logs "$report"; return 1; }
}

keep_lab_logs() {
  local log
  (cd "/var/tmp/$DOCKERMOD_LAB-lab" && mkdir -p "$RESULTS/$1" && cp --parents node*/*.log "$RESULTS/$1") || true
  # The files of a CI machine are gone after the run.
  [[ ${CI-} != true ]] || for log in "$RESULTS/$1"/node*/{node,dockerd}.log; do
    say "--- the last errors in ${log#"$CLONE"/}"
    grep -aE ' ERROR |level=error|status=5[0-9][0-9]' "$log" | grep -av 'is not paused' | tail -n 10 | cut -c 1-500 || true
  done
}
