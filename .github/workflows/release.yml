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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: ubuntu-24.04
          path: dist
      - uses: aws-actions/configure-aws-credentials@789683517d297d8e6dae7a179e3ab5483a61a739 # v6.3.3
        with:
          role-to-assume: ${{ vars.TRIAL_ROLE }}
          aws-region: ${{ vars.TRIAL_REGION }}
          role-duration-seconds: 21600
          mask-aws-account-id: true
      # The runner's image has Docker, the AWS CLI and its Session Manager plugin.
      - id: trial
        run: .ci/release trial dist --yes
      - if: always()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: ubuntu-24.04
          path: dist
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: trial
          merge-multiple: true
      - uses: aws-actions/configure-aws-credentials@789683517d297d8e6dae7a179e3ab5483a61a739 # v6.3.3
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          pattern: ubuntu-*
          path: dist
      - run: .ci/release publish "$GITHUB_REF_NAME" dist/ubuntu-24.04 dist/ubuntu-24.04-arm
        env:
          TRIAL_DAY: ${{ needs.trial.outputs.day }}
          TRIAL_REGION: ${{ vars.TRIAL_REGION }}
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
