name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  tag:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - run: .ci/release tag "$GITHUB_REF_NAME"

  test:
    needs: tag
    uses: ./.github/workflows/test.yml
    with:
      all: true

  machines:
    needs: tag
    uses: ./.github/workflows/machines.yml

  package:
    needs: [test, machines]
    uses: ./.github/workflows/package.yml

  # Runs if the repository has the variables TRIAL_ROLE and TRIAL_REGION. The role must trust the repository's tags (OIDC),
  # have administrator permissions in a bootstrapped account, and allow sessions of six hours. A failure stops the release.
  trial:
    needs: package
    if: vars.TRIAL_ROLE != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 345
    permissions:
      contents: read
      id-token: write
    outputs:
      day: ${{ steps.trial.outputs.day }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: ubuntu-24.04
          path: dist
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.TRIAL_ROLE }}
          aws-region: ${{ vars.TRIAL_REGION }}
          role-duration-seconds: 21600
          mask-aws-account-id: true
      # The runner's image has Docker, the AWS CLI and its Session Manager plugin.
      - id: trial
        run: .ci/release trial dist --yes
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: trial
          path: trial-*.*

  # A cancelled job gets only five more minutes, which is too short for a removal.
  clean:
    needs: trial
    if: always() && contains(fromJSON('["failure", "cancelled"]'), needs.trial.result)
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: ubuntu-24.04
          path: dist
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: trial
          merge-multiple: true
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.TRIAL_ROLE }}
          aws-region: ${{ vars.TRIAL_REGION }}
          role-duration-seconds: 10800
          mask-aws-account-id: true
      - run: .ci/release clean dist

  publish:
    needs: [package, trial]
    if: ${{ !cancelled() && needs.package.result == 'success' && contains(fromJSON('["success", "skipped"]'), needs.trial.result) }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: ubuntu-*
          path: dist
      - run: .ci/release publish "$GITHUB_REF_NAME" dist/ubuntu-24.04 dist/ubuntu-24.04-arm
        env:
          TRIAL_DAY: ${{ needs.trial.outputs.day }}
          TRIAL_REGION: ${{ vars.TRIAL_REGION }}
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
