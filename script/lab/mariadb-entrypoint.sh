#!/bin/sh
# The entrypoint of the stand-ins for the images mariadb and mysql. As in these images, the first start creates the accounts and runs
# the init scripts on a temporary server, which answers only at its socket.
set -e
# shellcheck source=script/lab/entrypoint-basics.sh
. /bin/entrypoint-basics.sh
client=mysql
! command -v mariadbd >/dev/null || client=mariadb
case $1 in -*) set -- "${client}d" "$@" ;; "${client}d") ;; *) exec "$@" ;; esac
for name in ROOT_PASSWORD RANDOM_ROOT_PASSWORD DATABASE USER PASSWORD; do
  setting "MYSQL_$name"
  [ $client = mysql ] || eval "setting MARIADB_$name \"\$MYSQL_$name\"; MYSQL_$name=\$MARIADB_$name"
done
data=$("$@" --verbose --help --log-bin-index=/tmp/index.$$ 2>/dev/null | sed -n 's/^datadir  *//p')
mkdir -p "$data"
if [ "$(id -u)" = 0 ]; then
  find "$data" ! -user mysql -exec chown -h mysql:mysql {} +
  become mysql "$@"
fi
[ ! -d "$data/mysql" ] || exec "$@"

sql() { $client -uroot -hlocalhost "$@"; }
random() { head -c 18 /dev/urandom | base64; }
identified() { printf "IDENTIFIED BY '%s'" "$(printf %s "$1" | sed "s/['\\]/&&/g")"; }

[ -z "$MYSQL_RANDOM_ROOT_PASSWORD" ] || { MYSQL_ROOT_PASSWORD=$(random) && echo "GENERATED ROOT PASSWORD: $MYSQL_ROOT_PASSWORD"; }
[ -n "$MYSQL_ROOT_PASSWORD$MYSQL_ALLOW_EMPTY_PASSWORD$MARIADB_ALLOW_EMPTY_ROOT_PASSWORD" ] || stop "The database needs a password for root"
if [ $client = mysql ]; then
  "$@" --initialize-insecure
else
  (shift && mariadb-install-db --datadir="$data" --force --skip-test-db --auth-root-authentication-method=normal "$@")
fi

"$@" --skip-networking &
(
  await sql -e 'DO 0'
  root=$(identified "$MYSQL_ROOT_PASSWORD")
  sql -e "DROP USER IF EXISTS root@'127.0.0.1', root@'::1', root@'$(hostname)'; ALTER USER root@localhost $root;
    CREATE USER root@'%' $root; GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION"
  export MYSQL_PWD="$MYSQL_ROOT_PASSWORD"
  if [ $client = mariadb ]; then
    password=$(random)
    for host in localhost 127.0.0.1 ::1; do sql -e "CREATE USER healthcheck@'$host' $(identified "$password")"; done
    (umask 077 && printf '%s\n' '[mariadb-client]' user=healthcheck "password=$password" >"$data/.my-healthcheck.cnf")
  fi
  [ -z "$MYSQL_DATABASE" ] || sql -e "CREATE DATABASE IF NOT EXISTS \`$MYSQL_DATABASE\`"
  if [ -n "$MYSQL_USER" ] && [ -n "$MYSQL_PASSWORD" ]; then
    sql -e "CREATE USER '$MYSQL_USER' $(identified "$MYSQL_PASSWORD")"
    [ -z "$MYSQL_DATABASE" ] || sql -e "GRANT ALL ON \`$MYSQL_DATABASE\`.* TO '$MYSQL_USER'"
  fi
  run_init_scripts sql ${MYSQL_DATABASE:+"$MYSQL_DATABASE"}
)
kill $!
wait $!
exec "$@"
