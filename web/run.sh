#!/bin/sh
# Usage: web/run.sh [--host ADDRESS] [--build] [PORT]
#
# Installs what the site needs, builds it in build/web, serves it and prints its URL.
#
#   PORT             the port to listen on (default: 8080; 0 chooses a free one)
#   --host ADDRESS   listen on this address of the machine, so that others in the network can connect (default: 127.0.0.1)
#   --build          stop after the build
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

host=127.0.0.1 port=8080 serve=1
while [ $# != 0 ]; do
  case $1 in
    --build) serve='' ;;
    --host) case ${2:-} in '' | -*) refuse "an address must follow --host" ;; esac; host=$2; shift ;;
    -*) refuse "there is no option '$1'" ;;
    '' | *[!0-9]* | ??????*) refuse "'$1' is not a port from 0 to 65535" ;;
    *) [ "$1" -le 65535 ] || refuse "'$1' is not a port from 0 to 65535"; port=$1 ;;
  esac
  shift
done

provide_site_tools

if [ ! -f build/web/build.ninja ]; then
  echo "== Configuring"
  mkdir -p build
  cmake --preset web --fresh >build/web-configure.log 2>&1 || { cat build/web-configure.log >&2; exit 1; }
fi
echo "== Building build/web"
NINJA_STATUS='[%f/%t, %es] ' cmake --build --preset web -j "${PAXOSCOPE_JOBS:-$(processor_count)}"

[ -z "$serve" ] || exec node web/serve.mjs build/web "$port" "$host"
