# shellcheck shell=bash
# Bare Debian hosts, as an operator has them before the installation of DockerMod: Debian 12 with its own Docker, systemd as
# process 1, an address on the lab's network, and a name server. debootstrap makes the common files once for all labs. An
# overlay holds the changes of each host, and disappears with it.

# The hosts reach no mirror, so they have what the package recommends.
DEBIAN_PACKAGES=systemd,systemd-sysv,dbus,iproute2,iptables,zstd,sqlite3,restic,git,procps,ca-certificates,curl,adduser,openssh-client,openssh-server,docker.io,dnsmasq-base
DEBIAN_BOOT_SECONDS=60
DEBIAN_BASES=/var/cache/dockermod-lab
# Java's cache from an installed package. It fits on every host with the same package, and takes a minute to make.
PACKAGE_CACHE=$STATE/package-cache

debian_up() {
  local count=$1 base hosts
  need_debootstrap
  base=$(debian_base) || exit 1
  mapfile -t hosts < <(seq -f 'debian%g' 1 "$count")
  at_once "debian_on $base" "Not every Debian host came up: see above." "${hosts[@]}"
  list_debian_hosts
}

list_debian_hosts() {
  local host
  for host in $(debian_names); do
    say "$host $(address_of "$host") $(debian_root "$host")"
  done
}

debian_names() {
  compgen -G "$STATE/debian*" | grep -o 'debian[0-9]*$' | sort -u
}

debian_root() {
  echo "$(folder_of "$1")/root"
}

# The process id of the host's process 1 on this machine.
debian_init() {
  local pid
  pid=$(pid_in "$(folder_of "$1")/init.pid") && pgrep -P "$pid"
}

debian_base() {
  bootstrap bookworm "$DEBIAN_PACKAGES" true
}

# bootstrap RELEASE PACKAGES FUNCTION makes the common files unless they exist, lets the function add to them, and prints their directory.
bootstrap() {
  local base part
  base=$DEBIAN_BASES/$1-$(cksum <<<"$2" | cut -d' ' -f1)
  mkdir -p "$DEBIAN_BASES"
  (
    flock 7
    [[ ! -e $base ]] || exit 0
    progress "putting Debian $1 together in $base" >&2
    part=$(mktemp -d "$DEBIAN_BASES/part.XXXXXX")
    trap 'rm -rf --one-file-system "$part"' EXIT
    chmod 755 "$part"
    debootstrap --variant=minbase --include="$2" "$1" "$part" \
      "${DEBIAN_MIRROR-http://deb.debian.org/debian}" >"$base.log" 2>&1 </dev/null || exit 1
    "$3" "$part" >>"$base.log" 2>&1 </dev/null || exit 1
    rm -f "$part"/var/cache/apt/archives/*.deb "$part/etc/resolv.conf"
    : >"$part/etc/machine-id"
    mv "$part" "$base"
    trap - EXIT
  ) 7>"$DEBIAN_BASES/lock" || die_with_log "$base.log" "debootstrap could not make Debian $1."
  echo "$base"
}

debian_on() {
  local host=$1
  debian_init "$host" >/dev/null && return
  mount_debian "$host" "$2"
  [[ ! -e $PACKAGE_CACHE ]] || cp -a "$PACKAGE_CACHE" "$(debian_root "$host")/var/cache/dockermod"
  boot_debian "$host" docker.service
  on_debian "$host" docker load --quiet <"$IMAGES" >/dev/null || die "The engine of $host cannot load the images."
  progress "$host: Debian and its engine are up" >&2
}

mount_debian() {
  local host=$1 base=$2 folder
  folder=$(folder_of "$host")
  mkdir -p "$folder"/{root,upper,work,docker,containerd}
  plug_in "$host"
  nothing_mounted_below "$folder" || die "$host still has mounts: run script/cluster debian-off $host."
  mount -t overlay overlay -o "lowerdir=$base,upperdir=$folder/upper,workdir=$folder/work" "$folder/root"
  # Docker's overlays do not work on an overlay.
  mkdir -p "$folder"/root/var/lib/{docker,containerd}
  mount --bind "$folder/docker" "$folder/root/var/lib/docker"
  mount --bind "$folder/containerd" "$folder/root/var/lib/containerd"
  echo "$host" >"$folder/root/etc/hostname"
  debian_hosts >"$folder/root/etc/hosts"
  # The disk disappears with the host, so dpkg need not wait until each file is on it.
  echo force-unsafe-io >"$folder/root/etc/dpkg/dpkg.cfg.d/lab"
}

# boot_debian HOST UNIT waits until the unit is active.
boot_debian() {
  local host=$1 folder
  folder=$(folder_of "$host")
  spawn "$host" "$folder" init "$CLONE/script/lab/debian-boot.sh" "$folder/root" "$LAB-$host"
  await "$DEBIAN_BOOT_SECONDS" debian_is_up "$host" "$2" || die_with_log "$folder/init.log" "$host does not come up."
}

debian_hosts() {
  local number
  echo 127.0.0.1 localhost
  for number in 1 2 3 4 5; do
    echo "$(address_of "debian$number") debian$number"
  done
}

debian_is_up() {
  debian_init "$1" && (on_debian "$1" systemctl is-active --quiet "$2")
}

# Runs a command as root on the host, with the environment of a login there.
on_debian() {
  local host=$1 pid
  shift
  pid=$(debian_init "$host") || die "There is no $host: run script/cluster debian ${host#debian}."
  nsenter --target "$pid" --all -- env -i -C /root HOME=/root USER=root SHELL=/bin/bash LANG=C.UTF-8 TERM="${TERM-dumb}" \
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"
}

# A power failure, and the next boot.
debian_reboot() {
  local host=$1
  cut_link "$host"
  kill_all_of "$host"
  remove_cgroups_of "$host"
  unplug "$host"
  plug_in "$host"
  boot_debian "$host" docker.service
}

# Also deletes the disk.
debian_off() {
  local host=$1 folder
  folder=$(folder_of "$host")
  cut_link "$host" 2>/dev/null || true
  kill_all_of "$host"
  keep_package_cache "$folder/root/var/cache/dockermod"
  unmount_below "$folder"
  remove_cgroups_of "$host"
  unplug "$host"
  rm -rf --one-file-system "$folder"
}

keep_package_cache() {
  [[ -e $1/application.aot.stamp ]] || return 0
  rm -rf "$PACKAGE_CACHE"
  mkdir "$PACKAGE_CACHE"
  cp -a "$1"/application.aot{,.stamp} "$PACKAGE_CACHE"
}

debian_off_all() {
  local host
  for host in $(debian_names); do
    debian_off "$host"
  done
}
