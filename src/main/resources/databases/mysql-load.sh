# shellcheck shell=sh
# Loads a dump into a new MySQL.
sql() { mysql -uroot --default-character-set=utf8mb4 --max-allowed-packet=1G -rNB "$@"; }
# The image's temporary server has no network, but passes most health checks.
tries=0
until [ "$(sql -e "SELECT @@skip_networking" 2>/dev/null)" = 0 ]; do
  [ $((tries += 1)) -lt 600 ] || { sql -e "DO 0"; echo "MySQL has not started in ten minutes: read its log" >&2; exit 1; }
  sleep 1
done
# The init scripts have run again, and can have created what was dropped before the backup.
drops=$(sql -e "SELECT concat('DROP DATABASE ', sys.quote_identifier(schema_name), ';') FROM information_schema.schemata
  WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')")
# These settings end with the restart after the load.
sql -e "SET foreign_key_checks = 0; $drops
  SET GLOBAL max_allowed_packet = 1073741824, GLOBAL log_bin_trust_function_creators = ON"
[ "$(sql -e "SELECT @@event_scheduler")" != ON ] || sql -e "SET GLOBAL event_scheduler = OFF"
sql --binary-mode
