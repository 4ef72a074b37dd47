# Raise the versions of cfn-lint and botocore with each release, so that the judges know today's AWS.
channels:
  - conda-forge
dependencies:
  - python=3.11 # These versions of mypy and regex resolve together with no later one.
  - botocore=1.43.107
  - cfn-lint=1.47.1
  - regex=2026.9.29
  - jsonschema=4.26.0
  - pyyaml=6.0.3
  - mypy=2.3.0
  - ruff=0.16.9
  - actionlint=1.7.12
  - mdbook=0.5.2
