# shellcheck shell=sh
# Sourced by tests/run.sh, whose functions and variables it uses. The suites of `tests/run.sh --sanitize`.
# shellcheck disable=SC2030,SC2031,SC2034,SC2086,SC2154

# with_reports_in DIRECTORY COMMAND…: the sanitizers of the command and of its children write their reports to files there. The tests
# discard the output of the servers that they start, and kill them, so a server's report would otherwise be lost.
with_reports_in() {
  directory=$PWD/$1
  shift
  rm -rf "$directory"
  mkdir -p "$directory"
  # Outside the deep run, AddressSanitizer watches freed memory for less time, and records fewer callers of each allocation.
  [ -n "$deep" ] || economy=quarantine_size_mb=32:malloc_context_size=6
  export ASAN_OPTIONS="${economy:-}:${ASAN_OPTIONS:-}:log_path=$directory/report"
  export UBSAN_OPTIONS="${UBSAN_OPTIONS:-}:print_stacktrace=1:log_path=$directory/report"
  export TSAN_OPTIONS="${TSAN_OPTIONS:-}:log_path=$directory/report"
  "$@"
}

# reports_in DIRECTORY: prints the files that hold a finding. A process that is killed during its leak check leaves other text.
reports_in() {
  grep -rlE '(ERROR|WARNING|FATAL): [A-Za-z]+Sanitizer|runtime error:' "$1"
}

# fail_on_reports COMMAND…: runs a suite's command, and counts each sanitizer report as a failure.
fail_on_reports() {
  with_reports_in "$logs/reports-$name" "$@"
  for file in $(reports_in "$logs/reports-$name"); do
    failed=$((failed + 1))
    echo "FAIL: $file"
    cat "$file"
  done
}

# sanitized NAME "FILES AND FOLDERS THAT IT READS" COMMAND…: a suite that also fails if any process writes a sanitizer report.
sanitized() (
  suite_name=$1 inputs=$2
  shift 2
  suite "$suite_name" "$inputs" fail_on_reports "$@"
)

# mistakes_are_noticed BUILD MISTAKE…: a suite whose child makes one of these mistakes fails, although its exit code is ignored.
mistakes_are_noticed() {
  canary=build/$1/sanitizer-canary
  shift
  for mistake in "$@"; do
    if (failed=0 && fail_on_reports $launcher "$canary" "$mistake" >/dev/null && [ $failed != 0 ]); then
      passed=$((passed + 1))
    else
      failed=$((failed + 1))
      echo "-- failed: the deliberate $mistake went unnoticed"
    fi
  done
}

# sanitized_servers BUILD DOCTEST_ARGUMENT…: the suites that start real servers, which do not give way to the builds.
sanitized_servers() (
  sanitizer=$1 politely=''
  shift
  export PAXOSCOPE_PROGRAM="build/$sanitizer/paxoscope"
  sanitized "native-$sanitizer" "build/$sanitizer/test-native $PAXOSCOPE_PROGRAM tests/native tests/compat" \
    doctest $launcher "build/$sanitizer/test-native" "$@"
  [ "$sanitizer" != asan ] || sanitized subcommands-asan "$PAXOSCOPE_PROGRAM scenarios tests/subcommands" python_tests tests/subcommands
)

asan_suites() {
  sanitized core-asan "build/asan/test-core scenarios tests/fuzz/corpus" doctest build/asan/test-core
  sanitized testing-asan build/asan/test-testing doctest build/asan/test-testing
  sanitized server-sim-asan build/asan/test-server-sim doctest build/asan/test-server-sim
  sanitized inputs-asan "build/asan/sample-* tests/fuzz/corpus" input_samples build/asan
  [ -n "$deep" ] || return 0
  sanitized textbook-asan "build/asan/test-textbook scenarios tests/textbook" doctest build/asan/test-textbook
  sanitized ui-asan build/asan/test-ui doctest build/asan/test-ui
  sanitized scenario-runs-asan "build/asan/paxoscope scenarios" scenario_runs build/asan/paxoscope
}

sanitizer_suites() {
  launcher=''
  if build asan $sanitized_programs; then
    suite canary-asan build/asan/sanitizer-canary mistakes_are_noticed asan use-after-free overflow
    meanwhile asan_suites
    meanwhile sanitized scenarios-asan "build/asan/test-scenarios build/asan/paxoscope scenarios" doctest build/asan/test-scenarios
    meanwhile sanitized_servers asan
  fi
  # ThreadSanitizer before GCC 14 cannot start where the kernel randomizes addresses widely.
  if setarch -R true 2>/dev/null; then launcher='setarch -R'; fi
  if build tsan paxoscope test-native sanitizer-canary; then
    suite canary-tsan build/tsan/sanitizer-canary mistakes_are_noticed tsan data-race
    # The tests of Node, Driver and the live view. The deep run adds those of whole servers.
    selection='--source-file=*/test_node*,*/library/*,*/live/*,*/test_log_files*,*/test_page*'
    [ -z "$deep" ] || selection='--test-suite-exclude=serve chaos'
    sanitized_servers tsan "$selection"
  fi
  wait_for_groups
}
