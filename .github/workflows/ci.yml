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
        part: [unit, release]
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages as root.
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: test-times-${{ strategy.job-index }}
          path: build/test-times/

  build:
    runs-on: ubuntu-latest
    container: node:26-bookworm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run build
      - uses: actions/upload-artifact@v7
        with:
          name: site
          # Without the stamp, or with a file missing from dist/, the browser tests would build the site again.
          path: |
            dist/
            build/dist.stamp
          include-hidden-files: true
          retention-days: 7

  browser:
    name: ${{ matrix.part }}
    needs: build
    strategy:
      fail-fast: false
      matrix:
        part: [browser 1/2, browser 2/2]
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/download-artifact@v8
        with:
          name: site
      - run: .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: test-times-browser-${{ strategy.job-index }}
          path: build/test-times/

  audit:
    runs-on: ubuntu-latest
    container: node:26-bookworm
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      # The site's libraries are bundled, so they are development dependencies too.
      - run: npm audit --include dev --audit-level high
