#!/bin/sh
# Starts each container of the application. It turns secrets into variables: in stack.yml, their values would be readable.
set -e
password=$(cat /run/secrets/db_app)
export DATABASE_URL="postgresql://$DATABASE_LOGIN:$password@db:5432/blog?sslmode=disable"
for secret_file in /run/secrets/*; do
  case ${secret_file##*/} in [![:upper:]]* | *[![:upper:][:digit:]_]*) continue ;; esac # only names such as API_KEY
  secret_value=$(cat "$secret_file")
  export "${secret_file##*/}=$secret_value"
done
exec "$@"
