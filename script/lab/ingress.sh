# shellcheck shell=bash
# What domains need in a lab: stand-ins for the images of Traefik and lego, and Pebble, the test CA of Let's Encrypt. The nodes of a lab
# know no other ACME directory. For Pebble, each name leads to node1.

TRAEFIK=/var/cache/dockermod-lab/traefik/bin/traefik
TRAEFIK_IMAGE=traefik:v3.7

# DOCKERMOD_LAB_LEGO=1 adds what the DNS challenge needs. DOCKERMOD_LAB_CERTIFICATE_SECONDS is the lifetime of Pebble's certificates, and
# a change of it gives Pebble a new root.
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
  [[ -z ${DOCKERMOD_LAB_LEGO-} ]] || prepare_dns_challenge
}

# Loads lego's stand-in, and writes the variables of the lab's DNS provider.
prepare_dns_challenge() {
  local host archive
  archive=$(stand_ins lego)
  for host in $(host_names); do
    docker -H "unix://$(engine_socket "$host")" load --input "$archive" >/dev/null || die "$host cannot load the image of lego."
  done
  printf '%s\n' EXEC_PATH=/bin/lab-dns EXEC_SEQUENCE_INTERVAL=1 "LAB_DNS_API=http://$SUBNET.1:8055" LAB_DNS_TOKEN=right-lab-token >"$STATE/dns.env"
  echo "Order with: dockermod certificates order NAME... --dns exec --env-file $STATE/dns.env --resolvers $SUBNET.1:8053 --propagation-wait 1"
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
  local folder=$STATE/$SWITCH address=$SUBNET.1 lifetime="\"certificateValidityPeriod\": ${DOCKERMOD_LAB_CERTIFICATE_SECONDS:-0},"
  need_pebble
  pid_in "$folder/pebble.pid" >/dev/null && grep -qF "$lifetime" "$folder/pebble.json" && return
  kill_process "$folder/pebble.pid"
  mkdir -p "$folder"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj /CN=pebble -addext "subjectAltName=IP:$address" \
    -keyout "$folder/pebble.key" -out "$STATE/pebble.pem" 2>/dev/null
  cat >"$folder/pebble.json" <<END
{"pebble": {"listenAddress": "$address:14000", "managementListenAddress": "$address:15000", "httpPort": 80, "tlsPort": 443,
  $lifetime "certificate": "$STATE/pebble.pem", "privateKey": "$folder/pebble.key"}}
END
  pid_in "$folder/pebble-dns.pid" >/dev/null || spawn "$SWITCH" "$folder" pebble-dns pebble-challtestsrv -dns01 "$address:8053" \
    -management "$address:8055" -defaultIPv4 "$(address_of node1)" -defaultIPv6 '' -http01 '' -https01 '' -tlsalpn01 ''
  PEBBLE_VA_NOSLEEP=1 spawn "$SWITCH" "$folder" pebble pebble -config pebble.json -dnsserver "$address:8053"
  await 60 ask --cacert "$STATE/pebble.pem" --output "$folder/root.pem" "https://$address:15000/roots/0" ||
    die_with_log "$folder/pebble.log" "Pebble does not answer."
  # The nodes keep the certificates of its former roots.
  cat "$folder/root.pem" >>"$STATE/acme-root.pem"
}
