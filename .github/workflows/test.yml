# Runs the tests, the linters and the sanitizers for each pull request and each push to main. release.yml calls it before it publishes.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      # The tests need orphans to be reaped, system calls that Docker's default filter forbids, and shared memory for Chromium.
      options: --init --security-opt seccomp=unconfined --shm-size=1g
    env:
      LANG: C.UTF-8  # The image sets no locale.
    timeout-minutes: 240
    steps:
      - name: Install Git, so that the checkout is a repository
        run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Debian 12's Go is too old for virtual time.
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
          cache: false
      - run: |
          git config --global --add safe.directory "$PWD"
          .ci/run
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs
          path: build/logs
