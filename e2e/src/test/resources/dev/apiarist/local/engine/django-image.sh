#!/usr/bin/env bash
# Writes the file system of an image as a tar: Django, gunicorn, RQ, boto3, PostgreSQL and Redis from Debian's packages.
# This runs in a container of the node image that can reach Debian's mirror.
set -euo pipefail

library=/usr/lib/postgresql/17 modules=/usr/lib/python3/dist-packages
cd "$(mktemp -d)"
apt-get update >&2
apt-get install --yes --download-only --no-install-recommends -o Dir::Cache::archives="$PWD" \
  python3-boto3 python3-django python3-gunicorn python3-psycopg2 python3-rq redis-server >&2
# PostgreSQL's other dependencies are large, and it runs without them.
apt-get download postgresql-17 postgresql-client-17 libedit2 libicu76 libxml2 >&2
for package in *.deb; do dpkg-deb --fsys-tarfile "$package" | tar -C / -x --keep-directory-symlink \
  --exclude={bitcode,'llvmjit*',django/contrib,'*.po',./usr/share/{doc,man,locale}}; done
# The models of AWS's other services are large.
find $modules/botocore/data -mindepth 1 -maxdepth 1 -type d ! -name cloudwatch ! -name sqs -exec rm -r {} +
python3 -m compileall -q $modules >&2

root="$(mktemp -d)"
# pg_isready brings libpq, which psycopg2 needs too.
PATH=$library/bin:$PATH bash "${0%/*}/program-image.sh" python3 postgres initdb pg_isready psql redis-server bash cat curl sh sleep | tar -C "$root" -x
chmod 0755 "$root"
# boto3 cannot be imported without the certificates.
cp --archive --parents $modules $library/lib /usr/share/{postgresql,zoneinfo} /etc/ssl/certs/ca-certificates.crt "$root"
echo 'postgres:x:999:999::/:/bin/sh' >>"$root/etc/passwd"
install --directory --owner=999 --group=999 "$root/var/lib/postgresql/data" "$root/run/postgresql"
ln -s usr/bin "$root/bin"
ln -s /run "$root/var/run"
ln -s $library/bin/{postgres,initdb,pg_isready,psql} "$root/usr/bin"
tar -C "$root" --numeric-owner -cf - .
