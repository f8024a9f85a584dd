# shellcheck shell=sh
# What "dockermod cluster install" asks a server, as root. Each fact is a line NAME=VALUE, and a name can repeat.

export LC_ALL=C.UTF-8 LANGUAGE='' PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin
# These could lead the commands to another host.
unset DOCKER_HOST DOCKER_CONTEXT DOCKERMOD_NODE
cd / || exit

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
  docker_facts
  [ -e /etc/dockermod/cluster.yaml ] || package_facts
} 2>/dev/null

# apt goes on if the command is interrupted, and a new server can run its own upgrade. All other facts depend on their end.
dpkg_facts() {
  apt-get -qq -o DPkg::Lock::Timeout=600 check >/dev/null
  if [ -n "$(ls /var/lib/dpkg/updates)" ] || dpkg-query --show --showformat '${db:Status-Status}\n' | grep -Eq 'half|unpacked'; then
    echo unfinished=yes
  fi
}

network_facts() {
  ip -o -4 address show up scope global | awk '$2 !~ /^(dmwg|dmv|virbr|lx[cd]br)/ { sub("/.*", "", $4); print "address=" $2, $4 }'
  awk '{ print "key=" $2 }' /etc/ssh/ssh_host_ed25519_key.pub
  ss -Hltnp | grep -v "pid=$(systemctl show --property MainPID --value dockermod)," |
    awk '{ sub(".*:", "", $4); split($6, program, "\""); print "port." $4 "=" (program[2] ? program[2] : "the kernel") }'
  if ufw status | grep -qx 'Status: active'; then
    echo firewall=ufw
  elif firewall-cmd --state >/dev/null; then
    echo firewall=firewalld
  fi
}

node_facts() {
  echo "version=$(version_of dockermod)"
  echo "nodes=$(node nodes --json | tr -d '\n')"
  [ ! -e /etc/dockermod/cluster.yaml ] || node ingress --quiet | sed 's/^/ingress=/'
  [ ! -e /etc/dockermod/secret ] || echo "identity=$(grep -m 1 . /etc/dockermod/secret | sha256sum | cut -c 1-16)"
  sed -n 's/^  cluster-address: "\(.*\)"/cluster=\1/p; s/^  address: /cluster-address=/p; s/^  port: /client-port=/p
    s/^    port: /node-port=/p' /etc/dockermod/cluster.yaml
}

docker_facts() {
  ! has dockerd || echo dockerd=yes
  echo "docker=$(timeout 60 docker --host unix:///var/run/docker.sock version --format '{{.Server.Version}}')"
  # The node does not see the plugins in root's home folder.
  echo "compose=$(docker --config /nonexistent compose version --short)"
}

package_facts() {
  # A new server has no lists, and its own first update may hold the lock.
  for pause in 5 15 0; do
    timeout 120 apt-get -qq update >/dev/null && break
    sleep "$pause"
  done
  # Where the kernel has AppArmor, Docker starts no container without its parser.
  for package in docker.io docker-cli docker-buildx docker-compose-plugin docker-compose-v2 docker-compose \
    ca-certificates iptables zstd sqlite3 restic $(grep -q Y /sys/module/apparmor/parameters/enabled && echo apparmor); do
    if [ -z "$(version_of "$package")" ] && ! touches_docker "$package"; then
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
