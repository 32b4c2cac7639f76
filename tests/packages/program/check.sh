#!/bin/sh
# Checks an installed `paxoscope` on any system. It needs Python 3.11, ps and the same Go as EXPECTED was made with.
#   tests/packages/program/check.sh PROGRAM EXPECTED      EXPECTED is the output of results.py on Linux on x86-64.
set -eu
export PAXOSCOPE_PROGRAM="$1" PYTHONDONTWRITEBYTECODE=1
tests=$(cd "$(dirname "$0")/../.." && pwd)

python3 "$tests/packages/program/results.py" "$1" | diff "$2" -
cd "$tests/packages/program"
python3 -m unittest test_first_steps
cd "$tests/tester/go"
python3 -m unittest test_bugs.BugTest.test_a_program_that_ends_or_runs_away_is_located \
  test_interrupts.InterruptTest.test_an_endless_loop_does_not_outlive_the_command
cd "$tests/tester/maelstrom"
python3 -m unittest test_hygiene.HygieneTest.test_a_signal_ends_a_looping_node_and_its_children
