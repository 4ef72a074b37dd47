#!/bin/bash
# Sends the journal to CloudWatch Logs.
: "${root?}" "${log_group:?}"
. ./lib.sh

# send_journal: sends new lines of the engine's and Apiarist's journal to CloudWatch Logs once a minute, and
# when the machine stops.
send_journal() {
  trap 'send_new_lines; exit' TERM
  while :; do
    send_new_lines
    sleep 60
  done
}

# send_new_lines: lines that cannot be sent are sent the next time.
send_new_lines() {
  local cursor=$root/var/lib/apiarist/journal-cursor
  mkdir -p "${cursor%/*}"
  cp -f "$cursor" "$cursor.new" 2>/dev/null || rm -f "$cursor.new"
  journalctl -q -o short-iso --no-hostname --cursor-file="$cursor.new" \
    -u docker -u apiarist -u 'apiarist-volumes@*' -u apiarist-events -u apiarist-backup -u apiarist-prune -u apiarist-usage \
    -u apiarist-roles |
    put_log "$log_group" && mv -f "$cursor.new" "$cursor" 2>/dev/null
}

send_journal
