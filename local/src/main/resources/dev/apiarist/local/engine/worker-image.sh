#!/usr/bin/env bash
# Writes the file system of an image as a tar: a worker that takes the messages of an SQS queue, one at a time.
# Usage of the image: worker <URL of the queue> [<seconds for each message>], with a role or with AWS_ACCESS_KEY_ID and
# AWS_SECRET_ACCESS_KEY
set -euo pipefail

root="$(mktemp -d)"
mkdir -p "$root/bin"
cp /usr/bin/busybox "$root/bin/busybox"
for applet in sh sed sleep kill; do ln -s busybox "$root/bin/$applet"; done
for file in /usr/bin/curl $(ldd /usr/bin/curl | grep -oE '/[^ ]+'); do cp --dereference --parents "$file" "$root"; done
cat >"$root/bin/worker" <<'WORKER'
#!/bin/sh
queue=${1:?the first argument must be the URL of a queue}
role=${AWS_CONTAINER_CREDENTIALS_RELATIVE_URI:-}
[ -n "$role" ] || : "${AWS_ACCESS_KEY_ID:?}" "${AWS_SECRET_ACCESS_KEY:?}"
field() { echo "$answer" | sed -n 's/.*"'"$1"'": *"\([^"]*\)".*/\1/p'; }
credentials() {
  if [ -n "$role" ]; then
    answer=$(curl -sS -m 2 --noproxy '*' "http://169.254.170.2$role")
    field message >&2
    printf 'user = "%s:%s"\nheader = "x-amz-security-token: %s"\n' "$(field AccessKeyId)" "$(field SecretAccessKey)" "$(field Token)"
  else
    printf 'user = "%s:%s"\n' "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY"
  fi
}
sqs() {
  credentials |
    curl -sS -f -m 10 -K - --noproxy '*' --aws-sigv4 aws:amz:us-east-1:sqs -H 'Content-Type: application/x-amz-json-1.0' \
      -H "X-Amz-Target: AmazonSQS.$1" -d "{\"QueueUrl\":\"$queue\",$2}" "${queue%/*/*}/"
}
# Without a trap, process 1 ignores signals. An unfinished message returns to the queue.
trap 'exit 0' TERM INT
while :; do
  receipt=$(sqs ReceiveMessage '"WaitTimeSeconds":2' | sed -n 's/.*"ReceiptHandle": *"\([^"]*\)".*/\1/p')
  sleep "${2:-1}" &
  wait $!
  [ -z "$receipt" ] || { sqs DeleteMessage "\"ReceiptHandle\":\"$receipt\"" >/dev/null && echo "finished $receipt"; }
done
WORKER
chmod 0755 "$root/bin/worker"
tar -C "$root" --sort=name --mtime=@0 --numeric-owner -cf - .
