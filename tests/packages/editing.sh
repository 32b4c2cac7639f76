#!/bin/bash
# Builds the desktop app and the page for editing, and checks that both run and that gdb and lldb stop in an event and print its values.
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh
make_scratch

# debug_event SCENARIO EVENT GDB_OPTION…
debug_event() {
  LC_ALL=C.UTF-8 XDG_STATE_HOME=$scratch XDG_DATA_HOME=$scratch timeout 600 xvfb-run -a gdb -q -nx -batch -x ui/desktop/paxoscope_gdb.py -ex run -ex 'frame' "${@:3}" \
    --args build/debug/paxoscope-desktop "$1" --debug-event "$2" > "$scratch/gdb" 2>&1
  cat "$scratch/gdb"
}

gdb_printed() {
  check "gdb $1" grep -qE "$2" "$scratch/gdb"
}

check_gdb() {
  cat > "$scratch/accept.toml" <<'END'
title = "Two entries"
duration = "1s"
[cluster]
servers = 3
first_leader = "A"
[network]
latency = "1ms"
[[step]]
at = "210ms"
do = ["propose A x=1"]
[[step]]
at = "220ms"
do = ["propose A y=2"]
END
  debug_event "$scratch/accept.toml" 56 -ex 'print accept' -ex 'print server.log.storage_.log' \
    -ex 'print server.log.storage_.state.values_.members' \
    -ex 'print inputs.length' -ex backtrace
  gdb_printed "stops in the handler of the chosen event" '^#0 .*::handle_accept'
  gdb_printed "prints a local variable" '^[$][0-9]+ = 1$'
  gdb_printed "prints a ballot" 'ballot = 1·A'
  gdb_printed "prints a log" "log of length 1 = \{\[1\] = 'x=1'\}"
  gdb_printed "prints a shadow entry" 'A#2 in 1·A'
  gdb_printed "prints a set of servers" '= \{A, B, C\}'
  gdb_printed "prints a message" 'Accept from A to B'
  debug_event "$scratch/accept.toml" 56 -ex "python for _ in range(150): gdb.execute('step')"
  gdb_printed "steps into the protocol" '^paxoscope::omnipaxos::.* at .*/core/protocols/omnipaxos/'
  check "gdb steps over the reporting code" bash -c "! grep -E ' at .*/(observer|line_tracer|report_writers).h| at .*/explain/' '$scratch/gdb'"
  debug_event scenarios/broken/R2.uptodate.toml violation
  gdb_printed "stops in the handler of a saved failure" '^#0 .*raft::'
}

# lldb_at_failure LLDB_OPTION…: in batch mode, the signal counts as a crash, after which the -k commands run.
lldb_at_failure() {
  XDG_STATE_HOME=$scratch XDG_DATA_HOME=$scratch timeout 600 xvfb-run -a lldb --no-lldbinit --batch -o run "$@" -k kill \
    -- build/debug/paxoscope-desktop scenarios/broken/R2.uptodate.toml --debug-event violation 2>&1 | tee "$scratch/lldb"
}

# Reaches the handler as web/docs/debugger.md describes.
check_lldb() {
  local hook
  hook=$(lldb_at_failure -k bt | sed -n 's/.*frame #\([0-9]*\):.*paxoscope::.*Observer<.*/\1/p' | tail -n 1)
  lldb_at_failure -k "frame select $hook" -k finish -k 'frame variable' -k next
  check "lldb reaches the handler" grep -qE 'frame #0: .*raft::.* at (raft|voter|candidate|follower|leader|replicator)\.h:[0-9]+' "$scratch/lldb"
  check "lldb prints its variables" grep -qE '^\(.*paxoscope::raft::.*\) (this|server) = ' "$scratch/lldb"
  check "lldb steps through it" grep -q 'stop reason = step over' "$scratch/lldb"
}

if check "the debug preset configures" cmake --preset debug &&
  check "the desktop app builds" cmake --build --preset debug --parallel "${PAXOSCOPE_JOBS:-$(nproc)}"; then
  check "the desktop app draws" xvfb-run -a build/debug/paxoscope-desktop quorum-loss --screenshot "$scratch/desktop.png"
  check_gdb
  check_lldb
fi
check "the page builds" web/run.sh --debug --build &&
  check "the page shows the visualizer" env PAXOSCOPE_EDITING=1 node tests/packages/visit.mjs quorum-loss node web/serve.mjs build/web-debug 0
finish
