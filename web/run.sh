#!/bin/sh
# Installs what the page needs, builds it, serves it on this machine and prints the address.
#   web/run.sh [--host ADDRESS] [PORT]     for others in the network too, by this address of the machine
#   web/run.sh --build                     stops after the build
set -eu
cd "$(dirname "$0")/.."
. core/cmake/install-packages.sh
host=127.0.0.1
if [ "${1:-}" = --host ]; then
  host=${2:?an address must follow --host}
  shift 2
fi

provide_site_tools

if [ ! -f build/web/build.ninja ]; then
  echo "== Configuring"
  mkdir -p build
  cmake --preset web --fresh >build/web-configure.log 2>&1 || { cat build/web-configure.log >&2; exit 1; }
fi
echo "== Building build/web"
NINJA_STATUS='[%f/%t, %es] ' cmake --build --preset web -j "${PAXOSCOPE_JOBS:-$(processor_count)}"

[ "${1:-}" = --build ] || exec node web/serve.mjs build/web "${1:-8080}" "$host"
