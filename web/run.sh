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
# PAXOSCOPE_IMGUI_DIR names a copy of Dear ImGui's source, which is otherwise downloaded.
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

case ${PAXOSCOPE_JOBS:-1} in *[!0-9]* | 0) refuse "PAXOSCOPE_JOBS is '$PAXOSCOPE_JOBS', but must be a number from 1 up" ;; esac

require_build_directory
provide_site_tools
[ -z "$serve" ] || node web/check_address.mjs "$port" "$host"

preset=$site target=all
[ $site != web-published ] || preset=web target=published-site

strictness=PAXOSCOPE_WERROR_WITH:STRING=${PAXOSCOPE_WERROR_WITH:-}  # .ci/run sets it.
emscripten=${EMSDK:-$(command -v emcmake)}
log=build/$preset-configure.log
configure() {
  echo "== Configuring"
  if ! cmake --preset $preset -D"$strictness" "$@" >$log 2>&1; then
    cat $log >&2
    report_error "The site could not be configured. Correct what CMake reports above, and try again." \
      "If the checkout has moved or a tool was replaced, first delete $PWD/build/$preset."
  fi
  sed -n '/^CMake Warning/,/^--/{/^--/!p;}' $log >&2
  echo "${PAXOSCOPE_IMGUI_DIR:-}" >build/$preset/imgui-dir.txt
}
# has_changed FILE VALUE: whether an earlier run has left another value in that file of the build.
has_changed() {
  [ -f "build/$preset/$1" ] && [ "$(cat "build/$preset/$1")" != "$2" ]
}
# After a failed build, the user may have chosen another Emscripten, but CMake would keep the one that it found first.
if [ ! -f build/$preset/build.ninja ] || has_changed failed-with.txt "$emscripten"; then
  rm -f build/$preset/build.ninja build/$preset/failed-with.txt
  configure --fresh
elif [ -n "$(find CMakePresets.json -newer build/$preset/build.ninja)" ] || ! grep -qxF "$strictness" build/$preset/CMakeCache.txt ||
  [ "$(cat build/$preset/imgui-dir.txt 2>/dev/null)" != "${PAXOSCOPE_IMGUI_DIR:-}" ] ||
  { [ $preset = web ] && ! grep -q '^PAXOSCOPE_PUBLISHED_BUILD:PATH=.' build/web/CMakeCache.txt; }; then  # It was configured without the preset.
  configure
fi
echo "== Building build/$site"
NINJA_STATUS='[%f/%t, %es] ' CMAKE_BUILD_PARALLEL_LEVEL="${PAXOSCOPE_JOBS:-$(processor_count)}" cmake --build --preset $preset --target $target || {
  echo "$emscripten" >build/$preset/failed-with.txt || true  # The disk may be full.
  report_error "The site could not be built; the first error above says why. Another try continues where this one stopped." \
    "If a compiler was killed, memory ran out: set the environment variable PAXOSCOPE_JOBS=1." \
    "If the checkout has moved or a tool was replaced, first delete $PWD/build/$preset." \
    "If unchanged code does not compile, compare your tools with Dependencies in web/docs/installing.md."
}
rm -f build/$preset/failed-with.txt

[ -z "$serve" ] || exec node web/serve.mjs build/$site "$port" "$host"
