#!/bin/bash
# Builds everything with one translation unit per source file. The usual build joins many files, which hides a missing #include.
# Only compiling and linking matter here, so it uses Clang without optimization, which is faster than GCC and is also a Mac's compiler.
#   tests/packages/unjoined.sh [TARGET…]      default: all
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh

export GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864 # Huge pages speed up Clang.
check "configures" cmake --preset native -B build/unjoined-clang -DPAXOSCOPE_JOIN=OFF -DCMAKE_BUILD_TYPE=None \
  -DCMAKE_C_COMPILER=clang-14 -DCMAKE_CXX_COMPILER=clang++-14 &&
  check "builds" cmake --build build/unjoined-clang --parallel "${PAXOSCOPE_JOBS:-$(nproc)}" --target "${@:-all}" -- -k 0
finish
