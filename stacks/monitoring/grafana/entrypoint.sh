#!/bin/sh
# Runs Grafana with the stack's password, and gives the user "apiarist" the role GRAFANA_ROLE. Grafana's settings can only create
# "admin", who could save dashboards although Grafana has no volume.
# https://grafana.com/docs/grafana/latest/developers/http_api/admin/
set -eu
# datasources.yml reads this variable too.
GF_SECURITY_ADMIN_PASSWORD=$(cat /run/secrets/password)
export GF_SECURITY_ADMIN_PASSWORD

# api METHOD PATH [JSON]: calls Grafana as "admin". Arguments would show the password to other processes.
api() {
  curl --silent --show-error --fail --config - --request "$1" --header 'Content-Type: application/json' "http://127.0.0.1:3000/api/$2" <<END
user = "admin:$GF_SECURITY_ADMIN_PASSWORD"
${3:+data = $3}
END
}

# A volume may have the user already, with another password or role.
update_user() {
  until curl --silent --fail http://127.0.0.1:3000/api/health; do sleep 1; done
  password="\"password\":\"$GF_SECURITY_ADMIN_PASSWORD\""
  user=$(api GET 'users/lookup?loginOrEmail=apiarist' 2>/dev/null || api POST admin/users "{\"login\":\"apiarist\",$password}")
  id=$(printf %s "$user" | sed -n 's/.*"id": *\([0-9]*\).*/\1/p')
  api PUT "admin/users/$id/password" "{$password}"
  api PATCH "org/users/$id" "{\"role\":\"$GRAFANA_ROLE\"}"
}

# The variable only counts for a database without users.
if [ -e "$GF_PATHS_DATA/grafana.db" ]; then
  grafana cli --homepath "$GF_PATHS_HOME" --config "$GF_PATHS_CONFIG" admin reset-admin-password --password-from-stdin \
    </run/secrets/password || echo 'admin keeps its earlier password' >&2
fi
update_user >/dev/null &
exec /run.sh
