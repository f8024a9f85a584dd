#!/usr/bin/env bash
# Tests the encryption of networks that span hosts, on two real nodes and a kernel with WireGuard. It runs only by hand, and needs
# about 20 minutes. On a busy machine, a request can exceed the deadline of a node, and the test then fails with "No answer".
# The emulator has no network, so the packages and the jar must exist before:
#
#   apt-get install --no-install-recommends tcpdump wireguard-tools
#   script/cluster up && script/cluster down
#   script/emulator src/test/resources/emulator/encryption.sh
#
# The nodes run target/dockermod.jar, or the unpacked build in DOCKERMOD_LAB_BUILD.
set -euo pipefail
shopt -s inherit_errexit

export DOCKERMOD_LAB=dme
for file in basics settings processes network packages engine node; do
  # shellcheck source=/dev/null
  source "$(dirname "${BASH_SOURCE[0]}")/../../../../script/lab/$file.sh"
done

# The longest wait for one condition, in seconds. The start of a node gets more.
PATIENCE=240
MARKER=secret-$SRANDOM-$SRANDOM

main() {
  { has tcpdump && has wg; } || die "The test needs tcpdump and wg: apt-get install --no-install-recommends tcpdump wireguard-tools"
  has_wireguard || die "This kernel lacks WireGuard: run script/emulator $0"
  WORK=$(mktemp -d)
  trap finish EXIT
  start_lab
  # This capture also covers the first packets, the restart and the new key.
  capture wire "$(netns_file "$SWITCH")" node2
  start_containers
  containers_reach_each_other
  doctor_names_the_rules_of_the_tunnel
  closed_port_is_a_problem
  smaller_mtu_is_a_problem
  names_outlast_all_nodes
  traffic_outlasts_a_node
  lost_tunnel_gets_a_new_key
  wire_shows_no_plain_text
  plain_packets_are_dropped
  removal_leaves_nothing
  progress "All checks passed."
}

finish() {
  local status=$? host
  set +e
  jobs -p | xargs -r kill 2>/dev/null
  ((status == 0)) || for host in $(host_names); do
    say "--- $host"
    tail -n 30 "$(folder_of "$host")/node.log" | cut -c 1-300
    on "$host" sh -c 'ip -brief address; ip route; wg show; bridge fdb show | grep dst; iptables-nft-save -c | grep DOCKERMOD'
  done
  cluster down
  rm -rf "$WORK"
}

# A plain "up" would also make Java's cache, which takes too long in the emulator.
start_lab() {
  if [[ -z ${DOCKERMOD_LAB_BUILD-} ]]; then
    [[ -e $JAR ]] || die "There is no $JAR: build it with ./mvnw -DskipTests package, outside the emulator."
    export DOCKERMOD_LAB_BUILD=$WORK/application
    "$("$CLONE/script/jdk")/bin/java" -XX:TieredStopAtLevel=1 -Djarmode=tools -jar "$JAR" extract --destination "$DOCKERMOD_LAB_BUILD"
    cp "$CLONE/src/main/dist/jvm.options" "$DOCKERMOD_LAB_BUILD"
  fi
  cluster up 2 --no-nodes
  cluster start node1 --no-wait
  cluster start node2 --no-wait
  await_nodes
}

# The first wait needs almost no processor time, which the nodes need while they start.
await_nodes() {
  local host
  for host in node1 node2; do
    PATIENCE=900 expect "$host listens" listens "$(address_of "$host")" 8080
  done
  expect "the nodes see each other" all_see_each_other
}

# The container on node1 has the name c1 and the alias web1.
start_containers() {
  local number
  NETWORK=$(through_node network create --label dockermod.placement=spread shop)
  for number in 1 2; do
    through_node run --detach --name "c$number" -e "constraint:node==node$number" --network shop --network-alias "web$number" \
      busybox httpd -f -h /tmp >/dev/null
    inside "$number" sh -c "echo $MARKER >/tmp/marker"
  done
}

