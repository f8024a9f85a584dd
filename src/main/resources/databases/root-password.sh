# shellcheck shell=sh
# Finds root's password as the images of MariaDB and MySQL do, because an exec does not see the variables of the entrypoint.
[ -z "${MYSQL_ROOT_PASSWORD_FILE-}" ] || MYSQL_ROOT_PASSWORD=$(cat "$MYSQL_ROOT_PASSWORD_FILE")
[ -z "${MARIADB_ROOT_PASSWORD_FILE-}" ] || MARIADB_ROOT_PASSWORD=$(cat "$MARIADB_ROOT_PASSWORD_FILE")
export MYSQL_PWD="${MARIADB_ROOT_PASSWORD:-${MYSQL_ROOT_PASSWORD-}}"
# A file of variables that the application shares can have it.
unset MYSQL_HOST MARIADB_HOST
