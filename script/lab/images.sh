# shellcheck shell=bash
# The images of a lab without a registry: a static busybox is a whole image. The script makes the same bytes each time, so
# the id of the image is the same on every engine.

IMAGES=$STATE/images.tar

make_images() {
  local work
  [[ -e $IMAGES ]] && return
  work=$(mktemp -d "$STATE/images.XXXXXX")
  make_root "$work/root"
  add_image "$work" '{"Env":["PATH=/bin"],"Cmd":["sh"]}' busybox:latest ubuntu:latest alpine:latest
  save_images "$work" "$IMAGES"
}

# add_image WORK CONFIG TAG... makes an image of WORK/root.
add_image() {
  local work=$1 layer config tags
  mkdir -p "$work/archive"
  tar_of "$work/root" . >"$work/layer.tar"
  layer=$(sha256sum <"$work/layer.tar" | cut -d' ' -f1)
  mv "$work/layer.tar" "$work/archive/$layer.tar"
  image_config "$layer" "$2" >"$work/config.json"
  config=$(sha256sum <"$work/config.json" | cut -d' ' -f1)
  mv "$work/config.json" "$work/archive/$config.json"
  tags=$(printf '"%s",' "${@:3}")
  echo "{\"Config\":\"$config.json\",\"RepoTags\":[${tags%,}],\"Layers\":[\"$layer.tar\"]}" >>"$work/images"
}

# save_images WORK FILE writes the added images for docker load, and removes WORK.
save_images() {
  echo "[$(paste -sd, "$1/images")]" >"$1/archive/manifest.json"
  (cd "$1/archive" && tar_of . -- *) >"$2.part"
  mv "$2.part" "$2"
  rm -rf "$1"
}

make_root() {
  local applet
  mkdir -p "$1"/{bin,etc,tmp,root,var}
  chmod 1777 "$1/tmp"
  cp "$(command -v busybox)" "$1/bin/busybox"
  for applet in $(busybox --list); do
    [[ $applet == busybox ]] || ln -s busybox "$1/bin/$applet"
  done
  echo root:x:0:0:root:/root:/bin/sh >"$1/etc/passwd"
  echo root:x:0: >"$1/etc/group"
}

tar_of() {
  local folder=$1
  shift
  tar -C "$folder" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner --format=gnu -c "$@"
}

image_config() {
  local architecture
  architecture=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
  printf '{"architecture":"%s","os":"linux","created":"2026-01-01T00:00:00Z","config":%s,"rootfs":%s,"history":%s}' \
    "$architecture" "$2" \
    "{\"type\":\"layers\",\"diff_ids\":[\"sha256:$1\"]}" \
    '[{"created":"2026-01-01T00:00:00Z","created_by":"busybox"}]'
}

load_images() {
  local socket
  socket=$(engine_socket "$1")
  ask --unix-socket "$socket" http://engine/images/busybox/json >/dev/null 2>&1 && return
  ask --max-time 60 --unix-socket "$socket" --header 'Content-Type: application/x-tar' --data-binary "@$IMAGES" \
    http://engine/images/load >/dev/null || die_with_log "$(folder_of "$1")/dockerd.log" "$1 does not take the images."
}

# A Debian 12 almost as small as debian:12-slim, from the common files of the Debian hosts.
load_base_image() {
  local base except=(share cache lib/apt lib/dpkg lib/systemd 'bin/docker*' 'bin/containerd*' bin/ctr bin/restic sbin/dockerd sbin/runc sbin/dnet)
  need_debootstrap
  base=$(debian_base) || exit 1
  tar -C "$base" "${except[@]/#/--exclude=./usr/}" --exclude=./var/cache --exclude=./var/lib --exclude=./proc --exclude=./sys \
    --exclude=./dev --exclude=./lib/systemd -c . |
    docker -H "unix://$(engine_socket "$1")" import --change 'CMD ["bash"]' - dockermod-base >/dev/null ||
    die "$1 cannot load the base image."
}

# add_libraries ROOT PROGRAM... copies this machine's libraries that the programs need.
add_libraries() {
  ldd "${@:2}" | grep -o '/[^ ]* (' | tr -d ' (' | xargs realpath -s | sort -u | xargs cp -L --parents -t "$1"
}

postgres_programs() {
  dirname "$(compgen -G '/usr/lib/postgresql/*/bin/pgbench' | sort -V | tail -n 1)"
}

add_postgres() {
  local programs
  programs=$(postgres_programs)
  add_libraries "$1" "$programs"/{postgres,initdb,pg_ctl,pg_isready,pgbench,psql,pg_dump}
  mkdir -p "$1/usr/share/zoneinfo"
  cp -rL --parents /usr/{lib,share}/postgresql/"$(basename "$(dirname "$programs")")" "$1"
}

# The busybox of the lab with this machine's PostgreSQL.
load_postgres_image() (
  need_postgres
  programs=$(postgres_programs)
  root=$(mktemp -d "$STATE/postgres.XXXXXX")
  trap 'rm -rf "$root"' EXIT
  chmod 755 "$root"
  make_root "$root"
  echo postgres:x:999:999::/tmp:/bin/sh >>"$root/etc/passwd"
  # A new volume takes over the owner of this folder.
  install -d -o 999 -g 999 "$root/data" "$root/var/run/postgresql"
  add_postgres "$root"
  tar -C "$root" --numeric-owner -c . |
    docker -H "unix://$(engine_socket "$1")" import --change "ENV PATH=$programs:/bin PGDATA=/data/db" \
    --change 'USER postgres' --change 'STOPSIGNAL SIGINT' --change 'CMD ["postgres"]' - dockermod-postgres >/dev/null ||
    die "$1 cannot load the image of PostgreSQL."
)
