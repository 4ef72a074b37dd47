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

[ "$target" = aws ] || exit 0

subject=''
if [ -n "$repository" ]; then
  # GitHub names some repositories with their IDs.
  prefix=$(gh api "repos/$repository/actions/oidc/customization/sub" --jq .sub_claim_prefix) ||
    fail "Install GitHub's CLI, and log in as an administrator of $repository: gh auth login"
  subject=${prefix:-repo:$repository}:ref:refs/heads/$branch
fi

stack=$name-deploy
# about_stack FIELD: prints nothing if there is no such stack.
about_stack() { aws cloudformation describe-stacks --query "Stacks[?StackName=='$stack'].$1" --output text; }
status=$(about_stack StackStatus)
resources=''
if [ -n "$status" ] && [ "$status" != REVIEW_IN_PROGRESS ]; then
  parameters=$(about_stack 'Parameters[].ParameterKey')
  echo "$parameters" | grep -qw CreateProvider || fail "The stack $stack is not from deploy/aws.yml. Choose another name for it in deploy/setup.sh."
  if [ "$status" = ROLLBACK_COMPLETE ]; then
    echo "Deleting $stack, because its creation has failed."
    aws cloudformation delete-stack --stack-name "$stack"
    aws cloudformation wait stack-delete-complete --stack-name "$stack"
  else
    resources=$(aws cloudformation describe-stack-resources --stack-name "$stack" --query 'StackResources[].LogicalResourceId' --output text)
  fi
fi

# is_ours RESOURCE FOUND: whether the account lacks something, or the stack has created it.
is_ours() {
  if [ -z "$2" ] || echo "$resources" | grep -qw "$1"; then echo true; else echo false; fi
}
images=$(aws ecr describe-repositories --query "repositories[?repositoryName=='$name'].repositoryName" --output text)
provider=$(aws iam list-open-id-connect-providers --query "OpenIDConnectProviderList[?ends_with(Arn, '/token.actions.githubusercontent.com')]" --output text)
aws cloudformation deploy --stack-name "$stack" --template-file deploy/aws.yml --capabilities CAPABILITY_IAM --no-fail-on-empty-changeset \
  --parameter-overrides "Subject=$subject" "CreateRepository=$(is_ours Images "$images")" "CreateProvider=$(is_ours Provider "$provider")"

if [ -n "$repository" ]; then
  role=$(output "$stack" RoleArn)
  gh variable set APIARIST_ROLE --repo "$repository" --body "$role"
fi
