#!/usr/bin/env bash
# laptop.sh KEY JDK CLONE bash DRIVER FOLDER turns a shell of the lab into a laptop, and runs a page there. Its user is not root, has an
# empty home folder, and sees neither a node nor the clone. KEY opens ssh on host-b and host-c.
set -euo pipefail

key=$1 jdk=$2 clone=$3
shift 3
sed -i 's/host-b/production-a/; s/host-c/staging-a/' /etc/hosts
useradd --no-log-init --no-create-home --home-dir /run/dana dana
install -d -o dana /run/dana /run/jdk
install -m 600 -o dana "$key" /run/key
chown -R dana "$3"
printf '%s\n' 'IdentityFile /run/key' 'StrictHostKeyChecking accept-new' 'LogLevel ERROR' >/etc/ssh/ssh_config
mount --bind "$jdk" /run/jdk
mount -t tmpfs tmpfs /usr/local/lib
mkdir /usr/local/lib/docker
cp -P ~/.docker/cli-plugins /usr/local/lib/docker
mount -t tmpfs tmpfs "$clone"
rm -r /run/dockermod /run/docker.sock /etc/dockermod

for host in staging-a production-a; do
  timeout 60 sh -c "until ssh-keyscan $host >/dev/null 2>&1; do sleep 0.2; done"
done
cd /run/dana
setpriv --reuid dana --regid dana --clear-groups env -i HOME=/run/dana LANG=C.UTF-8 PATH=/run/jdk/bin:/usr/local/bin:/usr/bin:/bin "$@"