containers_reach_each_other() {
  local sum
  expect "the containers reach each other by their aliases" both_fetch
  check "a container reaches the other by its name" fetches 1 c2
  sum=$(inside 2 sh -c 'head -c 20000000 /dev/urandom | tee /tmp/large | md5sum')
  check "20 MB arrive unchanged" test "$(inside 1 sh -c 'timeout 300 wget -q -O - http://web2/large | md5sum')" = "$sum"
}

doctor_names_the_rules_of_the_tunnel() {
  on node2 nft 'add table inet closed; add chain inet closed input { type filter hook input priority filter; }
    add rule inet closed input udp dport { 5702, 5704 } drop'
  expect "doctor names the rule for port 5702" doctor_says "add 'ip saddr $(address_of node1) udp dport 5702 accept'"
  on node2 nft insert rule inet closed input udp dport 5702 accept
  expect "doctor names the rule for port 5704" doctor_says 'dmwg\" udp dport 5704 accept'
  on node2 nft -f - <<END
define dockermod_hosts = $SUBNET.0/24
flush table inet closed
table inet closed {
  chain input {
    include "$CLONE/src/main/dist/firewall/nftables.conf"
    iif != lo meta l4proto { tcp, udp } th dport 5700-5753 drop
  }
}
END
  expect "the shipped rules are enough" both_fetch
  expect "doctor misses no rule then" doctor_finds_no_closed_port
  on node2 nft delete table inet closed
}

closed_port_is_a_problem() {
  expect "a working tunnel is no problem" has_no_broken_path
  on node2 iptables-nft -I INPUT -p udp --dport 5702 -j DROP
  expect "a closed port 5702 is a problem" problems_say 'path-broken*5702'
  on node2 iptables-nft -D INPUT -p udp --dport 5702 -j DROP
  expect "that problem ends by itself" has_no_broken_path
}

# The link drops what a link with an MTU of 1400 would, but only of the tunnel, so the connections of the nodes stay.
smaller_mtu_is_a_problem() {
  local rule=(PREROUTING -t raw -p udp --dport 5702 -m length --length 1401: -j DROP)
  on node2 iptables-nft -I "${rule[@]}"
  expect "a narrow path is a problem that names a smaller MTU" problems_say 'path-broken*large answers hang*the value 1[0-3][0-9][0-9] '
  on node2 iptables-nft -D "${rule[@]}"
  expect "that problem ends by itself" has_no_broken_path
}

names_outlast_all_nodes() {
  cluster kill node1
  cluster kill node2
  check "traffic and names go on without any node" both_fetch
  cluster start node1 --no-wait
  cluster start node2 --no-wait
  await_nodes
}

traffic_outlasts_a_node() {
  local key sent received
  key=$(key_of node2)
  nsenter --net="$(netns_of_container node1 c1)" busybox ping "$(address_of_container node2 c2)" >"$WORK/ping" &
  expect "a ping runs between the containers" grep -q 'seq=' "$WORK/ping"
  cluster kill node2
  expect "traffic and names go on while node2 is dead" both_fetch
  cluster start node2 --no-wait
  await_nodes
  expect "node2 answers for names again" serves_names node2
  expect "traffic and names go on after the start" both_fetch
  check "node2 has kept its key" test "$(key_of node2)" = "$key"
  check "node1 has this key as its only peer" test "$(on node1 wg show dmwg peers)" = "$key"
  kill $!
  wait $! || true
  read -r received sent < <(awk -F 'seq=' 'NF > 1 { count++; if ($2 + 1 > last) last = $2 + 1 } END { print count, last }' "$WORK/ping")
  check "the ping lost none of its $sent packets" test "$received" = "$sent"
}

# Without dmwg, the default route of a real host would take the packets to the wire. The lab has none, so a route replaces it.
lost_tunnel_gets_a_new_key() {
  local key sender receiver
  key=$(key_of node2)
  sender=$(netns_of_container node2 c2)
  receiver=$(address_of_container node1 c1)
  on node2 ip route add 240.0.0.0/4 via "$SUBNET.1"
  cluster hang node2
  on node2 ip link delete dmwg
  echo "$MARKER" | send "$sender" "$receiver" 9
  expect "node2 drops the packets for the lost tunnel" has_dropped_leaving node2
  cluster resume node2
  expect "traffic returns after node2 lost dmwg" both_fetch
  check "node2 has a new key" test "$(key_of node2)" != "$key"
  check "node1 has the new key as its only peer" test "$(on node1 wg show dmwg peers)" = "$(key_of node2)"
  expect "the nodes see each other" all_see_each_other
}

