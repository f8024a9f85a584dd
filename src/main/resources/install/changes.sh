# shellcheck shell=sh
# What "dockermod cluster install" changes on a server, as root. Each function can be repeated. The arguments of a function are in
# no process list, so they can be secrets.

# install_packages UPLOAD PACKAGE... also installs and deletes the uploaded file, unless UPLOAD is empty.
install_packages() {
  upload=$1 log=/var/log/dockermod-install.log
  shift
  trap 'rm -f "$upload"' EXIT
  set -- "$@" ${upload:+"$upload"}
  if touches_docker "$@"; then
    echo "apt would change and restart Docker: finish its upgrade yourself first" >&2
    return 1
  fi
  # With its output in a file, apt goes on if the connection breaks. Ubuntu's needrestart would restart other services.
  DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get install --yes --no-remove --no-install-recommends --allow-downgrades \
    -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confold -o Dpkg::Use-Pty=0 "$@" >"$log" 2>&1 && return
  { echo "$log ends with:" && tail -n 8 "$log"; } >&2
  return 1
}

upgrade_file=/etc/dockermod/.upgrade

# begin_upgrade ERROR... notes what doctor has found before. Until end_upgrade, each repeat of the command compares with that.
begin_upgrade() {
  [ -e "$upgrade_file" ] || printf '%s\n' '# The errors before an upgrade that has not ended well.' "$@" >"$upgrade_file"
}

pending_upgrade() {
  [ ! -e "$upgrade_file" ] || cat "$upgrade_file"
}

end_upgrade() {
  rm -f "$upgrade_file"
}

# start_node start|restart
start_node() {
  began=$(date +%s)
  failure=$(systemctl "$1" dockermod 2>&1) && return
  journalctl --sync
  reason=$(journalctl --quiet --output cat --priority err --lines 1 --since "@$began" _SYSTEMD_UNIT=dockermod.service)
  echo "${reason:-$failure}" >&2
  return 1
}

# open_ufw INTERFACE TCP-PORTS ADDRESS...
open_ufw() {
  ports=$(echo "$2" | tr - :)
  shift 2
  for address; do
    ufw allow proto tcp from "$address" to any port "$ports" comment DockerMod &&
      ufw allow proto udp from "$address" to any port 5702:5703 comment DockerMod || return
  done
  ufw allow in on br-+ proto tcp to any port 5710:5729 comment DockerMod
}

open_ingress_ufw() {
  ufw allow 80,443/tcp comment DockerMod
}

# open_firewalld INTERFACE TCP-PORTS ADDRESS...
open_firewalld() {
  zone=$(zone_of "$1") ports=$2
  shift 2
  for address; do
    change_zone "$zone" --add-rich-rule="rule family=ipv4 source address=$address port port=$ports protocol=tcp accept" \
      --add-rich-rule="rule family=ipv4 source address=$address port port=5702-5703 protocol=udp accept" || return
  done
  change_zone trusted --add-interface=dmwg
}

open_ingress_firewalld() {
  change_zone "$(zone_of "$(default_interface)")" --add-port=80/tcp --add-port=443/tcp
}

zone_of() {
  found=$(firewall-cmd --get-zone-of-interface="${1:-none}" 2>/dev/null) || found=$(firewall-cmd --get-default-zone)
  echo "$found"
}

# A reload would drop the rules that are not permanent.
change_zone() {
  firewall-cmd --zone "$@" && firewall-cmd --permanent --zone "$@"
}

# close_firewall TCP-PORTS [ADDRESS] removes our rules for one server, or else for all.
close_firewall() {
  own_ufw_rules | grep -F " ${2:+from $2 }" | while read -r rule; do
    # shellcheck disable=SC2086 # a rule has several words
    ufw delete $rule </dev/null || exit
  done || return
  firewall-cmd --state >/dev/null 2>&1 || return 0
  firewall-cmd --list-all-zones | awk '/^[^ \t]/ { zone = $1 } $1 == "rule" { print zone, $0 }' | grep -F "address=\"${2:+$2\"}" |
    grep -E "rule family=.ipv4. source address=.[0-9.]*. port port=.($1|5702-5703). protocol=.(tcp|udp). accept$" | while read -r zone rule; do
    change_zone "$zone" --remove-rich-rule="$rule" </dev/null || exit
  done || return
  [ -n "$2" ] || [ "$(zone_of dmwg)" != trusted ] || change_zone trusted --remove-interface=dmwg
}

# Alone, the server must not write to the repository of the cluster.
leave_cluster() {
  for timer in dockermod-nightly.timer dockermod-hourly.timer; do
    ! systemctl --quiet is-enabled "$timer" || systemctl disable --now "$timer" || return
  done
  dockermod cluster leave
}

unregister_node() {
  node nodes unregister "$1" 2>&1
}

# forget_member ADDRESS MEMBER... restarts the node, which would otherwise keep the address, and write it again.
forget_member() {
  systemctl stop dockermod || return
  replace_member "$@"
  replaced=$?
  start_node start && return "$replaced"
}

# The address may be the only one that the settings have, so the remaining members take its place.
replace_member() {
  address=$1 gone=$(echo "$1" | sed 's/\./\\./g') settings=/etc/dockermod/cluster.yaml remembered=/var/cache/dockermod/members
  shift
  [ ! -e "$remembered" ] || sed -i "/^$gone:/d" "$remembered" || return
  grep -qE "^([^#]*[^#0-9.])?$gone:[0-9]" "$settings" || return 0
  if ! grep -q "^      - \"$gone:" "$settings"; then
    echo "The list in $settings has been reformatted: replace $address there with $*, and repeat this command" >&2
    return 1
  fi
  for member; do
    grep -qF -e "- \"$member\"" "$settings" || sed -i "s/^    addresses:$/&\n      - \"$member\"/" "$settings" || return
  done
  sed -i "/^      - \"$gone:/d" "$settings"
}

# Until end_trial, doctor names each host that cannot have such a network, and each broken path. A cluster whose projects use none
# may need none.
try_spread_network() {
  set -- timeout 300 docker --host unix:///run/dockermod/docker.sock network
  [ -z "$(node ps --all --quiet --filter label=com.docker.compose.project)" ] ||
    [ -n "$("$@" ls --quiet --filter label=dockermod.placement=spread)" ] || return 0
  end_trial
  "$@" create --label dockermod.placement=spread --label dockermod.on-all-hosts dockermod-install-trial >/dev/null
}

end_trial() {
  timeout 300 docker --host unix:///run/dockermod/docker.sock network rm dockermod-install-trial >/dev/null 2>&1 || true
}

# join_cluster INVITATION OPTION...
join_cluster() {
  invitation=$1
  shift
  printf '%s\n' "$invitation" | dockermod cluster join "$@"
}

# set_webhook URL ARGUMENTS keeps the URL off the command line.
set_webhook() {
  url=$1
  shift
  printf '%s\n' "$url" | node webhook set "$@"
}

# A member keeps its limits.
write_limits() {
  cd /etc/dockermod || return
  [ -e cluster.yaml ] || { printf %s "$1" >limits.yaml && chmod 644 limits.yaml; }
}

# replace_secret FILE TEXT keeps the owner and the mode.
replace_secret() {
  cd /etc/dockermod && cp -p "$1" ".$1" && printf '%s\n' "$2" >".$1" && mv ".$1" "$1"
}
