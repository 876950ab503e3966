# One run of .ci/run, as root on Debian.
name: run

on:
  workflow_call:
    inputs:
      suite:
        description: The suite, which runs with new seeds. Without it the gate runs.
        type: string
        default: ""

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    container:
      image: node:26-bookworm
      # Tests mount small disks and make network namespaces. An init reaps their orphans.
      # The hosts with systemd keep their overlays in /tmp, which must not be an overlay itself.
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build the released commits.
          fetch-depth: 0
          persist-credentials: false
      - name: Give the checkout and the home to root
        run: chown -R root:root . "$HOME"
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache-dependency-path: "**/go.sum"
      - run: .ci/run ${SUITE:+--full "$SUITE"}
        env:
          SUITE: ${{ inputs.suite }}
