#!/bin/sh
# Usage: health.sh PORT PATH HOST SCHEME [ADDRESS]
# Asks a page as the router would. An application without that page is healthy too, but 400 means that it refuses the host.
# With an address, it serves the check of a release: it exits with 4 or 5 for such a status, and with 6 without an answer.
address=${5:-127.0.0.1}
url=http://$address:$1$2
export no_proxy="$address" http_proxy=
# Docker would end a check that hangs without a word. The -T of Debian 12's busybox wget crashes.
limited() { if command -v timeout >/dev/null; then timeout 25 "$@"; else "$@"; fi; }
# Slim images lack curl, but Debian's have bash, and Alpine's have wget.
if command -v bash >/dev/null; then
  # shellcheck disable=SC2016 # for bash
  answer=$(limited bash -c 'exec 3<>"/dev/tcp/${5:-127.0.0.1}/$1" &&
    printf "GET %s HTTP/1.1\r\nHost: %s\r\nX-Forwarded-Proto: %s\r\nConnection: close\r\n\r\n" "$2" "$3" "$4" >&3 && cat <&3' bash "$@" 2>&1)
elif command -v curl >/dev/null; then
  answer=$(limited curl -gsS -D - -o /dev/null -H "Host: $3" -H "X-Forwarded-Proto: $4" "$url" 2>&1)
else
  answer=$(limited wget -S -O /dev/null --header "Host: $3" --header "X-Forwarded-Proto: $4" "$url" 2>&1)
fi
# Early hints, with the status 103, come before the answer.
status=$answer
while :; do
  case $status in
    *HTTP/1.?\ *) status=${status#*HTTP/1.? } ;;
    *) status='' ;;
  esac
  case $status in 1*) ;; *) break ;; esac
done
if [ -n "${5:-}" ]; then
  case $status in [23]*) exit 0 ;; 4*) exit 4 ;; 5*) exit 5 ;; *) exit 6 ;; esac
fi
case $status in
  400*) problem='400. Does the application allow this host?' ;;
  [234]*) exit 0 ;;
  5*) problem=${status%%[!0-9]*} ;;
  *) problem="no answer. Does the application listen on 0.0.0.0:$1? ${answer##*: }" ;;
esac
message="apiarist: the health check of $url for $4://$3 got $problem"
echo "$message"
# Only the node shows the output of a health check, so it also goes to the container's log.
{ echo "$message" >>/proc/1/fd/2; } 2>/dev/null
exit 1
