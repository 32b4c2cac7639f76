#!/bin/sh
# Usage: web/package.sh
#
# Installs what the build needs, and writes the release packages to build/packages: the programs as .tar.gz and as two .deb
# files (on apt systems), the npm tarball, and the site as .zip.
set -eu
cd "$(dirname "$0")/.."
. core/cmake/install-packages.sh
show_usage_if_asked web/package.sh "$@"

# shellcheck disable=SC2119
provide_site_tools
# CPack needs dpkg-dev and file to work out the .deb's dependencies.
# shellcheck disable=SC2046
provide_native_tools dpkg-dev file $(missing_npm)
require_commands npm

packages=$PWD/build/packages
rm -rf "$packages"
mkdir -p "$packages"
npm pack --loglevel=error --pack-destination "$packages"
cpack --config build/web/CPackConfig.cmake -B "$packages"

cmake --preset release
cmake --build --preset release -j "${PAXOSCOPE_JOBS:-$(processor_count)}"
cpack --config build/release/CPackConfig.cmake -B "$packages"
rm -rf "$packages/_CPack_Packages"
ls "$packages"
