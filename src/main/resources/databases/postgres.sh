# shellcheck shell=sh
# Prints a tar archive of the data directory $1 of a running PostgreSQL.
[ -f "$1/postmaster.pid" ] || fail "no PostgreSQL runs in $1: wait for its start, or name its data directory, as in postgres:/data"
link=$(find "$1" -maxdepth 2 -type l ! -name pg_wal 2>/dev/null) || true
[ -z "$link" ] || fail "pg_basebackup cannot print the link or tablespace $link: use a dump (dockermod.backup.dump)"

# The container's variables can lead to another server.
unset PGHOSTADDR PGSERVICE
PGPORT=$(sed -n 4p "$1/postmaster.pid")
PGHOST=$(sed -n 5p "$1/postmaster.pid")
[ -z "${POSTGRES_USER_FILE-}" ] || POSTGRES_USER=$(cat "$POSTGRES_USER_FILE")
# The local socket usually needs no password, so its file need not be readable.
[ ! -r "${POSTGRES_PASSWORD_FILE-}" ] || POSTGRES_PASSWORD=$(cat "$POSTGRES_PASSWORD_FILE")
export PGPORT PGHOST="${PGHOST:-localhost}" PGUSER="${POSTGRES_USER:-postgres}" PGPASSWORD="${POSTGRES_PASSWORD:-${PGPASSWORD-}}"

copy='pg_basebackup -w -D - -Ft -X fetch -c fast >&3'
# The copy needs a second connection beside that of the slot.
[ -z "${probe-}" ] || copy='pg_basebackup --version >/dev/null && psql -Xqw -o /dev/null -d replication=true -c IDENTIFY_SYSTEM'
# The slot keeps a busy server from recycling the log that the copy needs. It ends with psql.
exec 3>&1
status=$(psql -Xqw -v ON_ERROR_STOP=1 -o /dev/null -d replication=true \
  -c "CREATE_REPLICATION_SLOT dockermod_$$ TEMPORARY PHYSICAL RESERVE_WAL" \
  -c "\\! $copy; echo \$?")
exit "${status:-1}"
