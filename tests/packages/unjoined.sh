#!/bin/bash
# Builds everything with one translation unit per source file. The usual build joins a directory's files, which hides a missing
# #include. Optimization is off, because only compiling and linking matter here.
#   tests/packages/unjoined.sh [TARGET…]      default: all
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh

check "configures" cmake --preset native -B build/unjoined -DPAXOSCOPE_JOIN=OFF -DCMAKE_BUILD_TYPE=None &&
  check "builds" cmake --build build/unjoined --parallel "${PAXOSCOPE_JOBS:-$(nproc)}" --target "${@:-all}" -- -k 0
finish
