# shellcheck shell=bash
# New servers, as a provider hands them over: Debian 13 with ssh, and without Docker. They are Debian hosts (debian.sh) with other
# common files. They reach no mirror, so a folder with some of Debian's packages takes its place.

SERVER_PACKAGES=systemd,systemd-sysv,dbus,iproute2,procps,ca-certificates,openssh-server,sudo,ufw
SERVER_MIRROR=(docker.io docker-cli docker-compose docker-buildx apparmor git xz-utils zstd sqlite3 restic firewalld curl)
# For the laptop and the lab's CA, this name leads to host-a.
SERVER_DOMAIN=hello.example.com
LAPTOP=$STATE/laptop
LAPTOP_USER=4711

# fill_mirror ROOT downloads the packages, with all that they need on that system.
fill_mirror() (
  mirror=$1/srv/mirror
  mkdir -p "$mirror"/{partial,lists/partial}
  cd "$mirror" || exit 1
  echo "deb [signed-by=$DEBIAN_KEYRING] ${DEBIAN_MIRROR-http://deb.debian.org/debian} trixie main" >list
  options=(-o "Dir::State::Lists=$mirror/lists" -o "Dir::State::status=$1/var/lib/dpkg/status" -o "Dir::Etc::SourceList=$mirror/list"
    -o Dir::Etc::SourceParts=- -o "Dir::Cache=$mirror/lists" -o "Dir::Cache::archives=$mirror" -o APT::Sandbox::User=root)
  apt-get "${options[@]}" update &&
    apt-get "${options[@]}" install --yes --download-only --no-install-recommends "${SERVER_MIRROR[@]}" || exit 1
  for package in *.deb; do
    mv "$package" "${package%%_*}.deb"
    package=${package%%_*}.deb
    dpkg-deb --field "$package"
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$package" "$(stat -c %s "$package")" "$(sha256sum <"$package" | cut -d' ' -f1)"
  done >Packages
  rm -rf list lists partial lock "$1"/var/lib/apt/lists/*_*
  echo 'deb [trusted=yes] file:/srv/mirror ./' >"$1/etc/apt/sources.list"
)

server_base() {
  bootstrap trixie "$SERVER_PACKAGES" fill_mirror
}

# debian1 to debian5 are host-a to host-e.
server_name() {
  echo "host-$(tr 1-5 a-e <<<"${1#debian}")"
}

servers_up() {
  local base hosts
  need_debootstrap
  base=$(server_base) || exit 1
  prepare_ingress >/dev/null
  ask --data "{\"host\": \"$SERVER_DOMAIN\", \"addresses\": [\"$(address_of debian1)\"]}" "http://$SUBNET.1:8055/add-a"
  prepare_laptop
  mapfile -t hosts < <(seq -f 'debian%g' 1 "$1")
  at_once "server_on $base" "Not every server came up: see above." "${hosts[@]}"
  list_debian_hosts
}

server_on() {
  local host=$1 root user=root
  debian_init "$host" >/dev/null && return
  root=$(debian_root "$host")
  mount_debian "$host" "$2"
  server_name "$host" >"$root/etc/hostname"
  printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$(server_name "$host")" >"$root/etc/hosts"
  rm "$root"/etc/ssh/ssh_host_*
  ssh-keygen -q -t ed25519 -N '' -f "$root/etc/ssh/ssh_host_ed25519_key"
  echo "$(server_name "$host") $(<"$root/etc/ssh/ssh_host_ed25519_key.pub")" >>"$LAPTOP/home/.ssh/known_hosts"
  replace_internet "$root"
  # Java's caches would take a minute for each server and version.
  echo path-exclude=/usr/lib/dockermod/aot-cache >>"$root/etc/dpkg/dpkg.cfg.d/lab"
  boot_debian "$host" ssh.service
  if [[ $host == debian3 ]]; then
    user='admin'
    on_debian "$host" sh -ec 'useradd --create-home admin; echo "admin ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/admin
      ufw logging off; ufw allow 22/tcp; ufw --force enable' >/dev/null
  fi
  on_debian "$host" runuser --login "$user" --command 'mkdir -p .ssh && cat >.ssh/authorized_keys' <"$LAPTOP/home/.ssh/id_ed25519.pub"
}

# Once a server has Docker and DockerMod, it gets the stand-ins of public images, and the lab's CA.
replace_internet() {
  local units=$1/etc/systemd/system
  mkdir "$1/srv/images" "$units"/{docker,dockermod}.service.d
  cp "$IMAGES" "$(traefik_stand_in)" "$(stand_ins nginx postgres redis miniflux)" "$1/srv/images"
  install -m 644 "$STATE/pebble.pem" "$1/srv"
  # Nothing listens there, so a lookup fails at once.
  echo "nameserver $SUBNET.1" >"$1/etc/resolv.conf"
  cat >"$units/docker.service.d/lab.conf" <<'END'
[Service]
ExecStartPost=find /srv/images -type f -exec docker load --quiet --input {} \; -delete
END
  cat >"$units/dockermod.service.d/lab.conf" <<END
[Service]
Environment=DOCKERMOD_INGRESS_ACMEDIRECTORY=https://$SUBNET.1:14000/dir DOCKERMOD_INGRESS_ACMECAFILE=/srv/pebble.pem
Environment=DOCKERMOD_INGRESS_CHECKDNS=false DOCKERMOD_OVERLAY_ENCRYPTED=$(has_wireguard && echo true || echo false)
END
}

# The user's home folder has a key for ssh, and the parts of a clone after script/package.
prepare_laptop() {
  local home=$LAPTOP/home number
  [[ ! -e $LAPTOP/etc/hosts ]] || return 0
  compgen -G "$CLONE/target/dockermod_*.deb" >/dev/null || die "The servers need the package: run ./mvnw -DskipTests package."
  has ssh || install_packages openssh-client
  mkdir -p "$home"/{.ssh,.docker,dockermod} "$LAPTOP/etc"
  (cd "$CLONE" && cp -r --parents README.md docs script src/main/dist target/dockermod.jar target/dockermod_*.deb "$home/dockermod")
  cp -P "$DOCKER_FOLDER/cli-plugins" "$home/.docker"
  cp "$STATE/acme-root.pem" "$home/.lab-ca.pem"
  ssh-keygen -q -t ed25519 -N '' -f "$home/.ssh/id_ed25519"
  : >"$home/.ssh/known_hosts"
  chown -R "$LAPTOP_USER:$LAPTOP_USER" "$home"
  cat /etc/passwd - <<<"dana:x:$LAPTOP_USER:$LAPTOP_USER::/home/dana:/bin/bash" >"$LAPTOP/etc/passwd"
  {
    printf '127.0.0.1 localhost\n%s %s\n' "$(address_of debian1)" "$SERVER_DOMAIN"
    for number in 1 2 3 4 5; do
      echo "$(address_of "debian$number") $(server_name "debian$number")"
    done
  } >"$LAPTOP/etc/hosts"
}

# Runs a command as a user without root, who reaches only the lab's network, and no Docker of this machine.
on_laptop() {
  [[ -e $LAPTOP/etc/hosts ]] || die "There is no laptop: run script/cluster servers."
  # shellcheck disable=SC2016 # the inner shell expands them
  exec nsenter --net="$(netns_file "$SWITCH")" unshare --mount bash -ec '
    mount -t tmpfs -o mode=755 tmpfs /run
    mkdir -p /run/jdk /run/home/dana
    mount --bind "$1" /run/jdk
    mount --bind "$0/home" /run/home/dana
    mount --bind "$0/etc/passwd" /etc/passwd
    mount --bind "$0/etc/hosts" /etc/hosts
    mount --rbind /run/home /home
    exec setpriv --reuid "$2" --regid "$2" --clear-groups env -i -C /home/dana/dockermod HOME=/home/dana LANG=C.UTF-8 TERM="${TERM-dumb}" \
      JAVA_HOME=/run/jdk PATH=/run/jdk/bin:/usr/local/bin:/usr/bin:/bin CURL_CA_BUNDLE=/home/dana/.lab-ca.pem "${@:3}"
  ' "$LAPTOP" "$("$CLONE/script/jdk")" "$LAPTOP_USER" "${@:-bash}"
}
