# shellcheck shell=sh
# What "dockermod cluster install" asks a server, as root. Each fact is a line NAME=VALUE, and a name can repeat.

has() {
  command -v "$1" >/dev/null
}

node() {
  dockermod --node unix:///run/dockermod/docker.sock "$@"
}

# Prints nothing for a package whose installation was interrupted.
version_of() {
  dpkg-query --show --showformat '${db:Status-Status} ${Version}\n' "$1" 2>/dev/null | sed -n 's/^installed //p' | head -n 1
}

# Whether apt would touch an installed Docker for these packages, which restarts it.
touches_docker() {
  has dockerd && apt-get --simulate --no-install-recommends install "$@" 2>/dev/null |
    grep -Eq '^(Inst|Remv|Conf) (docker\.io|docker-ce|containerd|containerd\.io|moby-engine) '
}

# quote NAME TEXT makes one fact of a program's last words.
quote() {
  printf '%s=%s\n' "$1" "$(printf '%s\n' "$2" | tail -n 4 | tr '\n' ' ')"
}

# facts LOGIN
facts() {
  echo "name=$(uname -n)"
  has apt-get && has ip && [ -d /run/systemd/system ] || return 0
  [ -e /etc/dockermod/cluster.yaml ] || dpkg_facts
  echo "architecture=$(dpkg --print-architecture)"
  echo "libc=$(version_of libc6)"
  echo "free=$(df --output=avail -m /usr /var/tmp | sed 1d | sort -n | head -n 1)"
  perl -e 'print "landlock=yes\n" if syscall(444, 0, 0, 1) > 0'
  if [ "$(id -u "$1")" = 0 ] || id -nG "$1" | tr ' ' '\n' | grep -qx docker; then
    echo socket=yes
  fi
  network_facts
  node_facts
  backup_facts
  docker_facts
  missing_tools | sed 's/^/lacks=/'
  restic version | awk '{ print "restic=" $2 }'
  [ -e /etc/dockermod/cluster.yaml ] || package_facts
} 2>/dev/null

# The facts for "dockermod cluster remove".
member_facts() {
  echo "name=$(uname -n)"
  network_facts
  node_facts
  ! systemctl --quiet is-enabled dockermod-nightly.timer || echo backup=yes
  [ ! -e /etc/dockermod/nightly.env ] || echo backup-settings=yes
  sed -n "s|^export RESTIC_REPOSITORY='\(/.*\)'$|backup-folder=\1|p" /etc/dockermod/nightly.env
  sed 's/#.*//' /etc/dockermod/cluster.yaml | grep -oE '[A-Za-z0-9.-]+:[0-9]+' | sed 's/\(.*\):.*/lists=\1/'
  sed -n 's/^\([0-9.]*\):.*/lists=\1/p' /var/cache/dockermod/members || true
} 2>/dev/null

tls_only() {
  sed -n 's/^    only: true$/yes/p' /etc/dockermod/cluster.yaml
}

# The backups in this server's repository. A storage that hangs must not block the command.
list_backups() {
  timeout --verbose 300 dockermod --node unix:///run/dockermod/docker.sock backups --format json
}

# apt goes on if the command is interrupted, and a new server can run its own upgrade. All other facts depend on their end.
dpkg_facts() {
  apt-get -qq -o DPkg::Lock::Timeout=600 check >/dev/null
  if [ -n "$(ls /var/lib/dpkg/updates)" ] || dpkg-query --show --showformat '${db:Status-Status}\n' | grep -Eq 'half|unpacked'; then
    echo unfinished=yes
  fi
}

network_facts() {
  ip -o -4 address show up scope global | awk '$2 !~ /^(dmwg|dmv|virbr|lx[cd]br)/ { sub("/.*", "", $4); print "address=" $2, $4 }'
  # A bridge with the default route is the server's own way out.
  ip -d -o link show | awk -v uplink="$(default_interface)" '{ name = $2; sub("[:@].*", "", name) }
    /\\ +(tun|wireguard|ovpn|ovpn-dco|gre|gretap|ipip|sit|vti|xfrm|vxlan|geneve) / || (/\\ +bridge / && name != uplink) { print "virtual=" name }'
  awk '{ print "key=" $2 }' /etc/ssh/ssh_host_ed25519_key.pub
  ss -Hltnp | grep -v "pid=$(systemctl show --property MainPID --value dockermod)," |
    awk '{ sub(".*:", "", $4); split($6, program, "\""); print "port." $4 "=" (program[2] ? program[2] : "the kernel") }'
  if ufw status | grep -qx 'Status: active'; then
    echo firewall=ufw
  elif firewall-cmd --state >/dev/null; then
    echo firewall=firewalld
    firewall-cmd --list-all-zones | sed -n 's/.* source address="\([0-9.]*\)" port port="5702-5703" .*/admits=\1/p; s/^ *interfaces:.* dmwg.*/opened=yes/p'
  fi
  own_ufw_rules | sed -n 's/.* from \([0-9.]*\) .* 5702:5703 .*/admits=\1/p; s/.* on br-+ .*/opened=yes/p'
}

default_interface() {
  ip -4 route show default | sed -n '1s/.* dev \([^ ]*\).*/\1/p'
}

own_ufw_rules() {
  ! has ufw || ufw show added | sed -n "s/^ufw \(.*\) comment 'DockerMod'$/\1/p"
}

