#!/usr/bin/env bash
# Writes the file system of an image as a tar: WordPress, Apache and PHP from Debian's packages. It has the folders and takes
# the variables of the official image (https://github.com/docker-library/wordpress). This runs where application-image.sh does.
set -euo pipefail

root="$(mktemp -d)"
for package in wordpress wordpress-theme-twentytwentyfive; do
  bash "${0%/*}/application-image.sh" "$package" | tar -C "$root" -x --keep-directory-symlink
done
echo 'www-data:x:33:33::/var/www:/bin/sh' >>"$root/etc/passwd"
echo 'www-data:x:33:' >>"$root/etc/group"

# Debian's copy links to other packages, and has Debian's own configuration.
code="$root/usr/src/wordpress"
find "$root/usr/share/wordpress" -xtype l -delete
mkdir -p "${code%/*}"
cp --recursive --dereference "$root/usr/share/wordpress" "$code"
rm -r "$root/usr/share/wordpress" "$root/var/lib/wordpress" "$code/wp-config.php"

cat >"$code/wp-config-docker.php" <<'END'
<?php
foreach (['DB_HOST', 'DB_NAME', 'DB_USER', 'DB_PASSWORD'] as $name) {
  define($name, getenv("WORDPRESS_$name"));
}
define('DB_CHARSET', 'utf8mb4');
define('DB_COLLATE', '');
// As in the official image, each container invents the keys that it is not given.
foreach (['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'] as $scheme) {
  foreach (["{$scheme}_KEY", "{$scheme}_SALT"] as $name) {
    define($name, getenv("WORDPRESS_$name") ?: sha1(gethostname() . $name));
  }
}
$table_prefix = 'wp_';
if (str_contains($_SERVER['HTTP_X_FORWARDED_PROTO'] ?? '', 'https')) {
  $_SERVER['HTTPS'] = 'on';
}
eval(getenv('WORDPRESS_CONFIG_EXTRA') ?: '');
defined('ABSPATH') || define('ABSPATH', __DIR__ . '/');
require_once ABSPATH . 'wp-settings.php';
END

mkdir -p "$code/wp-content/mu-plugins"
cat >"$code/wp-content/mu-plugins/offline.php" <<'END'
<?php
// WordPress asks its makers for updates and translations. A test sends nothing to other hosts.
add_filter('pre_http_request', fn() => new WP_Error('offline', 'This image sends no requests.'));
END
mkdir -p "$root/var/www/html/wp-content"
chown --recursive 33:33 "$code" "$root/var/www/html"

# The packages' scripts, which would enable these modules, have not run.
php="$(basename "$root"/usr/lib/apache2/modules/libphp*.so .so)"
settings="$root/etc/php/${php#libphp}/apache2"
mkdir -p "$settings"
{
  printf 'extension=%s\n' mysqlnd mysqli ctype fileinfo iconv tokenizer
  printf '%s\n' zend_extension=opcache display_errors=Off log_errors=On
} >"$settings/php.ini"
{
  for module in mpm_prefork authz_core dir mime headers; do
    echo "LoadModule ${module}_module /usr/lib/apache2/modules/mod_$module.so"
  done
  cat <<END
LoadModule php_module /usr/lib/apache2/modules/$php.so
ServerName localhost
Listen 80
User www-data
Group www-data
DefaultRuntimeDir /run
PidFile /run/apache2.pid
ErrorLog /proc/self/fd/2
TypesConfig /etc/mime.types
DocumentRoot /var/www/html
DirectoryIndex index.php
FallbackResource /index.php
AddHandler application/x-httpd-php .php
IncludeOptional conf-enabled/*.conf
END
} >"$root/etc/apache2/apache2.conf"
mkdir -p "$root/etc/apache2/conf-enabled"

install --mode=0755 /dev/stdin "$root/usr/bin/docker-entrypoint.sh" <<'END'
#!/bin/bash
set -euo pipefail
if [[ $1 == apache2* ]]; then
  [[ -e index.php ]] || cp --archive /usr/src/wordpress/. .
  [[ -s wp-config.php ]] || cp --archive wp-config-docker.php wp-config.php
fi
exec "$@"
END
install --mode=0755 /dev/stdin "$root/usr/bin/apache2-foreground" <<'END'
#!/bin/sh
exec apache2 -DFOREGROUND
END
tar -C "$root" --numeric-owner -cf - .
