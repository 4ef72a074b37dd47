#!/usr/bin/env bash
# run.sh [--all]: judges the calls that `./apiarist test` has recorded, and stacks with every feature. Then tests the judges.
# Pass --all after a run of every test. The IAM judge then also reports the permissions that no test has used.
set -euo pipefail
cd "$(dirname "$0")"
./install.sh
readonly PYTHON=target/python/bin/python
export PYTHONDONTWRITEBYTECODE=1

rm -rf target/decoded target/stacks target/small
for config in "$PWD"/../compat/0.7/{apiarist,existing-vpc}.yaml; do
  # The tests of infra-cdk let the CDK check the templates.
  CDK_VALIDATION=false ../apiarist synth --config "$config" --out "$PWD/target/stacks/$(basename "$config" .yaml)"
done
CDK_VALIDATION=false ../apiarist synth --config "$PWD/../examples/shop/apiarist.yaml" --out "$PWD/target/stacks/shop"
../apiarist init "$PWD/target/small" --sample --size small --mail ops@example.com >/dev/null
CDK_VALIDATION=false ../apiarist synth --config "$PWD/target/small/apiarist.yaml" --out "$PWD/target/stacks/small"

status=0
"$PYTHON" template.py target/stacks/*/*.template.json || status=1
"$PYTHON" wire.py ../target/calls target/decoded || status=1
node iam/main.js "$@" target/decoded target/stacks/*/*.template.json || status=1

"$PYTHON" -m unittest discover --start-directory test || status=1
# RolesProgramTest runs these tests with this machine's Python.
PYTHONPATH=../functions/src/main/resources/dev/apiarist/bootstrap \
  target/node-python/bin/python3.9 ../functions/src/test/python/test_roles.py || status=1
JUDGED="$*" node --test test/*.test.js || status=1
echo "the judges took $SECONDS s"
exit "$status"
