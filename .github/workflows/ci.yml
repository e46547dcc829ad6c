name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  quick:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run lint:all
      - run: npm test

  # .ci/run installs Debian's packages, so it runs in a Debian container.
  tiers:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      # Otherwise process 1 is `tail`, which reaps no orphans, so a killed process would seem alive.
      options: --init
    # This limit is what keeps CI from growing. If a job reaches it, shrink or tag its slowest tests instead of raising it.
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        tier: [downloads, slow --shard=1/2, slow --shard=2/2, browser, real]
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run ${{ matrix.tier }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failures-${{ strategy.job-index }}
          path: test-results/failures
          if-no-files-found: ignore
