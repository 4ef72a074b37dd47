name: Daily

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      all: true

  machines:
    uses: ./.github/workflows/machines.yml

  package:
    uses: ./.github/workflows/package.yml

  check:
    strategy:
      fail-fast: false
      matrix:
        command: [bench plan, test -Plocalstack]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 24
      # Root installs the Debian packages that the tests need.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" AWS_EC2_METADATA_DISABLED=true ./apiarist ${{ matrix.command }}
