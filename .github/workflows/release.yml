# If the tests pass, publishes the site to GitHub Pages from main, and attaches the packages to a release for a tag such as v1.2.3.
# In the repository's settings, the source of Pages must be "GitHub Actions". The variable MAINTAINER_EMAIL is the address in the
# Debian packages. With the secret NPM_TOKEN, a release also goes to npm. A Mac program is published only if it passes on a Mac.
name: Release

on:
  push:
    branches: [main]
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

env:
  # The Go lab's fingerprint is compared between systems, so each must have exactly this Go.
  GO_VERSION: 1.26.3

jobs:
  test:
    uses: ./.github/workflows/test.yml

  # A tag's files have their own address. The site on main points to the latest release, if there is one.
  address:
    runs-on: ubuntu-latest
    outputs:
      url: ${{ steps.address.outputs.url }}
    steps:
      - id: address
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          releases=$GITHUB_SERVER_URL/$GH_REPO/releases
          if [ "$GITHUB_REF_TYPE" = tag ]; then
            echo "url=$releases/download/$GITHUB_REF_NAME" >>"$GITHUB_OUTPUT"
          elif gh release view --json assets --jq '.assets[].name' | grep -qx install.sh; then
            echo "url=$releases/latest/download" >>"$GITHUB_OUTPUT"
          fi

  build:
    needs: address
    runs-on: ubuntu-latest
    # The oldest supported system, so that the programs also run on newer ones.
    container: debian:12
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check that the tag matches the version in package.json
        if: github.ref_type == 'tag'
        run: |
          version=$(sed -n 's/^  "version": "\(.*\)",$/\1/p' package.json)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the version in package.json is $version."
            exit 1
          fi
      - run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl qemu-user
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/setup-go@v6
        with:
          go-version: ${{ env.GO_VERSION }}
          cache: false
      - name: Build the site and the packages
        env:
          DEBEMAIL: ${{ vars.MAINTAINER_EMAIL }}
          PAXOSCOPE_RELEASE_URL: ${{ needs.address.outputs.url }}
        run: |
          web/package.sh linux-x64 linux-arm64 darwin-arm64 darwin-x64
          cmake --install build/web --prefix build/site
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
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site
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

  pages:
    if: github.ref == 'refs/heads/main'
    needs: [test, build]
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    concurrency: pages
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  release:
    if: ${{ !cancelled() && github.ref_type == 'tag' && needs.test.result == 'success' && needs.build.result == 'success' }}
    needs: [address, test, build, macos]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      PAXOSCOPE_RELEASE_URL: ${{ needs.address.outputs.url }}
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
      - name: Attach the packages to the tag's release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          notes="Install or upgrade with \`curl -fsSL $PAXOSCOPE_RELEASE_URL/install.sh | sh\`. Do not download a Mac archive in a browser: macOS blocks it."
          for system in darwin-arm64 darwin-x64; do
            grep -q "$system" packages/SHA256SUMS && continue
            echo "::warning::The program for $system failed its checks, and is not published."
            notes="$notes There is no program for $system, because it failed its checks."
          done
          case $GITHUB_REF_NAME in *-*) prerelease=true ;; *) prerelease=false ;; esac
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --notes "$notes" --prerelease=$prerelease
          gh release upload "$GITHUB_REF_NAME" packages/install.sh packages/SHA256SUMS packages/paxoscope* --clobber
      - name: Publish to npm, with the programs before the package that lists them
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          [ -n "$NPM_TOKEN" ] || exit 0
          npm config set "$(npm config get registry | sed 's/^https://'):_authToken" "$NPM_TOKEN"
          case $GITHUB_REF_NAME in *-*) tag=next ;; *) tag=latest ;; esac
          for package in packages/paxoscope-[a-z]*.tgz packages/registry/*.tgz; do
            name=$(basename "$package" "-${GITHUB_REF_NAME#v}.tgz")
            [ -n "$(npm view "$name@${GITHUB_REF_NAME#v}" version 2>/dev/null)" ] || npm publish --tag "$tag" "./$package"
          done
