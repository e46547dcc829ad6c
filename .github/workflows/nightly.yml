name: Nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # .ci/run installs Debian's packages, so these run in a Debian container.
  release:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      # Otherwise process 1 is `tail`, which reaps no orphans, so a killed process would seem alive.
      options: --init
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run release
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failures-release
          path: test-results/failures
          if-no-files-found: ignore

  soak:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      # Otherwise process 1 is `tail`, which reaps no orphans, so a killed process would seem alive.
      options: --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run soak --minutes=30
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failures-soak
          path: test-results/failures
          if-no-files-found: ignore
