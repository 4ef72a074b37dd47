#!/bin/sh
# A task is healthy if /up answers with a status below 500. That page must not need the database, or its outage would restart every task.
# Slim images lack curl, but Debian's have bash, and Alpine's have wget.
if command -v bash >/dev/null; then
  answer=$(bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$PORT" && printf "GET /up HTTP/1.0\r\nHost: localhost\r\n\r\n" >&3 && cat <&3')
else
  answer=$(wget -S -O /dev/null "http://127.0.0.1:$PORT/up" 2>&1)
fi
case ${answer#*HTTP/1.? } in
  [234]*) ;;
  *) echo "$answer" && exit 1 ;;
esac
