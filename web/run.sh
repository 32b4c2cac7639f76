#!/bin/sh
# Usage: web/run.sh [--host ADDRESS] [--build] [--debug | --publish] [PORT]
#
# Installs what the site needs, builds it in build/web, serves it and prints its URL.
#
#   PORT             the port to listen on (default: 8080; 0 chooses a free one)
#   --host ADDRESS   listen on this address of the machine, so that others in the network can connect (default: 127.0.0.1)
#   --build          stop after the build
#   --debug          build for editing, in build/web-debug: an edit takes seconds, but the page is slower and has no book
#   --publish        build the small, compressed site that packages have, in build/web-published; that takes longer
#
# PAXOSCOPE_PACKAGES chooses where missing tools come from: apt, conda or none. PAXOSCOPE_JOBS limits the parallel compilers.
set -eu
cd "$(dirname "$0")/.."
. core/cmake/install-packages.sh
show_usage_if_asked web/run.sh "$@"

refuse() {
  echo "web/run.sh: $1. See web/run.sh --help." >&2
  exit 2
}

host=127.0.0.1 port=8080 serve=1 site=web
while [ $# != 0 ]; do
  case $1 in
    --build) serve='' ;;
    --debug | --publish)
      [ $site = web ] || refuse "give only one of --debug and --publish"
      if [ "$1" = --debug ]; then site=web-debug; else site=web-published; fi ;;
    --host) case ${2:-} in '' | -*) refuse "an address must follow --host" ;; esac; host=$2; shift ;;
    -*) refuse "there is no option '$1'" ;;
    '' | *[!0-9]* | ??????*) refuse "'$1' is not a port from 0 to 65535" ;;
    *) [ "$1" -le 65535 ] || refuse "'$1' is not a port from 0 to 65535"; port=$1 ;;
  esac
  shift
done

provide_site_tools

preset=$site target=all
[ $site != web-published ] || preset=web target=published-site

strictness=PAXOSCOPE_WERROR_WITH:STRING=${PAXOSCOPE_WERROR_WITH:-}  # .ci/run sets it.
configure() {
  echo "== Configuring"
  mkdir -p build
  cmake --preset $preset -D"$strictness" "$@" >build/$preset-configure.log 2>&1 || { cat build/$preset-configure.log >&2; exit 1; }
}
if [ ! -f build/$preset/build.ninja ]; then
  configure --fresh
elif [ -n "$(find CMakePresets.json -newer build/$preset/build.ninja)" ] || ! grep -qxF "$strictness" build/$preset/CMakeCache.txt ||
  { [ $preset = web ] && ! grep -q '^PAXOSCOPE_PUBLISHED_BUILD:PATH=.' build/web/CMakeCache.txt; }; then  # It was configured without the preset.
  configure
fi
echo "== Building build/$site"
NINJA_STATUS='[%f/%t, %es] ' CMAKE_BUILD_PARALLEL_LEVEL="${PAXOSCOPE_JOBS:-$(processor_count)}" cmake --build --preset $preset --target $target

[ -z "$serve" ] || exec node web/serve.mjs build/$site "$port" "$host"
