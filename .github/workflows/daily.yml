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

  # No test pulls the default images, and a publisher can withdraw a tag.
  images:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/check-images

  # Without root, the node image comes from node.Dockerfile. No other job builds that file.
  demo:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: ./apiarist demo
        env:
          AWS_EC2_METADATA_DISABLED: "true"

  # The other jobs run the quick tests as root, and without Surefire.
  maven:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: ./mvnw --batch-mode test

  check:
    strategy:
      fail-fast: false
      matrix:
        command: [bench plan, test -Plocalstack]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      # Root installs the Debian packages that the tests need.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" AWS_EC2_METADATA_DISABLED=true ./apiarist ${{ matrix.command }}
