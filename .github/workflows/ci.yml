name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: [unit, browser 1/2, browser 2/2, release]
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages as root.
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with:
          name: test-times-${{ strategy.job-index }}
          path: build/test-times/

  audit:
    runs-on: ubuntu-latest
    container: node:26-bookworm
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      # The site's libraries are bundled, so they are development dependencies too.
      - run: npm audit --include dev --audit-level high
