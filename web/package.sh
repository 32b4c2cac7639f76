#!/bin/sh
# Usage: web/package.sh [SYSTEM…]
#
# Installs what the build needs, and writes the release packages to build/packages: the programs as .tar.gz and as two .deb
# files (on apt systems), the npm tarball, the site as .zip, and install.sh.
#
# It also packs the command alone for each SYSTEM: linux-x64, linux-arm64, darwin-arm64 or darwin-x64. The default is all that
# this machine can build. linux-x64 needs apt's static libraries on x86-64, and the others need micromamba or conda for zig.
# PAXOSCOPE_RELEASE_URL is the address at which the files will be published, and PAXOSCOPE_SITE_URL that of the site.
# PAXOSCOPE_REPOSITORY_URL is the repository's address, which npm's trusted publishing needs in each npm package.
set -eu
cd "$(dirname "$0")/.."
. core/cmake/install-packages.sh
show_usage_if_asked web/package.sh "$@"

# Prints conda's name for a system that zig builds.
conda_platform() {
  case $1 in
    linux-arm64) echo linux-aarch64 ;;
    darwin-arm64) echo osx-arm64 ;;
    darwin-x64) echo osx-64 ;;
    *) return 1 ;;
  esac
}

can_build() {
  if [ "$1" = linux-x64 ]; then
    [ "$(uname -sm)" = 'Linux x86_64' ] && [ "$package_source" != conda ]
  else
    conda_platform "$1" >/dev/null && conda_program >/dev/null
  fi
}

choose_package_source
systems=$*
for system in "$@"; do
  can_build "$system" || { echo "web/package.sh: cannot build for '$system' here (see --help)" >&2 && exit 2; }
done
if [ $# = 0 ]; then
  for system in linux-x64 linux-arm64 darwin-arm64 darwin-x64; do
    if can_build $system; then systems="$systems $system"; else echo "== Leaving out $system, which cannot be built here (see --help)"; fi
  done
fi

# shellcheck disable=SC2119
provide_site_tools
# CPack needs dpkg-dev and file to work out the .deb's dependencies.
# shellcheck disable=SC2046
provide_native_tools dpkg-dev file $(missing_npm)
require_commands npm
jobs=${PAXOSCOPE_JOBS:-$(processor_count)}

packages=$PWD/build/packages
rm -rf "$packages"
mkdir -p "$packages"
cmake --preset web "-DPAXOSCOPE_RELEASE_URL=${PAXOSCOPE_RELEASE_URL:-}" "-DPAXOSCOPE_SITE_URL=${PAXOSCOPE_SITE_URL:-}"
npm pack --loglevel=error --pack-destination "$packages"
cpack --config build/web/CPackConfig.cmake -B "$packages"

cmake --preset release
cmake --build --preset release -j "$jobs"
cpack --config build/release/CPackConfig.cmake -B "$packages"
rm -rf "$packages/_CPack_Packages"

for system in $systems; do
  [ "$system" = linux-x64 ] || provide_zig "$(conda_platform "$system")"
  cmake --preset "$system"
  cmake --build --preset "$system" -j "$jobs"
  web/packaging/pack-command.sh "$system" "build/$system" build/npm "$packages"
done
web/packaging/write-index.sh "$packages"
ls "$packages"
