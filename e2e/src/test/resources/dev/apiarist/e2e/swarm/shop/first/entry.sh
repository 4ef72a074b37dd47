#!/bin/sh
# Has the commands that the stack of examples/shop gives its image.
case $1 in
  serve) exec python3 -m gunicorn --bind=":${PORT:-80}" --timeout=120 'django.core.wsgi:get_wsgi_application()' ;;
  work) exec python3 -m shop.orders ;;
  migrate) exec python3 -m django migrate ;;
  report) exec psql "$DATABASE_URL" --command 'select count(*) from shop_row' ;;
  *) exec "$@" ;;
esac
