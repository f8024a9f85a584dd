#!/bin/sh
# Stands in for "healthcheck.sh --connect --innodb_initialized" of the image mariadb, which signs in with a file in the data directory.
[ "$(mariadb --defaults-extra-file=/var/lib/mysql/.my-healthcheck.cnf --protocol socket -NBe \
  "SELECT @@skip_networking FROM information_schema.engines WHERE engine = 'InnoDB' AND support != 'NO'")" = 0 ]
