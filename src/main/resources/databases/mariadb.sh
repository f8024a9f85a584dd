# shellcheck shell=sh
# Prints a tar archive of the data directory $1 of a running MariaDB. A copy opens only after it is prepared, which needs a folder.
sql() { mariadb -uroot -NBe "$1"; }
# Some images, such as linuxserver's, give the password only to the root of other hosts.
if ! sql 'DO 0' 2>/dev/null && (unset MYSQL_PWD && sql 'DO 0' 2>/dev/null); then unset MYSQL_PWD; fi
data=$(sql 'SELECT @@datadir') ||
  fail "root cannot sign in: set MARIADB_ROOT_PASSWORD or MARIADB_ROOT_PASSWORD_FILE to its present password, or the label dockermod.backup to stop"
[ "$data" = "$1/" ] || fail "the server has its data in $data: write mariadb:$data in the label dockermod.backup"
outside=$(sql "SELECT variable_value FROM information_schema.global_variables WHERE variable_value NOT IN ('', '.', './', @@datadir)
  AND concat(variable_value, '/') != @@datadir
  AND variable_name IN ('innodb_data_home_dir', 'innodb_log_group_home_dir', 'innodb_undo_directory', 'aria_log_dir_path')")
outside=$outside$(find "$1" -name '*.isl' 2>/dev/null) || true
[ -z "$outside" ] || fail "the server has files outside its data directory ($outside): use a dump (dockermod.backup.dump)"

copy=${TMPDIR:-/tmp}/dockermod-backup
for old in "$copy".*; do
  if [ "${old##*.}" = $$ ] || [ ! -e "/proc/${old##*.}" ]; then rm -rf "$old"; fi
done
copy=$copy.$$
trap 'rm -rf "$copy"' EXIT
mkdir -m 700 "$copy" || fail "set TMPDIR to a folder with room for a copy of the database"
# A full disk would stop the server.
size=$(du -sk "$1" 2>/dev/null | cut -f 1) || true
[ $(($(stat -f -c '%a * %S' "$copy") / 1024)) -gt $((size + size / 10)) ] ||
  fail "${copy%/*} has no room for a copy of $((size / 1024)) MiB: free some space, or set TMPDIR to another folder"
[ -z "${probe-}" ] || { command -v mariadb-backup >/dev/null || fail "the image has no mariadb-backup"; exit; }

mariadb-backup --backup --user=root --datadir="$1" --target-dir="$copy" >&2
# The tool shares the server's memory limit, and would fill a buffer of 100 MiB. A small one only makes it slower.
buffer=100M
[ "${memory_limit:-0}" = 0 ] || buffer=$(sql 'SELECT greatest(@@innodb_page_size, 16384) * 768')
mariadb-backup --prepare --use-memory="$buffer" --target-dir="$copy" >&2
cd "$copy" || exit
find . -maxdepth 1 -type f \( -name 'xtrabackup_*' -o -name 'mariadb_backup_*' -o -name backup-my.cnf \) -exec rm {} +
# The tool skips these, such as the password of the image's health check.
for file in "$1"/.[!.]* "$1"/*_upgrade_info "$1"/*.cnf "$1"/*.pem "$1"/*.crt "$1"/*.key "$1"/*.enc; do
  [ ! -f "$file" ] || cp -p "$file" .
done
[ "$(id -u)" != 0 ] || chown -R "$(stat -c %u:%g "$1/mysql")" .
# With the time of the copy, restic would store unchanged tables again.
find . -exec touch -c -r "$1/mysql" {} +
tar -cf - .
