#!/bin/bash
# Pulls images while a worker joins. A part of the node script.
: "${run?}" "${region?}" "${socket?}" "${timeout?}" "${warm?}" "${last?}"

pulls='' # the descriptor from which the output of pull_images is read

# report <problem>: logs a problem, and prints it for the caller of pull_images.
report() {
  log "$1"
  printf 'it %s. ' "$1" || :
}

# get_login: sets $registry to the account's registry in Amazon ECR, and $login to a login for it in the
# format of X-Registry-Auth. AWS_ENDPOINT_URL_ECR selects a different cloud, such as an emulator.
get_login() {
  local answer password
  call_aws "$(credentials)" ecr AmazonEC2ContainerRegistry_V20150921.GetAuthorizationToken \
    "${AWS_ENDPOINT_URL_ECR:-https://api.ecr.$region.amazonaws.com}/" '{}'
  registry=$(field proxyEndpoint "$answer") registry=${registry#https://}
  password=$(field authorizationToken "$answer" | base64 -d) password=${password#AWS:}
  login=$(printf '{"username":"AWS","password":"%s"}' "$password" | base64 -w0 | tr '+/' '-_')
  [[ -n $registry ]] || report "got no login to Amazon ECR: $(field __type "$answer")"
}

# pull_image <image>: reports a problem only with the account's registry. Images in other private registries need the login that
# their service stores.
pull_image() {
  local image=$1 reply problem
  [[ ${image##*/} == *[:@]* ]] || image+=:latest # without a tag, the engine pulls all tags
  log "pulling $image"
  reply=$({ [[ $image != "$registry"/* ]] || printf 'header = "X-Registry-Auth: %s"\n' "$login"; } |
    curl -sS -K - --noproxy '*' --unix-socket "$socket" -G -X POST --data-urlencode "fromImage=$image" \
      -w '\n%{http_code}' http://engine/images/create 2>&1 | tail -n 3) || :
  [[ $reply != *$'\n200' || $reply == *'"errorDetail"'* ]] || return 0
  problem="could not pull $image: $(printf '%s' "$reply" | printable)"
  if [[ $image == "$registry"/* ]]; then report "$problem"; else log "$problem"; fi
}

# pull_images <awaited>: pulls the images of $run/list, and prints the problems. A NUL character follows the awaited first ones.
pull_images() {
  local image registry='' login='' pulled=0
  trap '' PIPE # the caller stops reading when the node takes tasks
  if grep -q "\.dkr\.ecr\.$region\.amazonaws\.com/" "$run/list"; then get_login; fi
  while read -r image; do
    [[ $pulled != "$1" ]] || printf '\0' 2>/dev/null || :
    pull_image "$image"
    pulled=$((pulled + 1))
  done <"$run/list"
}

# start_pulls: pulls in the background the images that services may start here. If tasks are pending, enroll says how many of the
# first images they need.
start_pulls() {
  local run=$run/images
  mkdir -p "$run"
  [[ $(request_once images) == *200 ]] || return 0
  mv -f "$run/response" "$run/list"
  exec {pulls}< <(pull_images "$(header apiarist-awaited)" || :)
}

# wait_for_images: returns when the pending tasks have their images, or else when all images are pulled, but after a minute at the
# latest. The other pulls continue in the background. The controller has its own limit, PULLING, for a script that hangs.
wait_for_images() {
  [[ -n $pulls ]] || return 0
  local problems limit=$((timeout < 240 ? timeout / 4 + 1 : 60))
  [[ -z $warm ]] || limit=$((timeout / 2))
  last=$SECONDS # the time until now belongs to the join
  read -r -d '' -t "$limit" -u "$pulls" problems || :
  exec {pulls}<&-
  pulls=''
  warning+=$problems
  step_done images
}
