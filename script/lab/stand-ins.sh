# shellcheck shell=bash
# Stand-ins for the public images that the pages use, because the hosts of a lab reach no public registry. Each is busybox with the
# same program from Debian, and with the paths, variables and stop signal of the public image. The versions in the tags are not theirs.

STAND_INS=/var/cache/dockermod-lab/stand-ins-$(cat "$CLONE"/script/lab/{images,stand-ins,{postgres,mariadb}-entrypoint}.sh | cksum | cut -d' ' -f1).tar

# Prints the path of an archive for docker load.
stand_ins() (
  mkdir -p "${STAND_INS%/*}"
  # Another lab may be making it.
  exec 5>"${STAND_INS%/*}/stand-ins.lock"
  flock --wait 600 5
  if [[ ! -e $STAND_INS ]]; then
    rm -f "${STAND_INS%/*}"/stand-ins-*.tar
    work=$(mktemp -d "${STAND_INS%/*}/part.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    for image in nginx postgres mariadb miniflux caddy; do
      rm -rf "$work/root"
      make_root "$work/root"
      "${image}_stand_in" "$work" >&2
    done
    save_images "$work" "$STAND_INS"
  fi
  echo "$STAND_INS"
)

nginx_stand_in() {
  local root=$1/root config='"Env":["PATH=/usr/sbin:/bin"],"Cmd":["nginx","-g","daemon off;"],"ExposedPorts":{"80/tcp":{}},"StopSignal":"SIGQUIT"'
  need_nginx
  add_libraries "$root" /usr/sbin/nginx
  cp --parents /usr/sbin/nginx /etc/nginx/mime.types "$root"
  mkdir -p "$root"/{etc/nginx/conf.d,usr/share/nginx/html,var/lib/nginx,var/log/nginx,run}
  echo nginx:x:101:101::/:/bin/false >>"$root/etc/passwd"
  echo nginx:x:101: >>"$root/etc/group"
  echo '<h1>Welcome to nginx!</h1>' >"$root/usr/share/nginx/html/index.html"
  echo 'user nginx; error_log stderr notice; events {} http { include mime.types; access_log /dev/stdout; include conf.d/*.conf; }' \
    >"$root/etc/nginx/nginx.conf"
  echo 'server { listen 80; root /usr/share/nginx/html; }' >"$root/etc/nginx/conf.d/default.conf"
  add_image "$1" "{$config,\"Labels\":{\"version\":\"1.28\"}}" nginx:1.28-alpine
  add_image "$1" "{$config,\"Labels\":{\"version\":\"1.29\"}}" nginx:1.29-alpine nginx:latest
}

postgres_stand_in() {
  local root=$1/root
  need_postgres
  add_postgres "$root"
  # Only the compiler for queries needs these.
  rm -rf "$root"/usr/lib/postgresql/*/lib/{bitcode,llvmjit*}
  add_libraries "$root" /usr/bin/setpriv
  cp /usr/bin/setpriv "$root/bin/setpriv.real"
  install "$CLONE/script/lab/postgres-entrypoint.sh" "$root/bin/docker-entrypoint.sh"
  echo postgres:x:70:70::/var/lib/postgresql:/bin/sh >>"$root/etc/passwd"
  add_image "$1" '{"Env":["PATH='"$(postgres_programs)"':/bin","PGDATA=/var/lib/postgresql/data"],"Entrypoint":["docker-entrypoint.sh"],
    "Cmd":["postgres"],"ExposedPorts":{"5432/tcp":{}},"Volumes":{"/var/lib/postgresql/data":{}},"StopSignal":"SIGINT"}' postgres:17-alpine
}

mariadb_stand_in() {
  local root=$1/root programs=(/usr/sbin/mariadbd /usr/bin/{mariadb,mariadb-admin,mariadb-dump,my_print_defaults})
  need_mariadb
  add_libraries "$root" "${programs[@]}"
  cp -r --parents "${programs[@]}" /usr/bin/mariadb-install-db /usr/share/m{ysql,ariadb}*/ "$root" 2>/dev/null || [[ -x $root/usr/sbin/mariadbd ]]
  install "$CLONE/script/lab/mariadb-entrypoint.sh" "$root/bin/docker-entrypoint.sh"
  echo mysql:x:999:999::/var/lib/mysql:/bin/false >>"$root/etc/passwd"
  echo mysql:x:999: >>"$root/etc/group"
  add_image "$1" '{"Env":["PATH=/usr/sbin:/usr/bin:/bin"],"Entrypoint":["docker-entrypoint.sh"],"Cmd":["mariadbd"],
    "ExposedPorts":{"3306/tcp":{}},"Volumes":{"/var/lib/mysql":{}}}' mariadb:11
}

# Debian has it since release 13.
miniflux_stand_in() {
  local root=$1/root config='"Env":["PATH=/usr/bin:/bin","LISTEN_ADDR=0.0.0.0:8080"],"Cmd":["/usr/bin/miniflux"],"User":"65534","ExposedPorts":{"8080/tcp":{}}'
  mkdir "$1/packages"
  (cd "$1/packages" && unpack_packages trixie miniflux) || die "apt-get could not get miniflux from Debian 13."
  install -D "$1/packages/root/usr/bin/miniflux" "$root/usr/bin/miniflux"
  add_libraries "$root" "$root/usr/bin/miniflux"
  add_image "$1" "{$config,\"Labels\":{\"version\":\"2.2.6\"}}" miniflux/miniflux:2.2.6
  add_image "$1" "{$config,\"Labels\":{\"version\":\"2.2.7\"}}" miniflux/miniflux:2.2.7
}

caddy_stand_in() {
  local root=$1/root
  mkdir "$1/caddy"
  (cd "$1/caddy" && unpack_packages bookworm caddy) || die "apt-get could not get caddy from Debian 12."
  install -D "$1/caddy/root/usr/bin/caddy" "$root/usr/bin/caddy"
  add_libraries "$root" "$root/usr/bin/caddy"
  mkdir -p "$root"/{etc/caddy,data,config}
  echo ':80' >"$root/etc/caddy/Caddyfile"
  add_image "$1" '{"Env":["PATH=/usr/bin:/bin","XDG_DATA_HOME=/data","XDG_CONFIG_HOME=/config"],"ExposedPorts":{"80/tcp":{},"443/tcp":{}},
    "Cmd":["caddy","run","--config","/etc/caddy/Caddyfile","--adapter","caddyfile"]}' caddy:2-alpine
}
