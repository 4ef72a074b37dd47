name: Machines and week

on:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {test: machines, arguments: --machines}
          - {test: week, arguments: --week}
          - {test: update, arguments: --week UpdateIT}
          - {test: recovery, arguments: --week RecoveryIT}
          - {test: volume, arguments: --week VolumeRecoveryIT}
          - {test: init, arguments: --week InitIT}
          - {test: applications, arguments: --week RealApplicationsIT}
          - {test: traffic, arguments: --week TrafficIT}
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # for the last release
      - uses: ./.github/actions/tools
      # Root installs packages, builds the disks and connects the guests.
      # The guests use no KVM, because GitHub does not support nested virtual machines.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" ./apiarist test ${{ matrix.arguments }}
      - if: failure()
        run: sudo chown -R "$USER" target
      - if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: ${{ matrix.test }}-logs
          path: |
            target/${{ matrix.test }}/**/*.log
            target/${{ matrix.test }}/table.md
          overwrite: true
