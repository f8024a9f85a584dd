#!/bin/sh
# The entrypoint of the stand-ins for the images redis and valkey/valkey, whose servers are built without the protected mode.
set -e
# shellcheck source=script/lab/entrypoint-basics.sh
. /bin/entrypoint-basics.sh
name=redis
! command -v valkey-server >/dev/null || name=valkey
case $1 in -* | *.conf) set -- "$name-server" "$@" ;; "$name-server") ;; *) exec "$@" ;; esac
if [ "$(id -u)" = 0 ]; then
  find . ! -user "$name" -exec chown "$name" {} +
  become "$name" "$@"
fi
umask 0077
exec "$@" --protected-mode no
