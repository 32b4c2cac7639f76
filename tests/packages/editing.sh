#!/bin/bash
# Builds the desktop app and the page for editing, and checks that both run and that gdb sees variables.
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh
make_scratch

shows_arguments() {
  gdb -q -batch -ex 'break main' -ex run -ex 'info args' build/debug/paxoscope-desktop | grep ' = 1$'
}

if check "the debug preset configures" cmake --preset debug &&
  check "the desktop app builds" cmake --build --preset debug --parallel "${PAXOSCOPE_JOBS:-$(nproc)}"; then
  check "the desktop app draws" xvfb-run -a build/debug/paxoscope-desktop quorum-loss --screenshot "$scratch/desktop.png"
  check "gdb shows a function's arguments" shows_arguments
fi
check "the page builds" web/run.sh --debug --build &&
  check "the page shows the visualizer" env PAXOSCOPE_EDITING=1 node tests/packages/visit.mjs quorum-loss node web/serve.mjs build/web-debug 0
finish
