#!/bin/bash
# Usage: tests/packages/libcxx.sh [macos] [linux]
#
# Compiles every source and test file with zig's Clang and libc++: against Darwin's headers, and against Linux's for the code that
# only Linux has. The page's code in web/ is left to Emscripten, which has the same compiler and library.
# Nothing is linked or run. It needs micromamba, mamba or conda, and Mesa's headers.
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh
# shellcheck source=/dev/null
. core/cmake/install-packages.sh
show_usage_if_asked tests/packages/libcxx.sh "$@"
[ $# != 0 ] || set -- macos linux
make_scratch
# shellcheck disable=SC2154
zig=$environments/zig libraries=$scratch/libraries
create_conda_environment "$zig" core/cmake/packaging/zig.yml && create_conda_environment "$libraries" tests/packages/libcxx.yml || exit
# Dear ImGui's back end includes GLFW's native header, which needs one type from an Apple framework that zig lacks.
mkdir -p "$libraries/include/ApplicationServices" &&
  echo 'typedef unsigned CGDirectDisplayID;' >"$libraries/include/ApplicationServices/ApplicationServices.h" || exit

# link_host_headers DIRECTORY OPENGL_NAME: zig lacks Apple's frameworks, so Mesa's header stands in under the system's name for it.
# conda-forge has no cpp-hocon, and pkg-config finds the host's libportal.
link_host_headers() {
  mkdir -p "$1" && ln -sfn /usr/include/GL "$1/$2" && ln -sf /usr/include/{KHR,hocon,leatherman,libportal} "$1"
}

# configure SYSTEM ZIG_TARGET OPENGL_NAME
configure() {
  local headers=$scratch/headers-$1 options=() name
  link_host_headers "$headers" "$3" || return
  for name in OPENGL_INCLUDE_DIR OPENGL_GLX_INCLUDE_DIR HOCON_DIR LEATHERMAN_DIR; do options+=("-D$name=$headers"); done
  for name in OPENGL_gl_LIBRARY HOCON_LIBRARY BOOST_REGEX_LIBRARY; do options+=("-D$name=/dev/null"); done
  options+=(-DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY -DCMAKE_CXX_LINKER_LAUNCHER=true)  # Nothing is linked.
  cmake -G Ninja -B "$scratch/build-$1" --toolchain "$PWD/core/cmake/ZigToolchain.cmake" -DZIG_TARGET="$2" \
    -DPAXOSCOPE_ZIG="$zig/bin/zig" -DPAXOSCOPE_ZLIB="$libraries" -DPAXOSCOPE_HEADERS="$libraries/include" -DCMAKE_BUILD_TYPE=None \
    -DCCACHE=OFF -DPAXOSCOPE_INSTALL=OFF -DPAXOSCOPE_WERROR=ON -DOpenGL_GL_PREFERENCE=LEGACY "${options[@]}"
}

compile_objects() {
  ninja -C "$1" -t targets all | sed -n 's/\.o: CXX_COMPILER.*/.o/p' | xargs ninja -C "$1" -k 0 -j "${PAXOSCOPE_JOBS:-$(processor_count)}"
}

# compile_separate_programs SYSTEM ZIG_TARGET: these files are outside the project's build, or replace a part of it.
compile_separate_programs() {
  local headers=$scratch/headers-$1 file warnings roots status=0
  mapfile -t roots < <(grep -o '^core/[a-z]*' core/cmake/include-roots.txt)
  # The examples need the include tree, which a parent project gets as it configures.
  printf 'cmake_minimum_required(VERSION 3.25)\nproject(parent CXX)\nadd_subdirectory("%s" library)\n' "$PWD" >"$headers/CMakeLists.txt" &&
    cmake -G Ninja -S "$headers" -B "$headers/build" >/dev/null || return
  headers=$headers/build/library/public-include
  for file in core/examples/*.cpp core/server/node/configuration/fallback/*.cpp tests/compat/*.cpp tests/tester/maelstrom/elections/cpp/*.cpp; do
    warnings=(-Wall -Wextra -Werror)
    [[ $file != tests/compat/* ]] || warnings=(-w)  # A recorder runs once for each release.
    "$zig/bin/zig" c++ -target "$2" -std=c++20 -g0 -O0 "${warnings[@]}" -I. "${roots[@]/#/-I}" -Icore/tester/starters/cpp -I"$headers" \
      -I"$scratch/build-$1/generated" -isystem "$libraries/include" -isystem build/fetched/imgui-1.90.1 \
      -c "$file" -o "$scratch/separate.o" || status=1
  done
  return $status
}

for system in "$@"; do
  case $system in
    macos) settings=(aarch64-macos.12.0 OpenGL) ;;
    linux) settings=(x86_64-linux-gnu.2.36 GL) ;;
    *) echo "libcxx.sh: there is no system '$system'. See tests/packages/libcxx.sh --help." >&2 && exit 2 ;;
  esac
  check "$system: configures" configure "$system" "${settings[@]}" || continue
  check "$system: no part is left out" diff /dev/null "$scratch/build-$system/left-out.txt"
  check "$system: every file compiles without a warning" compile_objects "$scratch/build-$system"
  check "$system: the examples and the other separate programs compile" compile_separate_programs "$system" "${settings[0]}"
done
finish
