#!/bin/sh
# The entrypoint of the stand-in for the image mariadb: creates the database at the first start, as that image does.
set -eu
[ "$1" = mariadbd ] || exec "$@"
mkdir -p /run/mysqld
chown mysql /run/mysqld /var/lib/mysql
if [ ! -e /var/lib/mysql/mysql ]; then
  mariadb-install-db --user=mysql --datadir=/var/lib/mysql --force --skip-test-db --auth-root-authentication-method=normal
  echo "FLUSH PRIVILEGES;
ALTER USER root@localhost IDENTIFIED BY '${MARIADB_ROOT_PASSWORD:?The database needs a password}';
CREATE DATABASE IF NOT EXISTS ${MARIADB_DATABASE-mysql};" | mariadbd --user=mysql --datadir=/var/lib/mysql --bootstrap
fi
exec "$@" --user=mysql --datadir=/var/lib/mysql
