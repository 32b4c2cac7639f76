#!/bin/bash
# Usage: tests/packages/systems.sh [--plain] [SYSTEM…]
#
# Runs the README's two commands on other systems, builds the published site there, and compares the state hashes of the built-in
# scenarios between all those sites. Without a SYSTEM, it tries all three.
#
#   bookworm   a minimal Debian 12 root. Only the sites are built, because minimal_root.sh runs the tests there.
#   trixie     a minimal Debian 13 root
#   conda      conda-forge's packages and its newest GCC, on this machine
#   --plain    leave out the published site
#
# The roots need root privileges and debootstrap, and conda needs micromamba, mamba or conda. If PAXOSCOPE_SCRATCH names a
# directory, the systems are kept there, and the next run continues with them.
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh
. tests/packages/user_root.sh
# shellcheck source=/dev/null
. core/cmake/install-packages.sh
show_usage_if_asked tests/packages/systems.sh "$@"

systems=() sites=(web web-published)
for argument in "$@"; do
  case $argument in
    bookworm | trixie | conda) systems+=("$argument") ;;
    --plain) sites=(web) ;;
    *) echo "systems.sh: there is no system or option '$argument'. See tests/packages/systems.sh --help." >&2 && exit 2 ;;
  esac
done
[ ${#systems[@]} != 0 ] || systems=(bookworm trixie conda)
make_scratch

# Each of the next functions takes the system as its first argument.
checkout_of() {
  if [ "$1" = conda ]; then echo "$scratch/conda/src"; else echo "$scratch/$1/root/src"; fi
}

prepare() {
  if [ "$1" = conda ]; then
    mkdir -p "$scratch/conda/fonts" && copy_source "$(checkout_of conda)" &&
      create_conda_environment "$scratch/conda/gcc" tests/packages/newest_gcc.yml
  else
    make_user_root "$1" "$scratch/$1/root" && give_source_to_user "$scratch/$1/root"
  fi
}

# run_on SYSTEM COMMAND…: runs a command in the checkout as a user would, and so without the variables of the enclosing test run.
run_on() {
  if [ "$1" = conda ]; then
    # The empty font directory makes the build take its fonts from npm, as on a machine without them.
    env -C "$(checkout_of conda)" -u PAXOSCOPE_DEEP -u PAXOSCOPE_WERROR_WITH -u EMSDK PATH="$scratch/conda/gcc/bin:$PATH" \
      PAXOSCOPE_PACKAGES=conda PAXOSCOPE_CONDA_DIR="$scratch/conda/environments" PAXOSCOPE_FONTS="$scratch/conda/fonts" "${@:2}"
  else
    as_user "$scratch/$1/root" "${@:2}"
  fi
}

record_hashes() {
  node tests/packages/state_hashes.mjs "$(checkout_of "$1")/build/$2" >"$scratch/$1-$2.hashes" &&
    [ "$(wc -l <"$scratch/$1-$2.hashes")" = $((2 * $(find scenarios -maxdepth 1 -name '*.toml' | wc -l))) ]
}

# The glue between JavaScript and WebAssembly differs between versions of Emscripten, and only a browser runs all of it.
shows_visualizer() {
  node tests/packages/visit.mjs quorum-loss node web/serve.mjs "$(checkout_of "$1")/build/$2" 0
}

passes_tests() (
  set -o pipefail
  rm -rf "$(checkout_of "$1")/build/passed"  # An earlier run may have had other libraries.
  run_on "$1" tests/run.sh | tee "$scratch/$1.log" && ! grep 'could not be installed' "$scratch/$1.log"
)

# conda's environment has neither OpenGL nor cpp-hocon, and the benchmarks belong to the deep run.
has_every_part() {
  local allowed=paxoscope-bench
  [ "$1" != conda ] || allowed+='|hocon-support|paxoscope-desktop|paxoscope-pictures'
  grep -Ev "^($allowed) " "$(checkout_of "$1")/build/native/left-out.txt"
  [ $? = 1 ]
}

used_condas_compilers() {
  grep -q '^PAXOSCOPE_EMSCRIPTEN:PATH=.*/emscripten-4\.' "$(checkout_of conda)/build/web/CMakeCache.txt" &&
    grep -q "^CMAKE_CXX_COMPILER_AR:FILEPATH=$scratch/conda/gcc/" "$(checkout_of conda)/build/native/CMakeCache.txt"
}

for system in "${systems[@]}"; do
  check "$system: is prepared" prepare "$system" || continue
  for site in "${sites[@]}"; do
    flags=()
    [ "$site" = web ] || flags=(--publish)
    check "$system: build/$site is built" run_on "$system" web/run.sh --build "${flags[@]}" || continue
    check "$system, $site: every built-in scenario runs" record_hashes "$system" "$site"
    check "$system, $site: the page shows the visualizer" shows_visualizer "$system" "$site"
    [ "$system-$site" = "${systems[0]}-web" ] ||
      check "$system, $site: the state hashes are the same" diff "$scratch/${systems[0]}-web.hashes" "$scratch/$system-$site.hashes"
  done
  [ "$system" != bookworm ] || continue
  check "$system: tests/run.sh passes, and lacks no tool" passes_tests "$system"
  check "$system: every part that its packages allow was built" has_every_part "$system"
  [ "$system" != conda ] || check "conda: its own compilers were used" used_condas_compilers
done
finish
