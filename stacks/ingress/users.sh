#!/bin/sh
# Prints a list of HAProxy for each secret dfp_users_NAME, which has users as name:password,name:password. The label
# usersSecret=NAME uses it.
for secret in "$(dirname "$ROUTES_TOKEN_FILE")"/dfp_users_*; do
  [ -f "$secret" ] || continue
  echo "userlist ${secret##*/}"
  { cat "$secret" && echo; } | tr , '\n' | sed -n "s/'/'\\\\''/g
    s/^[[:space:]]*\([[:alnum:]_.@+-]\{1,\}\)[[:space:]]*:[[:space:]]*\(.*[^[:space:]]\)[[:space:]]*\$/  user \1 insecure-password '\2'/
    s/insecure-password '\(\$[1256][aby]*\$[^']*\)'\$/password '\1'/
    /^  user /p"
done
