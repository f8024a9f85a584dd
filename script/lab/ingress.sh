# shellcheck shell=bash
# What domains need in a lab: a stand-in for Traefik's image, and Pebble, the test CA of Let's Encrypt. The nodes of a lab know no other
# ACME directory. For Pebble, each name leads to node1.

TRAEFIK=/var/cache/dockermod-lab/traefik/bin/traefik
TRAEFIK_IMAGE=traefik:v3.7

prepare_ingress() {
  local host archive
  need_traefik
  [[ -x $TRAEFIK ]] || die "Traefik comes from conda-forge: install micromamba, or put the program at $TRAEFIK."
  start_pebble
  archive=$(traefik_stand_in)
  for host in $(host_names); do
    ask --unix-socket "$(engine_socket "$host")" "http://engine/images/$TRAEFIK_IMAGE/json" >/dev/null 2>&1 ||
      docker -H "unix://$(engine_socket "$host")" load --input "$archive" >/dev/null || die "$host cannot load the image of Traefik."
    [[ $(kind_of "$host") != strict ]] || nsenter --net="$(netns_file "$host")" nft 'add rule inet firewall input tcp dport { 80, 443 } accept'
  done
  echo "The hosts have $TRAEFIK_IMAGE. The root certificate of the lab's CA is $STATE/acme-root.pem."
}

traefik_stand_in() {
  local work
  if [[ ! -e $STATE/traefik.tar ]]; then
    work=$(mktemp -d "$STATE/traefik.XXXXXX")
    make_root "$work/root"
    cp "$TRAEFIK" "$work/root/bin"
    # even conda-forge's static build needs the loader
    add_libraries "$work/root" "$TRAEFIK" /bin/sh
    add_image "$work" '{"Env":["PATH=/bin"],"Entrypoint":["traefik"],"ExposedPorts":{"80/tcp":{}}}' "$TRAEFIK_IMAGE"
    save_images "$work" "$STATE/traefik.tar"
  fi
  echo "$STATE/traefik.tar"
}

start_pebble() {
  local folder=$STATE/$SWITCH address=$SUBNET.1
  need_pebble
  pid_in "$folder/pebble.pid" >/dev/null && return
  mkdir -p "$folder"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj /CN=pebble -addext "subjectAltName=IP:$address" \
    -keyout "$folder/pebble.key" -out "$STATE/pebble.pem" 2>/dev/null
  cat >"$folder/pebble.json" <<END
{"pebble": {"listenAddress": "$address:14000", "managementListenAddress": "$address:15000", "httpPort": 80, "tlsPort": 443,
  "certificate": "$STATE/pebble.pem", "privateKey": "$folder/pebble.key"}}
END
  pid_in "$folder/pebble-dns.pid" >/dev/null || spawn "$SWITCH" "$folder" pebble-dns pebble-challtestsrv -dns01 "$address:8053" \
    -management "$address:8055" -defaultIPv4 "$(address_of node1)" -defaultIPv6 '' -http01 '' -https01 '' -tlsalpn01 ''
  PEBBLE_VA_NOSLEEP=1 spawn "$SWITCH" "$folder" pebble pebble -config pebble.json -dnsserver "$address:8053"
  await 60 ask --cacert "$STATE/pebble.pem" --output "$STATE/acme-root.pem" "https://$address:15000/roots/0" ||
    die_with_log "$folder/pebble.log" "Pebble does not answer."
}