wire_shows_no_plain_text() {
  capture tunnel "$(netns_file node2)" dmwg
  check "the containers exchange the marker" both_fetch
  expect "control: the capture on dmwg shows the marker" captured tunnel "$MARKER"
  end_capture tunnel
  echo end-of-capture | send "$(netns_file node1)" "$(address_of node2)" 9
  expect "control: the capture on the wire shows a plain text of the hosts" captured wire end-of-capture
  end_capture wire
  check "the capture on the wire is complete" grep -q '^0 packets dropped by kernel' "$WORK/wire.log"
  check "the wire shows UDP port 5702" test "$(count wire udp port 5702)" -gt 0
  check "the wire shows neither port 5703 nor 5704" test "$(count wire udp port 5703 or udp port 5704)" = 0
  check "the wire shows no fragments" test "$(count wire 'ip[6:2] & 0x3fff != 0')" = 0
  check "the wire does not show the marker" not captured wire "$MARKER"
}

# Each way leads to c2. The packets of the last one would travel through the tunnel.
plain_packets_are_dropped() {
  local stranger outsider1 outsider2 host tunnel way ways
  stranger=$(netns_file "$SWITCH")
  for host in node1 node2; do
    through_node run --detach --name "outsider-$host" -e "constraint:node==$host" busybox httpd -f >/dev/null
  done
  outsider1=$(netns_of_container node1 outsider-node1)
  outsider2=$(netns_of_container node2 outsider-node2)
  host=$(address_of node2)
  tunnel=$((${host%%.*} | 240)).${host#*.}
  in_switch route add "$tunnel" via "$host"
  in_switch route add 224.0.0.1 dev bridge
  ways=("switch-to-host $stranger $host" "switch-to-tunnel-address $stranger $tunnel" "switch-to-multicast $stranger 224.0.0.1"
    "container-to-own-host $outsider2 $host" "container-to-own-tunnel-address $outsider2 $tunnel"
    "container-to-other-host $outsider1 $host" "container-to-other-tunnel-address $outsider1 $tunnel")
  capture container "$(netns_of_container node2 c2)" eth0
  for way in "${ways[@]}"; do
    send_vxlan guarded "$way"
  done
  # These packets follow the others, so the capture is then complete.
  check "the containers exchange the marker" both_fetch
  expect "control: the capture in the container shows the marker" captured container "$MARKER"
  for way in "${ways[@]}"; do
    check "plain VXLAN does not arrive: ${way%% *}" not captured container "guarded-${way%% *}"
  done
  for way in "${ways[@]}"; do
    expect "control: it arrives without the rules: ${way%% *}" arrives_without_rules "$way"
  done
  end_capture container
  expect "the nodes repair their rules" both_have_rules
}

removal_leaves_nothing() {
  through_node rm --force c1 c2 >/dev/null
  through_node network rm shop >/dev/null
  expect "node1 has no link and no chain left" is_clean node1
  expect "node2 has no link and no chain left" is_clean node2
}

check() {
  "${@:2}" || die "FAILED: $1"
  progress "ok: $1"
}

expect() {
  PAUSE=2 check "$1" await "$PATIENCE" "${@:2}"
}

cluster() {
  "$CLONE/script/cluster" "$@"
}

on() {
  nsenter --net="$(netns_file "$1")" "${@:2}"
}

through_node() {
  timeout "$PATIENCE" docker --host "unix://$(node_socket node1)" "$@"
}

# This way also works without the node, and sends nothing over the wire.
at_engine() {
  timeout "$PATIENCE" docker --host "unix://$(engine_socket "$1")" "${@:2}"
}

inside() {
  at_engine "node$1" exec "c$1" "${@:2}"
}

netns_of_container() {
  at_engine "$1" inspect --format '/proc/{{.State.Pid}}/ns/net' "$2"
}

address_of_container() {
  at_engine "$1" inspect --format '{{.NetworkSettings.Networks.shop.IPAddress}}' "$2"
}

fetches() {
  [[ $(inside "$1" timeout 30 wget -q -O - "http://$2/marker") == "$MARKER" ]]
}

both_fetch() {
  fetches 1 web2 && fetches 2 web1
}

doctor() {
  ask --max-time 60 --header "@$HEADER_FILE" "$(node_url node1)/cluster/doctor"
}

problems() {
  ask --max-time 60 --header "@$HEADER_FILE" "$(node_url node1)/cluster/problems"
}

problems_say() {
  # shellcheck disable=SC2053 # it is a pattern
  [[ $(problems) == *$1* ]]
}

has_no_broken_path() {
  local list
  list=$(problems) && [[ $list != *path-broken* ]]
}

doctor_says() {
  [[ $(doctor) == *"$1"* ]]
}

doctor_finds_no_closed_port() {
  local report
  report=$(doctor) && [[ $report == *'"dockerInstance":"node2"'* && $report != *firewall* ]]
}

key_of() {
  on "$1" wg show dmwg public-key
}

serves_names() {
  [[ -n $(on "$1" ss --no-header --udp --listening sport 5753) ]]
}

# capture NAME NAMESPACE LINK
capture() {
  nsenter --net="$2" tcpdump -n -U -B 65536 -i "$3" -w - >"$WORK/$1.pcap" 2>"$WORK/$1.log" &
  remember_process $! "$WORK/$1.pid"
  PAUSE=0.5 await "$PATIENCE" grep -q 'listening on' "$WORK/$1.log" || die_with_log "$WORK/$1.log" "tcpdump does not start."
}

end_capture() {
  local pid
  pid=$(pid_in "$WORK/$1.pid") || die_with_log "$WORK/$1.log" "tcpdump ended too early."
  kill "$pid"
  wait "$pid"
}

captured() {
  grep -qaF -- "$2" "$WORK/$1.pcap"
}

# Prints the number of captured packets that match a filter, or nothing if tcpdump fails.
count() {
  tcpdump --count -r - "${@:2}" <"$WORK/$1.pcap" 2>/dev/null | cut -d' ' -f1
}

# send NAMESPACE ADDRESS PORT sends its input as one datagram.
send() {
  cat >"$WORK/datagram"
  nsenter --net="$1" bash -c "cat '$WORK/datagram' >/dev/udp/$2/$3"
}

# The packet has the number of the network, and contains a broadcast frame with the text $1 and the name of the way $2.
send_vxlan() {
  local name netns address
  read -r name netns address <<<"$2"
  { busybox xxd -r -p <<<"08000000 ${NETWORK:0:6}00 ffffffffffff 020000000001 88b5" && printf '%-64s' "$1-$name"; } | send "$netns" "$address" 5704
}

# The nodes repair their rules at any time, so each attempt removes them again.
arrives_without_rules() {
  captured container "open-${1%% *}" && return
  on node1 iptables-nft -t mangle -F DOCKERMOD-PREROUTING
  on node2 iptables-nft -t mangle -F DOCKERMOD-PREROUTING
  send_vxlan open "$1"
  return 1
}

has_dropped_leaving() {
  [[ $(on "$1" iptables-nft -t mangle -v -S DOCKERMOD-POSTROUTING) == *' -c '[1-9]* ]]
}

both_have_rules() {
  [[ $(on node1 iptables-nft -t mangle -S DOCKERMOD-PREROUTING) == *DROP* && $(on node2 iptables-nft -t mangle -S DOCKERMOD-PREROUTING) == *DROP* ]]
}

is_clean() {
  local state
  state=$(on "$1" sh -c 'ip link show && iptables-nft-save') && [[ ! $state =~ dmv[0-9a-f]{12}|dmwg|DOCKERMOD ]]
}

main "$@"
