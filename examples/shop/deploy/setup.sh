#!/bin/sh
# Usage: sh deploy/setup.sh aws|local
# Creates what the application needs besides its cluster. It keeps what exists, so you can run it again.
set -eu
cd "$(dirname "$0")/.."
# shellcheck source-path=SCRIPTDIR/..
. ./deploy/settings.sh

apiarist router "--$target" "$name"

for parameter in "/$name/db-owner" "/$name/db-app"; do
  aws ssm get-parameter --name "$parameter" >/dev/null 2>&1 && continue
  od -An -N24 -tx1 /dev/urandom | tr -d ' \n' | aws ssm put-parameter --type SecureString --name "$parameter" --value file:///dev/stdin >/dev/null
  echo "Stored a password in $parameter."
done

# The timeout must exceed your longest job, or a second worker gets the same message.
aws sqs get-queue-url --queue-name "$name-jobs" >/dev/null 2>&1 ||
  aws sqs create-queue --queue-name "$name-jobs" --attributes VisibilityTimeout=1500 --output text

[ "$target" = aws ] || exit 0

subject=''
if [ -n "$repository" ]; then
  # GitHub names some repositories with their IDs.
  prefix=$(gh api "repos/$repository/actions/oidc/customization/sub" --jq .sub_claim_prefix) ||
    fail "Install GitHub's CLI, and log in as an administrator of $repository: gh auth login"
  subject=$prefix:ref:refs/heads/$branch
fi
set -- "Subject=$subject"
# The stack adds only what the account lacks.
if ! aws cloudformation describe-stacks --stack-name "$name-deploy" >/dev/null 2>&1; then
  if aws ecr describe-repositories --repository-names "$name" >/dev/null 2>&1; then set -- "$@" CreateRepository=false; fi
fi
if aws iam list-open-id-connect-providers --output text | grep -q '/token.actions.githubusercontent.com$'; then set -- "$@" CreateProvider=false; fi
aws cloudformation deploy --stack-name "$name-deploy" --template-file deploy/aws.yml --capabilities CAPABILITY_IAM \
  --no-fail-on-empty-changeset --parameter-overrides "$@"

if [ -n "$repository" ]; then
  role=$(output "$name-deploy" RoleArn)
  gh variable set APIARIST_ROLE --repo "$repository" --body "$role"
fi
