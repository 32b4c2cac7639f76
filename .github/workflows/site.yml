# Publishes the site from main to GitHub Pages if the page's tests pass. It does not wait for the other tests or for the packages.
# "Setting up publishing" in web/docs/testing.md lists the repository's settings.
name: Site

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# One run at a time, so that a slow build cannot replace a newer site.
concurrency: site-${{ github.ref }}

jobs:
  build:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    container:
      image: debian:12
      # The same options as in test.yml.
      options: --init --security-opt seccomp=unconfined --shm-size=1g
    env:
      LANG: C.UTF-8  # The image sets no locale.
    timeout-minutes: 120
    steps:
      - if: github.ref != 'refs/heads/main'
        run: echo "::notice::This run tests the site, but does not publish it, because it is not on the branch main."
      - name: Install Git, so that the checkout is a repository
        run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git
      - name: Get the site's address, which needs "GitHub Actions" as the source under Settings > Pages
        id: pages
        uses: actions/configure-pages@v6
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # The install command names the latest release even before there is one. Pages may ignore a second deployment of the same
      # commit, so a site that was built before its release must already be right.
      - name: Configure the site with its addresses
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
        run: |
          git config --global --add safe.directory "$PWD"
          . core/cmake/install-packages.sh
          # shellcheck disable=SC2119
          provide_site_tools
          cmake --preset web "-DPAXOSCOPE_SITE_URL=$SITE_URL" \
            "-DPAXOSCOPE_RELEASE_URL=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/latest/download"
      - name: Build the site in build/site, and test it
        run: |
          tests/run.sh browser module-published
          if [ ! -f build/passed/browser ]; then
            echo "::error::The browser tests were skipped, so the site is not published. The log above names the missing tool."
            exit 1
          fi
      - name: Check the sitemap, the canonical link and the preview image
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
        run: |
          set -x
          grep -qF "<loc>$SITE_URL/</loc>" build/site/sitemap.xml
          grep -qF "<link rel=\"canonical\" href=\"$SITE_URL/\">" build/site/index.html
          grep -qF "content=\"$SITE_URL/docs/main.png\"" build/site/index.html
          test -f build/site/docs/main.png
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs
          path: build/logs

  deploy:
    if: github.ref == 'refs/heads/main'
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