node_facts() {
  echo "version=$(version_of dockermod)"
  echo "nodes=$(node nodes --json | tr -d '\n')"
  [ ! -e /etc/dockermod/cluster.yaml ] || node ingress --quiet | sed 's/^/ingress=/'
  [ ! -e /etc/dockermod/secret ] || echo "identity=$(grep -m 1 . /etc/dockermod/secret | sha256sum | cut -c 1-16)"
  sed -n 's/^  cluster-address: "\(.*\)"/cluster=\1/p; s/^  address: /cluster-address=/p; s/^  port: /client-port=/p
    s/^    port: /node-port=/p' /etc/dockermod/cluster.yaml
}

backup_facts() {
  [ -e /etc/dockermod/cluster.yaml ] || return 0
  # Neither curl nor the docker command need be there.
  perl -MIO::Socket::UNIX -e '
    alarm 60;
    my $node = IO::Socket::UNIX->new("/run/dockermod/docker.sock") or exit;
    print $node "GET /cluster/backups/nightly HTTP/1.0\r\nHost: localhost\r\n\r\n";
    local $/;
    print "backups=", $1 =~ tr/\r\n//dr, "\n" if <$node> =~ /^\S+ 200.*?\r\n\r\n(.*)/s'
  [ -z "$(node ps --all --quiet --filter label=com.docker.compose.project)" ] || echo projects=yes
  sed -n "s/^export RESTIC_REPOSITORY='\(.*\)'$/repository=\1/p" /etc/dockermod/nightly.env
}

docker_facts() {
  ! has dockerd || echo dockerd=yes
  case $(command -v dockerd || command -v /snap/bin/docker) in /snap/*) echo snap=yes ;; esac
  if has docker; then
    set -- timeout 60 docker --host unix:///var/run/docker.sock version --format '{{.Server.Version}}'
    if answer=$("$@"); then echo "docker=$answer"; else quote docker-error "$("$@" 2>&1)"; fi
  elif has dockerd; then
    ! systemctl --quiet is-active docker || dockerd --version | sed -n 's/^Docker version \([^,]*\).*/docker=\1/p'
  fi
  # The node looks only in these folders.
  for folder in /usr/local/lib /usr/local/libexec /usr/lib /usr/libexec; do
    answer=$("$folder/docker/cli-plugins/docker-compose" version --short) && echo "compose=$answer" && break
  done
  for folder in /usr/local/lib /usr/local/libexec /usr/lib /usr/libexec; do
    [ -x "$folder/docker/cli-plugins/docker-buildx" ] && echo buildx=yes && break
  done
}

# Prints the packages that the server needs beside Docker's daemon and compose.
missing_tools() {
  if has dockerd && ! has docker; then
    if [ -n "$(version_of docker-ce)" ]; then echo docker-ce-cli; else echo docker-cli; fi
  fi
  # Where the kernel has AppArmor, Docker starts no container without its parser.
  has dockerd || has apparmor_parser || ! grep -q Y /sys/module/apparmor/parameters/enabled || echo apparmor
  [ -n "$(version_of ca-certificates)" ] || echo ca-certificates
  for tool in iptables zstd sqlite3 restic; do
    has "$tool" || echo "$tool"
  done
}

package_facts() {
  # A new server has no lists, and its own first update may hold the lock.
  for pause in 5 15 0; do
    answer=$(timeout --verbose 120 apt-get -qq update 2>&1) && break
    sleep "$pause"
  done
  # For a mirror that does not answer, apt only warns.
  quote apt-error "$answer"
  for package in docker.io docker-cli docker-buildx docker-buildx-plugin docker-compose-plugin docker-compose-v2 docker-compose git openssh-client $(missing_tools); do
    [ -z "$(version_of "$package")" ] || continue
    if touches_docker "$package"; then
      echo "restarts-docker=$package"
    else
      apt-cache policy "$package" | sed -n "/^$package:/,/Candidate/s/^  Candidate: \([0-9]\)/offer.$package=\1/p"
    fi
  done
}

# identify ADDRESS:PORT... prints each address with the host key of the ssh server there. It does not log in.
identify() {
  for target; do
    ssh-keyscan -T 5 -t ed25519 -p "${target#*:}" "${target%:*}" 2>/dev/null | awk -v address="${target%:*}" '!/^#/ { print address, $3 }' &
  done
  wait
}

# listen ADDRESS:PORT/PROTOCOL... stands in for the node for up to two minutes, and prints its process id and the ports that it got.
listen() {
  perl -MIO::Socket::INET -e '
    my %sockets = map {
      my ($address, $protocol) = split "/";
      $_ => IO::Socket::INET->new(LocalAddr => $address, Proto => $protocol, $protocol eq "tcp" ? (Listen => 128, ReuseAddr => 1) : ())
    } @ARGV;
    my ($udp) = map { $sockets{$_} // () } grep /udp/, @ARGV;
    if (my $child = fork // die "fork: $!\n") { print "$child\n", map "$_\n", grep $sockets{$_}, @ARGV; exit }
    close STDOUT; close STDERR;
    alarm 120;
    $udp->send("!") while $udp && $udp->recv(my $packet, 1);
    sleep' "$@"
}

# blocked ADDRESS:PORT/PROTOCOL... prints those that do not answer.
blocked() {
  for target; do
    perl -MIO::Socket::INET -e '
      my ($address, $protocol) = split "/", shift;
      my $socket = IO::Socket::INET->new(PeerAddr => $address, Proto => $protocol, Timeout => 5) or exit 1;
      exit if $protocol eq "tcp";
      for (1 .. 5) {
        $socket->send("?");
        vec(my $ready = "", fileno $socket, 1) = 1;
        exit if select($ready, undef, undef, 1) && sysread $socket, my $packet, 1;
      }
      exit 1' "$target" || echo "$target" &
  done
  wait
}

# Its findings are no failure of the call.
findings() {
  node doctor --json || true
}
