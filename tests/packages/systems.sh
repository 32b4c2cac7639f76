#!/bin/bash
# Builds the quick and the published site on other systems, and compares the state hashes of the built-in scenarios between them.
#   tests/packages/systems.sh [bookworm] [trixie] [conda]      default: all three
# bookworm and trixie are clean roots of Debian 12 and 13, and need root. conda needs micromamba, mamba or conda.
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh
make_scratch
systems=("$@")
[ $# != 0 ] || systems=(bookworm trixie conda)

build_in_root() {
  local root=$scratch/$1
  make_root "$1" "$root" && copy_source "$root/src" && in_root "$root" web/run.sh --build "${@:2}"
}

build_with_conda() {
  copy_source "$scratch/conda/src"
  # The empty font directory makes the build take its fonts from npm, as on a machine without them.
  mkdir -p "$scratch/conda/fonts"
  PAXOSCOPE_PACKAGES=conda PAXOSCOPE_CONDA_DIR=$scratch/conda/environments PAXOSCOPE_FONTS=$scratch/conda/fonts EMSDK='' \
    "$scratch/conda/src/web/run.sh" --build "${@:2}" &&
    grep -q '^PAXOSCOPE_EMSCRIPTEN:PATH=.*/emscripten-4\.' "$scratch/conda/src/build/web/CMakeCache.txt"
}

record_hashes() {
  node tests/packages/state_hashes.mjs "$scratch/$1/src/build/$2" >"$scratch/$1-$2.hashes" &&
    [ "$(wc -l <"$scratch/$1-$2.hashes")" = $((2 * $(find scenarios -maxdepth 1 -name '*.toml' | wc -l))) ]
}

# The glue between JavaScript and WebAssembly differs between versions of Emscripten, and only a browser runs all of it.
shows_visualizer() {
  node tests/packages/visit.mjs quorum-loss node web/serve.mjs "$scratch/$1/src/build/$2" 0
}

for system in "${systems[@]}"; do
  build=build_in_root
  [ "$system" != conda ] || build=build_with_conda
  for site in web web-published; do
    flags=()
    [ $site = web ] || flags=(--publish)
    check "$system: build/$site is built" "$build" "$system" "${flags[@]}" || continue
    check "$system, $site: every built-in scenario runs" record_hashes "$system" $site
    check "$system, $site: the page shows the visualizer" shows_visualizer "$system" $site
    [ "$system-$site" = "${systems[0]}-web" ] ||
      check "$system, $site: the state hashes are the same" diff "$scratch/${systems[0]}-web.hashes" "$scratch/$system-$site.hashes"
  done
done
finish
