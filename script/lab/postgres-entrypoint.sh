#!/bin/sh
# The entrypoint of the stand-ins for the image postgres. As in that image, the first start runs the init scripts on a temporary
# server, which answers only at its socket.
set -e
# shellcheck source=script/lab/entrypoint-basics.sh
. /bin/entrypoint-basics.sh
case $1 in -*) set -- postgres "$@" ;; postgres) ;; *) exec "$@" ;; esac
setting POSTGRES_PASSWORD
setting POSTGRES_USER postgres
setting POSTGRES_DB "$POSTGRES_USER"
setting POSTGRES_INITDB_ARGS
for folder in "$PGDATA" ${POSTGRES_INITDB_WALDIR:+"$POSTGRES_INITDB_WALDIR"}; do
  mkdir -p "$folder"
  chmod 700 "$folder" || true
  [ "$(id -u)" != 0 ] || find "$folder" ! -user postgres -exec chown postgres {} +
done
[ "$(id -u)" != 0 ] || become postgres "$@"
[ ! -s "$PGDATA/PG_VERSION" ] || exec "$@"

[ -n "$POSTGRES_PASSWORD" ] || [ "$POSTGRES_HOST_AUTH_METHOD" = trust ] || stop "The database needs POSTGRES_PASSWORD"
if [ "$PGDATA" = /var/lib/postgresql/18/docker ]; then
  ! grep ' /var/lib/postgresql/data ' /proc/mounts || stop "From version 18 on, the volume belongs at /var/lib/postgresql"
  [ -z "$(find /var/lib/postgresql -maxdepth 3 -name PG_VERSION)" ] || stop "The volume has the data of another version"
fi
# shellcheck disable=SC2086 # several options
echo "$POSTGRES_PASSWORD" | initdb --username "$POSTGRES_USER" --pwfile /dev/stdin --encoding UTF8 --no-sync \
  ${POSTGRES_INITDB_WALDIR:+--waldir "$POSTGRES_INITDB_WALDIR"} $POSTGRES_INITDB_ARGS
echo "host all all all ${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" >>"$PGDATA/pg_hba.conf"
printf '%s\n' "listen_addresses = '*'" 'jit = off' >>"$PGDATA/postgresql.conf"

"$@" -c listen_addresses= -p "${PGPORT:-5432}" &
(
  unset PGHOST PGHOSTADDR
  export PGPASSWORD="${PGPASSWORD:-$POSTGRES_PASSWORD}"
  await pg_isready
  set -- psql -Xw -v ON_ERROR_STOP=1 -U "$POSTGRES_USER" -d
  [ "$POSTGRES_DB" = postgres ] || "$@" postgres -c "CREATE DATABASE \"$POSTGRES_DB\""
  run_init_scripts "$@" "$POSTGRES_DB"
)
kill -INT $!
wait $!
exec "$@"
