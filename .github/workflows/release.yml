# If the tests pass, publishes the site to GitHub Pages from main, and attaches the packages to a release for a tag such as v1.2.3.
# In the repository's settings, the source of Pages must be "GitHub Actions". The variable MAINTAINER_EMAIL is the address in the
# Debian packages.
name: Release

on:
  push:
    branches: [main]
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  build:
    runs-on: ubuntu-latest
    # The oldest supported system, so that the programs also run on newer ones.
    container: debian:12
    timeout-minutes: 60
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
      - name: Build the site and the packages
        env:
          DEBEMAIL: ${{ vars.MAINTAINER_EMAIL }}
        run: |
          web/package.sh
          cmake --install build/web --prefix build/site
      - name: Install the Debian packages and run a scenario
        run: |
          apt-get install --yes --no-install-recommends ./build/packages/*.deb
          cd /
          paxoscope run quorum-loss
          paxoscope-desktop --help
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: build/packages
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
    if: github.ref_type == 'tag'
    needs: [test, build]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: packages
      - name: Attach the packages to the tag's release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 || gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" packages/* --clobber
