# Checks every change of the config directory, shows on a pull request what it would change for which live processes,
# and applies it on merge. Copy it to .github/workflows/config.yml; its commands are those of any other pipeline, too.
#
# - KEEPER_ENDPOINTS (a variable of the repository) says where the keepers are; the runners of `plan` and `apply` reach
#   them. With TLS set KEEPER_CACERT, KEEPER_CERT and KEEPER_KEY as well.
# - `--source config` is who publishes: the same name on every runner, and for each person who applies from a checkout.
#   A checkout that lacks a published change is refused.
# - A release that its processes refuse goes back by itself, and the job fails. Push its revert or a correction: either
#   ends the hold, and nobody has to run a command.

name: config

on:
  pull_request:
    paths: ["config/**", "types/**"]
  push:
    branches: [main]
    paths: ["config/**"]
  schedule:
    - cron: "17 6 * * *"

permissions:
  contents: read

# With pipefail: a plan that is refused fails the job, though its output goes on to the summary.
defaults:
  run: { shell: bash }

jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 20 }
      - run: npm ci
      - name: The files compile, and the tests in config/_keeper/tests pass
        run: npx keeper check config
      - name: The types that the services are built with are current
        run: npx keeper types config --out types/keeper-configs.d.ts --check

  plan:
    if: github.event_name == 'pull_request'
    needs: check
    runs-on: [self-hosted]
    permissions: { contents: read, pull-requests: write }
    env:
      KEEPER_ENDPOINTS: ${{ vars.KEEPER_ENDPOINTS }}
      GH_TOKEN: ${{ github.token }}
      PULL_REQUEST: ${{ github.event.number }}
    steps:
      - uses: actions/checkout@v4
      - run: npm ci
      - name: What it would change, for which live processes
        run: npx keeper plan config --source config --release-corrected --output markdown | tee plan.md "$GITHUB_STEP_SUMMARY"
      - name: The plan as a comment, also if it is refused
        if: always()
        run: gh pr comment "$PULL_REQUEST" --body-file plan.md

  apply:
    if: github.event_name == 'push'
    needs: check
    runs-on: [self-hosted]
    # One after the other, in the order of the merges.
    concurrency: { group: config, cancel-in-progress: false }
    env:
      KEEPER_ENDPOINTS: ${{ vars.KEEPER_ENDPOINTS }}
      # By way of the environment: a commit message is text, never a command.
      REASON: ${{ github.event.head_commit.message }}
    steps:
      # The tip of the branch, so that an old job that is run again takes no later merge back.
      - uses: actions/checkout@v4
        with: { ref: main }
      - run: npm ci
      - name: Publish; exit 4 when a config is held, 5 when processes refuse the change, 6 when one is late
        run: npx keeper apply config --source config --release-corrected --wait --reason "$REASON"
      - name: The files are what is live
        run: npx keeper plan config --source config --check

  # Finds an undo or an edit that nobody has brought into git.
  drift:
    if: github.event_name == 'schedule'
    runs-on: [self-hosted]
    env:
      KEEPER_ENDPOINTS: ${{ vars.KEEPER_ENDPOINTS }}
    steps:
      - uses: actions/checkout@v4
      - run: npm ci
      - run: npx keeper plan config --source config --check
