# For a tag such as v1.2.3, runs every test, publishes the packages as a GitHub release and on npm, and updates the site. A Mac program
# is published only if it passes on a Mac. "Setting up publishing" in web/docs/testing.md lists the repository's settings.
# npm's trusted publishers name this file, so renaming it breaks publishing to npm.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

concurrency: release-${{ github.ref }}

env:
  # The Go lab's fingerprint is compared between systems, so each must have exactly this Go.
  GO_VERSION: 1.26.3
  PAXOSCOPE_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
  PAXOSCOPE_RELEASE_URL: ${{ github.ref_type == 'tag' && format('{0}/{1}/releases/download/{2}', github.server_url, github.repository, github.ref_name) || '' }}

jobs:
  test:
    uses: ./.github/workflows/test.yml

  build:
    runs-on: ubuntu-latest
    # The oldest supported system, so that the programs also run on newer ones.
    container: debian:12
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - if: github.ref_type != 'tag'
        run: echo "::notice::This run builds and checks the packages, but publishes nothing, because it is not on a tag."
      - if: vars.MAINTAINER_EMAIL == ''
        run: echo "::warning::The Debian packages get a placeholder for the maintainer's address, because the variable MAINTAINER_EMAIL is not set."
      - name: Check that the tag matches the version in package.json
        if: github.ref_type == 'tag'
        run: |
          version=$(sed -n 's/^  "version": "\(.*\)",$/\1/p' package.json)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the version in package.json is $version."
            exit 1
          fi
      - run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl qemu-user
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/setup-go@v6
        with:
          go-version: ${{ env.GO_VERSION }}
          cache: false
      # PAXOSCOPE_SITE_URL is not set, because the packaged site is served at other addresses.
      - name: Build the packages
        env:
          DEBEMAIL: ${{ vars.MAINTAINER_EMAIL }}
        run: web/package.sh linux-x64 linux-arm64 darwin-arm64 darwin-x64
      - name: Install the Debian packages and run a scenario
        run: |
          apt-get install --yes --no-install-recommends ./build/packages/*.deb
          cd /
          paxoscope run quorum-loss
          paxoscope-desktop --help
      - name: Install by the script, record the results that every system must give, and compare ARM Linux
        run: |
          PAXOSCOPE_RELEASE_URL=file://$PWD/build/packages sh build/packages/install.sh
          python3 tests/packages/program/results.py "$HOME/.local/bin/paxoscope" >build/packages/expected
          python3 tests/packages/program/results.py qemu-aarch64 build/linux-arm64/paxoscope | diff build/packages/expected -
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: build/packages
          if-no-files-found: error

  macos:
    needs: build
    # A failure withholds this system's program, but not the rest of the release.
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        include:
          - {system: darwin-arm64, runner: macos-15}
          - {system: darwin-x64, runner: macos-15-intel}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    env:
      SYSTEM: ${{ matrix.system }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: ${{ env.GO_VERSION }}
          cache: false
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: packages
      - name: Install by the script and by npm, and check both
        run: |
          # shellcheck disable=SC2016
          python3 tests/packages/with_server.py packages sh -ec '
            curl -fsSL "$PAXOSCOPE_RELEASE_URL/install.sh" | sh
            npm install --global --ignore-scripts --no-audit --prefix "$HOME/npm" --registry "$PAXOSCOPE_RELEASE_URL" paxoscope'
          for program in "$HOME/.local/bin/paxoscope" "$HOME/npm/lib/node_modules/paxoscope/node_modules/paxoscope-$SYSTEM/bin/paxoscope"; do
            [ "$SYSTEM" != darwin-arm64 ] || codesign --verify --strict "$program"
            if xattr "$program" | grep com.apple.quarantine; then exit 1; fi
          done
          tests/packages/program/check.sh "$HOME/.local/bin/paxoscope" "$PWD/packages/expected"
          tests/packages/program/check.sh "$HOME/npm/bin/paxoscope" "$PWD/packages/expected"
      - uses: actions/upload-artifact@v7
        with:
          name: checked-${{ matrix.system }}
          path: packages/*${{ matrix.system }}*
          if-no-files-found: error

  release:
    if: ${{ !cancelled() && github.ref_type == 'tag' && needs.test.result == 'success' && needs.build.result == 'success' }}
    needs: [test, build, macos]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: packages
      - run: rm packages/expected packages/*darwin*
      - uses: actions/download-artifact@v8
        with:
          pattern: checked-*
          merge-multiple: true
          path: packages
      - run: web/packaging/write-index.sh packages
      - uses: actions/upload-artifact@v7
        with:
          name: npm-packages
          path: |
            packages/paxoscope-[a-z]*.tgz
            packages/registry
          if-no-files-found: error
          overwrite: true
      - name: Upload the packages to a draft, and publish it
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: web/packaging/publish-release.sh "$GITHUB_REF_NAME" packages

  # A release that GITHUB_TOKEN publishes starts no workflow, but a dispatch does. The site's workflow runs on main, because the
  # environment github-pages does not accept a tag by default.
  site:
    if: ${{ !cancelled() && needs.release.result == 'success' }}
    needs: release
    runs-on: ubuntu-latest
    permissions:
      actions: write
      contents: read
    steps:
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh workflow run site.yml --ref main

  npm:
    if: ${{ !cancelled() && needs.release.result == 'success' }}
    needs: release
    runs-on: ubuntu-latest
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Trusted publishing needs Node 22.14 and npm 11.5.1 or later.
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          name: npm-packages
          path: packages
      - env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
          NPM_TRUSTED_PUBLISHING: ${{ vars.NPM_TRUSTED_PUBLISHING }}
        run: web/packaging/publish-npm.sh "$GITHUB_REF_NAME" packages
