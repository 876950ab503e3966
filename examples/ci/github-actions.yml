# Checks every change of the config directory, shows on a pull request what it would change for which live processes,
# and on merge applies it to staging and then to two production sites. Copy it to .github/workflows/config.yml; its
# commands are those of any other pipeline, too.
#
# - keeper-sites.yaml says where the keepers are; the runners of `plan` and `apply` reach them. With one keeper cluster,
#   set KEEPER_ENDPOINTS, KEEPER_CACERT and KEEPER_TOKEN, and write `--source config` in place of `--site all`, with `--wait` for `apply`.
# - A pull request can change keeper-sites.yaml, so its job gets tokens that may only read. Those of `apply` need read,
#   publish, deploy and undo: keep them in the environment `production`, for the branch main alone.
# - `source` in keeper-sites.yaml is who publishes: the same name on every runner, and for each person who applies from a checkout.
#   A checkout that lacks a published change is refused.
# - A release that fails at one site goes back at all that have it, and the job fails. Push its revert or a correction:
#   either ends the holds, and nobody has to run a command. A job that was cancelled continues when it is run again.
# - An edit or a scale by hand keeps only its own role's changes waiting. The job prints the lines to commit.
# - The revert of a release that is still on its way takes it back at once. That needs a second runner, because the
#   release's job occupies one.

name: config

on:
  pull_request:
    paths: ["config/**", "types/**", "keeper-sites.yaml"]
  push:
    branches: [main]
    paths: ["config/**", "keeper-sites.yaml"]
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
        with: { node-version: 26 }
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
      STAGING_TOKEN: ${{ secrets.STAGING_READ_TOKEN }}
      BJ_TOKEN: ${{ secrets.BJ_READ_TOKEN }}
      SH_TOKEN: ${{ secrets.SH_READ_TOKEN }}
      GH_TOKEN: ${{ github.token }}
      PULL_REQUEST: ${{ github.event.number }}
    steps:
      - uses: actions/checkout@v4
      - run: npm ci
      - name: What it would change, for which live processes
        run: npx keeper plan config --site all --output markdown | tee plan.md "$GITHUB_STEP_SUMMARY"
      - name: The plan as a comment, also if it is refused
        if: always()
        run: gh pr comment "$PULL_REQUEST" --body-file plan.md

  apply:
    if: github.event_name == 'push'
    needs: check
    runs-on: [self-hosted]
    environment: production
    # One after the other, in the order of the merges.
    concurrency: { group: config, cancel-in-progress: false }
    env:
      STAGING_TOKEN: ${{ secrets.STAGING_TOKEN }}
      BJ_TOKEN: ${{ secrets.BJ_TOKEN }}
      SH_TOKEN: ${{ secrets.SH_TOKEN }}
      # By way of the environment: a commit message is text, never a command.
      REASON: ${{ github.event.head_commit.message }}
    steps:
      # The tip of the branch, so that an old job that is run again takes no later merge back.
      - uses: actions/checkout@v4
        with: { ref: main }
      - run: npm ci
      - name: Publish in waves; exit 4 when a change waits for a hold, 5 when the change fails, 6 when a site is silent or its verdict is inconclusive
        run: npx keeper apply config --site all --reason "$REASON"

  # In no queue: the revert of a release must not wait for that release's waves. Any other merge changes nothing here.
  revert:
    if: github.event_name == 'push'
    runs-on: [self-hosted]
    environment: production
    env:
      STAGING_TOKEN: ${{ secrets.STAGING_TOKEN }}
      BJ_TOKEN: ${{ secrets.BJ_TOKEN }}
      SH_TOKEN: ${{ secrets.SH_TOKEN }}
      REASON: ${{ github.event.head_commit.message }}
    steps:
      # With history, to show that it has the commit of a parked change.
      - uses: actions/checkout@v4
        with: { ref: main, fetch-depth: 100 }
      - run: npm ci
      - name: Take back a release that is on its way, if the files revert it
        run: npx keeper apply config --site all --only-revert --reason "$REASON"

  # Finds an undo or an edit that nobody has brought into git, and a site with an old secret.
  drift:
    if: github.event_name == 'schedule'
    runs-on: [self-hosted]
    env:
      STAGING_TOKEN: ${{ secrets.STAGING_READ_TOKEN }}
      BJ_TOKEN: ${{ secrets.BJ_READ_TOKEN }}
      SH_TOKEN: ${{ secrets.SH_READ_TOKEN }}
    steps:
      - uses: actions/checkout@v4
      - run: npm ci
      - run: npx keeper plan config --site all --check
