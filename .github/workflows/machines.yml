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
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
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
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.test }}-logs
          path: |
            target/${{ matrix.test }}/**/*.log
            target/${{ matrix.test }}/table.md
          overwrite: true
