# shellcheck shell=sh
# Prints a dump of a running MySQL. Its image has no tool that copies the files of all storage engines.
sql() { mysql -uroot --default-character-set=utf8mb4 -rNBe "$1"; }
data=$(sql 'SELECT @@datadir') ||
  fail "root cannot sign in: set MYSQL_ROOT_PASSWORD or MYSQL_ROOT_PASSWORD_FILE to its present password, or the label dockermod.backup to stop"
[ "$data" = "$1/" ] || fail "the server has its data in $data: write mysql:$data in the label dockermod.backup"
[ -z "${MYSQL_RANDOM_ROOT_PASSWORD-}" ] || fail "a restored server would get another password: remove MYSQL_RANDOM_ROOT_PASSWORD"
if [ -n "${probe-}" ]; then
  if [ -z "$MYSQL_PWD${MYSQL_ALLOW_EMPTY_PASSWORD-}" ] || [ -n "${MYSQL_ONETIME_PASSWORD-}" ]; then
    fail "a restore could not sign in to a new server: set MYSQL_ROOT_PASSWORD, and remove MYSQL_ONETIME_PASSWORD"
  fi
  mysqldump --version >/dev/null
  exit
fi

# A transaction gives one moment only of InnoDB's tables.
lock=$(sql "SELECT if(count(*), '--lock-all-tables', '--single-transaction') FROM information_schema.tables
  WHERE engine != 'InnoDB' AND table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')")
mysqldump -uroot "$lock" --all-databases --routines --events --hex-blob --flush-privileges --set-gtid-purged=OFF --max-allowed-packet=1G \
  --skip-dump-date
[ ! -f "$1/mysqld-auto.cnf" ] || sql "SELECT concat('SET PERSIST_ONLY ', variable_name, ' = ',
  if(variable_value REGEXP '^-?[0-9]+([.][0-9]+)?$', variable_value, quote(variable_value)), ';') FROM performance_schema.persisted_variables"
