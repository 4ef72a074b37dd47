name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Run every test, the demos and the trial
        type: boolean

permissions:
  contents: read

# A new push to a pull request replaces its earlier run.
concurrency:
  group: test-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

env:
  ALL: ${{ inputs.all && '--all' || '' }}
  # The jobs run in parallel, so a pull request can afford every share.
  SHARES: ${{ github.event_name == 'pull_request' && 'all' || '' }}

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - id: list
        shell: bash # with pipefail
        run: CI_SHARES="$SHARES" .ci/run ${ALL:+"$ALL"} --list | jq -Rnr '"steps=\([inputs] - ["judges"])"' >>"$GITHUB_OUTPUT"

  step:
    name: ${{ matrix.step }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.list.outputs.steps) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          # .ci/check-compat builds the last release from the history.
          fetch-depth: ${{ matrix.step == 'compat' && '0' || '1' }}
      - uses: ./.github/actions/tools
        with:
          micromamba: true
      # Root installs the Debian packages that the tests need.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run ${ALL:+"$ALL"} "$STEP"
        env:
          STEP: ${{ matrix.step }}
      - if: ${{ !cancelled() }}
        run: if [[ -d target ]]; then sudo chown -R "$USER" target; fi
      # The artifact's root is target, also if one of the folders is missing.
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: results-${{ matrix.step }}
          path: |
            target/calls
            target/reports
          if-no-files-found: ignore
          overwrite: true
          retention-days: 7

  judges:
    needs: [list, step]
    if: ${{ !cancelled() && needs.list.result == 'success' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
        with:
          micromamba: true
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: results-*
          merge-multiple: true
          path: target
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "CI_SHARES=$SHARES" .ci/run ${ALL:+"$ALL"} judges
