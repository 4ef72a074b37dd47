#!/usr/bin/env bash
# For scripts whose background jobs each have a process group.

# stop_jobs SECONDS: asks every job to stop, and kills what remains after that time. A JVM's shutdown hook can wait for minutes.
stop_jobs() {
  local job groups=() deadline=$((SECONDS + $1))
  for job in $(jobs -p); do groups+=("-$job"); done
  kill -- "${groups[@]}" 2>/dev/null || return 0
  while kill -0 -- "${groups[@]}" 2>/dev/null && [[ "$SECONDS" -lt "$deadline" ]]; do sleep 0.2; done
  kill -KILL -- "${groups[@]}" 2>/dev/null || true
}
