#!/bin/sh
# Starts each container of the application. Turn secrets into variables here: in stack.yml, their values would be readable.
set -e
password=$(cat /run/secrets/db_app)
export DATABASE_URL="postgres://$DATABASE_LOGIN:$password@db/shop"
# Only the local cloud has queues without HTTPS. There, the SDKs must not call AWS.
case $QUEUE_URL in
  http:*) export AWS_ENDPOINT_URL="${QUEUE_URL%/*/*}" AWS_EC2_METADATA_DISABLED=true ;;
esac
exec "$@"
