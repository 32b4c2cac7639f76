#!/bin/sh
# npm runs this before it packs the package and when it installs from a git URL. Builds the site and copies it to build/npm.
set -eu
cd "$(dirname "$0")/../.."
. core/cmake/install-packages.sh

# The standard output of `npm pack` is the tarball's name, which scripts read.
exec >&2
# shellcheck disable=SC2119
provide_site_tools
web/run.sh --publish --build
rm -rf build/npm
PAXOSCOPE_COMPRESSION=quick cmake --install build/web --prefix build/npm >/dev/null
# Precompressed files would double the package, and gain nothing on loopback.
find build/npm \( -name '*.gz' -o -name '*.br' \) -delete
node web/npm/write_inline.mjs build
