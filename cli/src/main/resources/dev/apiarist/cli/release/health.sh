#!/bin/sh
# Usage: health.sh PORT PATH HOST SCHEME [ADDRESS]
# Asks a page as the router would. A refusal such as 401 is healthy too, but 400 is about the host, and 404 about the page.
# Only the page for `health: any` is meant to be missing.
# With an address, it serves the check of a release, and TaskCheck reads its exit status:
# 0 for a page, 3 for a redirect (it prints the location), 10 to 109 for 400 to 499, 200 to 255 for 500 to 555, and 6 without an answer.
address=${5:-127.0.0.1}
url=http://$address:$1$2
export no_proxy="$address" http_proxy=
# Docker would end a check that hangs without a word. The -T of Debian 12's busybox wget crashes.
# BusyBox's timeout, which has no --version, would leave a zombie at each check.
limited() { if timeout --version >/dev/null 2>&1; then timeout 25 "$@"; else "$@"; fi; }
# Slim images lack curl, but Debian's have bash, and Alpine's have wget.
if command -v bash >/dev/null; then
  # shellcheck disable=SC2016 # for bash
  answer=$(limited bash -c 'exec 3<>"/dev/tcp/${5:-127.0.0.1}/$1" &&
    printf "GET %s HTTP/1.1\r\nHost: %s\r\nX-Forwarded-Proto: %s\r\nConnection: close\r\n\r\n" "$2" "$3" "$4" >&3 && cat <&3' bash "$@" 2>&1)
elif command -v curl >/dev/null; then
  answer=$(limited curl -gsS -m 25 -D - -o /dev/null -H "Host: $3" -H "X-Forwarded-Proto: $4" "$url" 2>&1)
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
status=${status%%[!0-9]*}
if [ -n "${5:-}" ]; then
  case $status in
    2??) exit 0 ;;
    3??)
      printf '%s\nLocation:\n' "$answer" | while read -r name value; do
        case $name in [Ll]ocation:) printf 'location=%s\n' "$value" && break ;; esac
      done
      exit 3
      ;;
    4??) exit $((status - 390)) ;;
    5??) exit $((status <= 555 ? status - 300 : 200)) ;;
    *) exit 6 ;;
  esac
fi
case $status in
  400) problem='400. Does the application allow this host?' ;;
  404)
    [ "$2" != /apiarist-health ] || exit 0
    problem='404. Set x-apiarist.health to a page that exists, or else to any'
    ;;
  [234]??) exit 0 ;;
  5??) problem=$status ;;
  *) problem="no answer. The application is still starting, or does not listen on 0.0.0.0:$1: ${answer##*: }" ;;
esac
message="apiarist: the health check of $url for $4://$3 got $problem"
echo "$message"
# Only the node shows the output of a health check, so it also goes to the container's log.
{ echo "$message" >>/proc/1/fd/2; } 2>/dev/null
exit 1
