# shellcheck shell=bash
# Stand-ins for the public images that the pages use, because the hosts of a lab reach no public registry. Each is busybox with the
# same program from Debian, and with the paths, variables and stop signal of the public image. The versions in the tags are not theirs.

STAND_INS=/var/cache/dockermod-lab/stand-ins

# stand_ins [NAME...] prints the path of an archive for docker load. Without names, it has the images of the pages.
stand_ins() (
  (($# > 0)) || set -- nginx postgres mariadb miniflux caddy
  for image; do
    declare -F "${image}_stand_in" >/dev/null || refuse "There is no stand-in '$image': script/lab/stand-ins.sh has them all."
  done
  archive=$STAND_INS/$(cat - "$CLONE"/script/lab/{images,stand-ins,*entrypoint*,*healthcheck}.sh <<<"$*" | cksum | cut -d' ' -f1).tar
  mkdir -p "$STAND_INS"
  # Another lab may be making it.
  exec 5>"$archive.lock"
  flock --wait 600 5
  if [[ ! -e $archive ]]; then
    # Other clones may use other versions.
    find "$STAND_INS" -mindepth 1 -maxdepth 1 -mtime +0 -exec rm -rf {} +
    work=$(mktemp -d "$STAND_INS/part.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    for image; do
      rm -rf "$work/root"
      make_root "$work/root"
      "${image}_stand_in" "$work" >&2
    done
    save_images "$work" "$archive"
  fi
  touch "$archive"
  echo "$archive"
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

# add_entrypoint ROOT NAME USER ID FOLDER... lets any user write to the folders, as the public images do.
add_entrypoint() {
  add_libraries "$1" /usr/bin/setpriv /bin/bash
  cp /usr/bin/setpriv "$1/bin/setpriv.real"
  cp /bin/bash "$CLONE/script/lab/entrypoint-basics.sh" "$1/bin"
  install "$CLONE/script/lab/$2-entrypoint.sh" "$1/bin/docker-entrypoint.sh"
  echo "$3:x:$4:$4::/$5:/bin/sh" >>"$1/etc/passwd"
  echo "$3:x:$4:" >>"$1/etc/group"
  (cd "$1" && mkdir docker-entrypoint-initdb.d && install -d -m 1777 "${@:5}")
}

# add_postgres_image WORK PROGRAMS VOLUME PGDATA TAG MAJOR
add_postgres_image() {
  add_image "$1" '{"Env":["PATH='"$2"':/bin","PG_MAJOR='"$6"'","PGDATA='"$4"'"],"Entrypoint":["docker-entrypoint.sh"],
    "Cmd":["postgres"],"ExposedPorts":{"5432/tcp":{}},"Volumes":{"'"$3"'":{}},"StopSignal":"SIGINT"}' "$5"
}

postgres_stand_in() {
  local root=$1/root
  need_postgres
  add_postgres "$root"
  # Only the compiler for queries needs these.
  rm -rf "$root"/usr/lib/postgresql/*/lib/{bitcode,llvmjit*}
  add_entrypoint "$root" postgres postgres 70 var/lib/postgresql{,/data} var/run/postgresql
  add_postgres_image "$1" "$(postgres_programs)" /var/lib/postgresql/data{,} postgres:17-alpine 17
}

# PostgreSQL 18 with PostGIS, from conda-forge.
postgis_stand_in() {
  local root=$1/root conda=/var/cache/dockermod-lab/postgis programs
  need_from_conda postgis postgres postgresql=18 postgis
  [[ -x $conda/bin/postgres ]] || die "The stand-in for PostGIS needs micromamba."
  programs=("$conda"/bin/{postgres,initdb,psql,pg_isready,pg_basebackup} "$conda"/lib/{plpgsql,dict_snowball,postgis-3}.so)
  add_libraries "$root" "${programs[@]}"
  cp -r --parents "${programs[@]}" "$conda"/share/{*.sql,*.sample,*.bki,*.txt,timezonesets,tsearch_data,zoneinfo,extension/{plpgsql,postgis[.-]}*} "$root"
  add_entrypoint "$root" postgres postgres 999 var/lib/postgresql
  printf '%s\n' 'CREATE EXTENSION postgis;' 'CREATE DATABASE template_postgis IS_TEMPLATE true;' '\c template_postgis' \
    'CREATE EXTENSION postgis;' >"$root/docker-entrypoint-initdb.d/10_postgis.sql"
  add_postgres_image "$1" "$conda/bin" /var/lib/postgresql{,/18/docker} postgis/postgis:18-3.6 18
}

# add_mysql_image WORK PROGRAMS SERVER TAG VARIABLE
add_mysql_image() {
  add_entrypoint "$1/root" mariadb mysql 999 var/lib/mysql run/mysqld
  printf '%s\n' '[mysqld]' datadir=/var/lib/mysql skip-name-resolve socket=/run/mysqld/mysqld.sock \
    '[client]' socket=/run/mysqld/mysqld.sock >"$1/root/etc/my.cnf"
  add_image "$1" '{"Env":["PATH='"$2"':/bin","'"$5"'"],"Entrypoint":["docker-entrypoint.sh"],"Cmd":["'"$3"'"],
    "ExposedPorts":{"3306/tcp":{}},"Volumes":{"/var/lib/mysql":{}}}' "$4"
}

mariadb_stand_in() {
  local root=$1/root programs=(/usr/sbin/mariadbd /usr/bin/{mariadb,mariadb-admin,mariadb-backup,mariadb-dump,my_print_defaults})
  need_mariadb
  add_libraries "$root" "${programs[@]}"
  cp -rH --parents "${programs[@]}" /usr/bin/mariadb-install-db /usr/share/m{ysql,ariadb}*/ "$root" 2>/dev/null || [[ -x $root/usr/sbin/mariadbd ]]
  install "$CLONE/script/lab/mariadb-healthcheck.sh" "$root/bin/healthcheck.sh"
  add_mysql_image "$1" /usr/sbin:/usr/bin mariadbd mariadb:11 MARIADB_VERSION=1:11.8.6+maria~ubu2404
}

# Debian has no MySQL, so it comes from conda-forge.
mysql_stand_in() {
  local root=$1/root conda=/var/cache/dockermod-lab/mysql programs
  need_from_conda mysql mysqld mysql-server mysql-client
  [[ -x $conda/bin/mysqld ]] || die "The stand-in for MySQL needs micromamba."
  programs=("$conda"/bin/{mysqld,mysql,mysqladmin,mysqldump})
  add_libraries "$root" "${programs[@]}"
  cp -rH --parents "${programs[@]}" "$conda/share/mysql" "$root"
  add_mysql_image "$1" "$conda/bin" mysqld mysql:9 MYSQL_MAJOR=innovation
}

# add_redis_image WORK PROGRAMS NAME TAG VARIABLE. The public images declare no volume.
add_redis_image() {
  add_entrypoint "$1/root" redis "$3" 999 data
  add_image "$1" '{"Env":["PATH='"$2"':/bin","'"$5"'"],"Entrypoint":["docker-entrypoint.sh"],"Cmd":["'"$3"'-server"],
    "ExposedPorts":{"6379/tcp":{}},"WorkingDir":"/data"}' "$4"
}

redis_stand_in() {
  local root=$1/root
  need_redis
  add_libraries "$root" /usr/bin/redis-{check-rdb,cli}
  install -D /usr/bin/redis-cli "$root/usr/bin/redis-cli"
  install /usr/bin/redis-check-rdb "$root/usr/bin/redis-server"
  add_redis_image "$1" /usr/bin redis redis:8 REDIS_VERSION=8.6.4
}

# Debian 12 has no Valkey, so it comes from conda-forge.
valkey_stand_in() {
  local root=$1/root conda=/var/cache/dockermod-lab/valkey
  need_from_conda valkey valkey-server valkey-server
  [[ -x $conda/bin/valkey-server ]] || die "The stand-in for Valkey needs micromamba."
  add_libraries "$root" "$conda"/bin/valkey-{server,cli}
  cp -H --parents "$conda"/bin/valkey-{server,cli} "$root"
  add_redis_image "$1" "$conda/bin" valkey valkey/valkey:9 VALKEY_VERSION=9.2.0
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

# Only Debian's unstable has lego 4.35. The image also has a DNS provider for lego's "exec", which writes to Pebble's name server.
lego_stand_in() {
  local root=$1/root
  mkdir "$1/lego"
  (cd "$1/lego" && unpack_packages sid lego) || die "apt-get could not get lego from Debian's unstable."
  install "$1/lego/root/usr/bin/lego" "$root/lego"
  [[ $("$root/lego" --version) == *' 4.'* ]] || die "Debian's unstable no longer has lego 4: take it from another release."
  add_libraries "$root" "$root/lego"
  cat >"$root/bin/lab-dns" <<'END'
#!/bin/sh
case $LAB_DNS_TOKEN in right-*) ;; *) echo "the lab's DNS refuses the token $LAB_DNS_TOKEN" && exit 1 ;; esac
[ "$1" = present ] && verb=set-txt || verb=clear-txt
exec wget -qO- --post-data "{\"host\": \"$2\", \"value\": \"$3\"}" "$LAB_DNS_API/$verb"
END
  chmod +x "$root/bin/lab-dns"
  add_image "$1" '{"Env":["PATH=/bin"],"Entrypoint":["/lego"],"ExposedPorts":{"80/tcp":{}}}' goacme/lego:v4.35.2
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
