#!/bin/sh
# Starts each container of the application. Turn secrets into variables here: in stack.yml, their values would be readable.
set -e
password=$(cat /run/secrets/db_app)
export DATABASE_URL="postgres://$DATABASE_LOGIN:$password@db/blog"
exec "$@"
