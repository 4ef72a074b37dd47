# Releases each push. Anyone who can push to this branch is root on the swarm, so protect the branch.
name: Release
on:
  push: {branches: ["main"]}
permissions: {contents: read, id-token: write}
concurrency: apiarist   # one release at a time
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: {persist-credentials: false}   # `COPY .` would put them into the image
      - name: Install Apiarist
        shell: bash
        env:
          APIARIST_URL: ${{ vars.APIARIST_URL }}
          APIARIST_ROLE: ${{ vars.APIARIST_ROLE_PRODUCTION }}
        run: |
          : "${APIARIST_URL:?set this variable of the repository to the address of the archive for linux-x64}"
          : "${APIARIST_ROLE:?name the repository in stack.yml, and run apiarist github production}"
          mkdir "$RUNNER_TEMP/apiarist"
          curl -fsSL "$APIARIST_URL" | tar xz --directory "$RUNNER_TEMP/apiarist" --strip-components 1
          echo "$RUNNER_TEMP/apiarist" >>"$GITHUB_PATH"
      - uses: aws-actions/configure-aws-credentials@789683517d297d8e6dae7a179e3ab5483a61a739 # v6.3.3
        with:
          role-to-assume: ${{ vars.APIARIST_ROLE_PRODUCTION }}
          role-duration-seconds: 7200
          aws-region: eu-central-1
      - name: Build, push and deploy
        run: apiarist release production
