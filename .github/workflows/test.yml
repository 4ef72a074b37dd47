name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Add the comparisons, the demos and the trials
        type: boolean

permissions:
  contents: read

# A new push to a pull request replaces its earlier run.
concurrency:
  group: test-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

env:
  ALL: ${{ inputs.all && '--all' || '' }}

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: list
        shell: bash # with pipefail
        run: .ci/run ${ALL:+"$ALL"} --list | jq -Rnr '"steps=\([inputs] - ["judges"])"' >>"$GITHUB_OUTPUT"

  step:
    name: ${{ matrix.step }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.list.outputs.steps) }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.step == 'daily' && 180 || 90 }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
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
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
        with:
          micromamba: true
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: results-*
          merge-multiple: true
          path: target
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run ${ALL:+"$ALL"} judges
