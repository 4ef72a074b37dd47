#!/usr/bin/env bash
# Writes the file system of an image as a tar: MariaDB from Debian's packages. It takes the variables and the health check of
# the official image (https://github.com/MariaDB/mariadb-docker). This runs where application-image.sh does.
set -euo pipefail

root="$(mktemp -d)"
for package in mariadb-server-core mariadb-client-core sed; do
  bash "${0%/*}/application-image.sh" "$package" | tar -C "$root" -x --keep-directory-symlink
done
echo 'mysql:x:999:999::/:/bin/sh' >>"$root/etc/passwd"
echo 'mysql:x:999:' >>"$root/etc/group"
install --directory --owner=999 --group=999 "$root/var/lib/mysql" "$root/run/mysqld"

cat >"$root/etc/my.cnf" <<'END'
[client-server]
socket = /run/mysqld/mysqld.sock
[mysqld]
user = mysql
datadir = /var/lib/mysql
skip-name-resolve
innodb-log-file-size = 8M
innodb-use-native-aio = 0
END

install --mode=0755 /dev/stdin "$root/usr/bin/docker-entrypoint.sh" <<'END'
#!/bin/bash
set -euo pipefail
if [[ $1 == mariadbd && ! -d /var/lib/mysql/mysql ]]; then
  owner_password="$(<"$MARIADB_ROOT_PASSWORD_FILE")"
  password="$(<"$MARIADB_PASSWORD_FILE")"
  chown mysql: /var/lib/mysql
  mariadb-install-db --rpm --cross-bootstrap --skip-test-db --auth-root-authentication-method=normal
  mariadbd --skip-networking &
  until mariadb --execute='SELECT 1' >/dev/null 2>&1; do kill -0 $! && sleep 1 || exit; done
  mariadb <<SQL
DROP USER IF EXISTS root@'127.0.0.1', root@'::1';
CREATE USER healthcheck@'127.0.0.1';
CREATE DATABASE \`$MARIADB_DATABASE\`;
CREATE USER '$MARIADB_USER'@'%' IDENTIFIED BY '$password';
GRANT ALL ON \`$MARIADB_DATABASE\`.* TO '$MARIADB_USER'@'%';
SET PASSWORD FOR root@localhost = PASSWORD('$owner_password');
SQL
  kill $!
  wait
fi
exec "$@"
END

install --mode=0755 /dev/stdin "$root/usr/bin/healthcheck.sh" <<'END'
#!/bin/sh
[ "$*" = '--connect --innodb_initialized' ] &&
  exec mariadb --protocol=tcp --host=127.0.0.1 --user=healthcheck --skip-ssl --execute='SELECT 1'
END
tar -C "$root" --numeric-owner -cf - .
