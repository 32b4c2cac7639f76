#!/bin/sh
# Installs what the tests need, builds everything once, runs every functional suite and reports how long each took. The last line,
# "N passed, N failed, N skipped", counts test cases. The exit code is not 0 if anything failed. Logs: build/logs/.
#
#   tests/run.sh             skips a suite that has already passed here with the same inputs
#   tests/run.sh --all       skips nothing
#   tests/run.sh --lint      runs only the linters and type checkers
#   tests/run.sh --sanitize  runs only the C++ suites, under AddressSanitizer and UBSan, and the threaded ones under ThreadSanitizer
#   tests/run.sh --deep      runs all of the above at full size, for an hour or more: all graphs, long randomized runs, mutation
#                            tests, libFuzzer, packages and other systems
set -u
cd "$(dirname "$0")/.."
. core/cmake/install-packages.sh
. tests/packages/dependencies.sh
. tests/sanitizers/suites.sh

all='' functional='' lint='' sanitize='' deep=''
case ${1:-} in
  '') functional=1 ;;
  --all) functional=1 all=1 ;;
  --lint) lint=1 ;;
  --sanitize) sanitize=1 ;;
  --deep) all=1 functional=1 lint=1 sanitize=1 deep=1 ;;
  *) sed -n '2,10s/^# \{0,1\}//p' "$0"; exit 2 ;;
esac
export RC_PARAMS="seed=20261121"  # property tests draw the same cases every time
[ -z "$deep" ] || export PAXOSCOPE_DEEP=1
[ -n "$deep" ] || export PAXOSCOPE_COMPRESSION=quick  # several suites install the site
jobs=${PAXOSCOPE_JOBS:-$(processor_count)}
# What only computes gives way to real servers, whose elections go by the clock.
politely=nice
longest_s=${deep:+14400}
longest_s=${longest_s:-3600}
logs=build/logs
mkdir -p "$logs" build/passed
counts=$logs/counts  # "passed failed skipped unit" per suite; several write at a time
: >"$counts"
began=$(date +%s)

# failures LOG: what Node, doctest, Ninja and our scripts say of a failure, wherever it stands; else the log's end.
failures() {
  grep -a -B 3 -A 20 -E '^ *not ok |ERROR: |^FAIL|^-- (exit|failed)' "$1" || tail -n 80 "$1"
}

# report NAME PASSED FAILED START LOG
report() {
  echo "$2 $3 0 ${unit:-}" >>"$counts"
  printf '%-24s %6d passed %4d failed %5d s\n' "$1" "$2" "$3" $(($(date +%s) - $4))
  [ "$3" = 0 ] || { echo "-- from $5:"; failures "$5" | cut -c 1-400 | head -n 120; }
}

finish() {
  printf 'Total time: %d s\n' $(($(date +%s) - began))
  # Seeds and other repetitions are not test cases: each such suite gets a line of its own and counts as one case.
  awk '
    NF == 3 {passed += $1; failed += $2; skipped += $3}
    NF > 3 {
      good = $1; bad = $2; unrun = $3; $1 = $2 = $3 = ""; sub(/^ +/, "")
      printf "Counted as one test case, %s: %d good, %d bad, %d not run\n", $0, good, bad, unrun
      if (bad > 0) ++failed; else if (unrun > 0) ++skipped; else ++passed
    }
    END {
      total = sprintf("%d passed, %d failed, %d skipped", passed, failed, skipped)
      print total
      print total >total_file
      exit failed > 0 || passed + skipped == 0
    }' total_file="$logs/total" "$counts"
  exit
}

# --- building

# build PRESET TARGET…: a build that fails is a failed test.
build() {
  preset=$1 start=$(date +%s) log=$logs/build-$1.log
  shift
  options="-DPAXOSCOPE_WERROR=ON -DPAXOSCOPE_POINTER_CHECKS=${deep:-0} -DPAXOSCOPE_OPTIMISE_TESTS=${deep:-0}"
  [ "$preset" != web ] || options=''  # as web/run.sh configures it, so that the two scripts share one build
  # shellcheck disable=SC2086
  if cmake --preset "$preset" $options >"$log" 2>&1 &&
    $politely cmake --build --preset "$preset" -j "$jobs" --target "$@" -- -k 0 >>"$log" 2>&1; then
    printf '%-24s built %27d s\n' "$preset" $(($(date +%s) - start))
  else
    report "build $preset" 0 1 "$start" "$log"
    false
  fi
}

# --- suites

# suite NAME "FILES AND FOLDERS THAT IT READS" COMMAND…: the command leaves its counts in $passed and $failed.
suite() {
  name=$1 log=$logs/$1.log start=$(date +%s) passed=0 failed=0
  # shellcheck disable=SC2086
  state=$(find $2 tests/run.sh tests/sanitizers -type f -print0 | sort -z | xargs -0 sha256sum | sha256sum)
  shift 2
  if [ -z "$all" ] && [ "$(sed -n 1p "build/passed/$name" 2>/dev/null)" = "$state" ]; then
    skipped=$(sed -n 2p "build/passed/$name")
    echo "0 0 $skipped ${unit:-}" >>"$counts"
    printf '%-24s %6d skipped: it passed here before, and its inputs are unchanged\n' "$name" "$skipped"
    return
  fi
  rm -f "build/passed/$name"
  "$@" >"$log" 2>&1 </dev/null
  [ "$failed" != 0 ] || printf '%s\n%s\n' "$state" "$passed" >"build/passed/$name"
  sed -n 's/^\(.*MESSAGE: \)\{0,1\}# \(| .*\)/\2/p' "$log"  # figures that it measured
  report "$name" "$passed" "$failed" "$start" "$log"
}

# counting UNIT suite…: for a suite whose counts are not test cases.
counting() (
  unit=$1
  shift
  "$@"
)

# take_counts EXIT PASSED FAILED: a program that crashed or ran out of time may have printed no counts.
take_counts() {
  passed=$((passed + ${2:-0})) failed=$((failed + ${3:-0}))
  if [ "$1" != 0 ] && [ "${3:-0}" = 0 ]; then failed=$((failed + 1)); fi
}

doctest() {
  $politely timeout "$longest_s" "$@" --no-colors --duration
  code=$?
  line=$(grep -a '^\[doctest\] test cases:' "$log" | tail -n 1)
  take_counts $code "$(echo "$line" | sed -n 's/.*| *\([0-9]*\) passed.*/\1/p')" "$(echo "$line" | sed -n 's/.*| *\([0-9]*\) failed.*/\1/p')"
}

# A script whose last line is "N passed, N failed".
script() {
  $politely timeout "$longest_s" "$@"
  code=$?
  line=$(tail -n 1 "$log")
  take_counts $code "$(echo "$line" | sed -n 's/^\([0-9]*\) passed.*/\1/p')" "$(echo "$line" | sed -n 's/.* \([0-9]*\) failed$/\1/p')"
}

# python_tests DIRECTORY: its test_*.py, with the Python that has the installed modules.
python_tests() {
  $politely timeout "$longest_s" "$python" -B -m unittest discover --verbose --start-directory "$1"
  code=$?
  ran=$(sed -n 's/^Ran \([0-9]*\) tests\{0,1\} in .*/\1/p' "$log")
  bad=$(sed -n 's/^\(FAIL\|ERROR\): \([^ ]*\) .*/\2/p' "$log" | sort -u | wc -l)
  [ "${ran:-0}" != 0 ] || code=1
  take_counts $code $((${ran:-0} - bad)) "$bad"
}

node_tests() {
  timeout 1500 ${screen:-} node --test --test-reporter=tap "$@"
  code=$?
  take_counts $code "$(sed -n 's/^# pass \([0-9]*\)$/\1/p' "$log" | tail -n 1)" \
    "$(sed -n 's/^# \(fail\|cancelled\) \([0-9]*\)$/\2/p' "$log" | awk '{n += $1} END {print n + 0}')"
}

# expect_exit CODE COMMAND…: one check.
expect_exit() {
  wanted=$1
  shift
  $politely timeout "$longest_s" "$@"
  code=$?
  if [ $code = "$wanted" ]; then
    passed=$((passed + 1))
  else
    failed=$((failed + 1))
    echo "-- exit $code, expected $wanted: $*"
  fi
}

scenario_runs() {
  for file in scenarios/*.toml; do expect_exit 0 "$1" run "$file" --json; done
  expect_exit 2 "$1" run no-such-file.toml
  expect_exit 2 "$1" run README.md
}

# swarm SEEDS "OPTIONS" PROTOCOL…: each seed that neither breaks nor stalls has passed.
swarm() {
  seeds=$1 fuzz_options=$2
  shift 2
  for protocol in "$@"; do
    # shellcheck disable=SC2086
    $politely timeout "$longest_s" build/native/paxoscope fuzz --protocol "$protocol" --seeds "$seeds" $fuzz_options --keep-going --json --out "$logs"
    ended=$(tail -n 1 "$log" | grep "^{\"seeds\":$seeds,")
    violations=$(echo "$ended" | sed -n 's/.*"violations":\([0-9]*\).*/\1/p')
    stalls=$(echo "$ended" | sed -n 's/.*"stalls":\([0-9]*\).*/\1/p')
    if [ -n "$ended" ]; then
      take_counts 0 $((seeds - violations - stalls)) $((violations + stalls))
    else
      take_counts 1 0 0
    fi
  done
}

desktop_window() {
  picture=$logs/desktop.png
  rm -f "$picture"
  expect_exit 0 xvfb-run -a -s "-screen 0 1600x1000x24" build/native/paxoscope-desktop --screenshot "$picture"
  expect_exit 0 test "$(stat -c %s "$picture" 2>/dev/null || echo 0)" -gt 20000
  # What Share copies of an exam opens it again.
  expect_exit 0 xvfb-run -a -s "-screen 0 1600x1000x24" build/native/paxoscope-desktop --screenshot "$picture" '#v1/exam-1-7-3'
}

# input_samples BUILD: every fuzz target's corpus and damaged copies of it.
input_samples() {
  for program in "$1"/sample-*; do
    target=${program##*/sample-}
    expect_exit 0 "$program" "tests/fuzz/corpus/$target" 200
  done
}

fuzzing() {
  for program in build/fuzz/fuzz-*; do
    target=${program##*/fuzz-}
    mkdir -p "build/fuzz/found-$target"
    expect_exit 0 "$program" -seed=1 -runs=30000 -timeout=10 -rss_limit_mb=2048 -verbosity=0 \
      -artifact_prefix="$logs/fuzz-$target-" "build/fuzz/found-$target" "tests/fuzz/corpus/$target"
  done
}

# --- what runs, and after which build

# server_suite NAME BUILD ARGUMENT…
server_suite() (
  name=$1 folder=build/$2 politely=''
  shift 2
  suite "$name" "$folder/test-native $folder/paxoscope tests/native tests/compat package-lock.json" doctest "$folder/test-native" "$@"
)

# subcommands NAME BUILD: it starts real servers, so it does not give way to the builds.
subcommands() (
  politely=''
  export PAXOSCOPE_PROGRAM="build/$2/paxoscope"
  suite "$1" "$PAXOSCOPE_PROGRAM scenarios tests/subcommands tests/compat/cluster.py web/serve.mjs package.json" python_tests tests/subcommands
)

# `paxoscope test` with our own Go Raft.
own_code_suites() (
  export PAXOSCOPE_PROGRAM=build/native/paxoscope
  inputs="$PAXOSCOPE_PROGRAM tests/own_code"
  if can_run own-code "$PAXOSCOPE_GO_BIN/go"; then suite own-code "$inputs" python_tests tests/own_code; fi
  if can_run own-code-fallback "$PAXOSCOPE_OLD_GO_BIN/go"; then suite own-code-fallback "$inputs" python_tests tests/own_code/fallback; fi
)

# `paxoscope test` with our own Maelstrom nodes. Some run in real time, so they do not give way to the builds.
node_suites() (
  politely=''
  export PAXOSCOPE_PROGRAM=build/native/paxoscope
  suite nodes "$PAXOSCOPE_PROGRAM tests/nodes web/docs/teaching.md" python_tests tests/nodes
  suite runtimes "$PAXOSCOPE_PROGRAM tests/runtimes" python_tests tests/runtimes
)

lint_suites() {
  can_run lint clang-format-14 clang-tidy-14 shellcheck mypy || return 0
  # clang-tidy needs the build's flags and generated headers, but no object file.
  build native generated-headers || return 0
  if can_run "gofmt, go vet and lint-can-fail" "$PAXOSCOPE_GO_BIN/go"; then
    meanwhile suite lint-can-fail "tests/lint .clang-tidy .clang-format eslint.config.mjs ruff.toml package-lock.json" python_tests tests/lint
  else
    set -- --skip gofmt --skip go-vet
  fi
  suite lint "$all_code" script "$python" -B tests/lint/lint.py "$@"
}

# shellcheck disable=SC2086
native_suites() {
  suite core "build/native/test-core scenarios tests/fuzz/corpus" doctest build/native/test-core
  suite scenarios "build/native/test-scenarios build/native/paxoscope scenarios" doctest build/native/test-scenarios
  suite textbook "build/native/test-textbook scenarios tests/textbook" doctest build/native/test-textbook
  suite testing build/native/test-testing doctest build/native/test-testing
  suite server-sim build/native/test-server-sim doctest build/native/test-server-sim
  suite inputs "build/native/sample-* tests/fuzz/corpus" input_samples build/native
  subcommands subcommands native
  own_code_suites
  suite ui "build/native/test-ui tests/compat" doctest build/native/test-ui
  suite toy "build/native/test-toy build/native/paxoscope-toy" doctest build/native/test-toy
  suite scramble "build/native/test-scramble build/native/paxoscope-facts" doctest build/native/test-scramble
  suite scenario-runs "build/native/paxoscope scenarios" scenario_runs build/native/paxoscope
  if can_run desktop xvfb-run; then
    suite desktop build/native/paxoscope-desktop desktop_window
  fi
  counting "fuzz seeds" suite swarm build/native/paxoscope swarm "$swarm_seeds" '' omnipaxos raft raft-prevote raft-checkquorum raft-both paxos register 2pc multipaxos vr pbft
  counting "textbook fuzz seeds" suite swarm-textbook build/native/paxoscope swarm "$swarm_seeds" --textbook omnipaxos raft paxos vr
  counting "fuzz seeds with mixed optimizations" suite swarm-optimizations build/native/paxoscope \
    swarm $((swarm_seeds / 2)) '--profile optimizations' omnipaxos raft paxos vr
  counting "server fuzz seeds" suite swarm-server build/native/paxoscope \
    swarm "$server_seeds" '--target server' raft raft-prevote raft-checkquorum raft-both omnipaxos multipaxos register
  counting "$mutation_checks" suite mutations "core tests/mutations" script tests/mutations/run.py $mutations
  suite build-scripts "CMakeLists.txt core ui/cmake web/run.sh tests/packages" python_tests tests/packages
  suite unique-names "core scenarios ui web tests/unique_names.py" script "$python" tests/unique_names.py
  politely=''
  suite compatibility "build/native/paxoscope build/native/paxoscope-desktop core tests/compat" python_tests tests/compat
  suite library "build/native/paxoscope core tests/library.sh tests/examples tests/compat" script tests/library.sh
}

start_server_suites() {
  [ -n "$deep" ] || { meanwhile server_suite native native; return; }
  meanwhile server_suite native native --test-suite-exclude='serve chaos'
  # 2,500 faults each, most of which is waiting for elections.
  for protocol in Raft OmniPaxos Multi-Paxos Registers; do
    meanwhile server_suite "faults-$protocol" native --test-suite='serve chaos' --test-case=$protocol
  done
}

# The site as it is installed, without the objects among which it is built.
page_suites() {
  rm -rf build/site
  cmake --install build/web --prefix build/site >"$logs/install-site.log"
  export PAXOSCOPE_SITE="$PWD/build/site"
  meanwhile suite manual "build/site build/native/paxoscope README.md web/docs core/examples tests" python_tests tests/docs
  meanwhile suite module "build/site build/native/paxoscope build/*/replay tests/node tests/compat scenarios web/npm web/serve.mjs" \
    node_tests tests/node/*.test.mjs
  can_run browser "$(browser_program)" || { wait_for_groups; return; }
  suite browser "build/site tests/browser package-lock.json" node_tests --test-concurrency="$browsers" tests/browser/shards/*.test.mjs
  wait_for_groups
  [ -n "$deep" ] || return 0
  suite page-benchmark "build/site tests/bench/page.mjs tests/browser/page.mjs" expect_exit 0 node tests/bench/page.mjs build/site
  screen="xvfb-run -a" suite engines "build/site tests/browser package-lock.json" node_tests tests/browser/engines/*.test.mjs
}

# The slow checks of building and installing, which belong to the deep run.
package_suites() {
  suite installs "$all_code" script tests/packages/installs.sh
  suite unjoined "$all_code" script tests/packages/unjoined.sh
  conda=$(conda_program) || conda=micromamba
  can_run "workflow and other-systems" "$conda" debootstrap || return 0
  suite workflow .github script tests/packages/workflow.sh
  if [ "$(id -u)" = 0 ]; then set -- bookworm trixie conda; else set -- conda; echo "Skipping the builds in clean Debian roots, because they require root privileges."; fi
  suite other-systems "$all_code" script tests/packages/systems.sh "$@"
}

functional_suites() {
  if [ $built = 0 ]; then
    meanwhile native_suites
    meanwhile node_suites
    start_server_suites
  fi
  [ -z "$deep" ] || { build fuzz fuzzers replay && meanwhile suite fuzzing "build/fuzz tests/fuzz/corpus" fuzzing; }
  [ -z "$deep" ] || build asan replay  # the module's state hashes are compared with those of every build
  build web site
  site_built=$?
  wait_for_groups
  # Last: the browser draws by software, on all processors.
  [ $site_built != 0 ] || page_suites
}

# provide NAME COMMAND: packages that cannot be installed are a failed test.
provide() {
  start=$(date +%s)
  "$2" || { report "$1" 0 1 "$start" /dev/null; return 1; }
  printf '%-24s there %27d s\n' "$1" $(($(date +%s) - start))
}

# Each build's suites run while the next one is built. A group that ends before its time has failed.
groups=''
meanwhile() {
  "$@" &
  groups="$groups $!"
}
wait_for_groups() {
  for group in $groups; do wait "$group" || report "a group of suites" 0 1 "$began" /dev/null; done
  groups=''
}
all_code="core scenarios ui web public tests .ci .clang-tidy .clang-format eslint.config.mjs ruff.toml package-lock.json"
native_programs="paxoscope paxoscope-desktop paxoscope-pictures test-core test-scenarios test-textbook test-testing test-server-sim test-native test-ui test-toy test-scramble samples replay"
sanitized_programs="paxoscope test-core test-scenarios test-testing test-server-sim test-native samples sanitizer-canary"
swarm_seeds=500 server_seeds=100
browsers=4  # at a time: one that does not paint waits half of its time
mutations=--check mutation_checks='mutants that still apply'
if [ -n "$deep" ]; then
  native_programs='all samples' sanitized_programs='all samples sanitizer-canary' swarm_seeds=20000 server_seeds=20000 browsers=2 mutations='' mutation_checks='mutants caught'
fi
provide "packages to compile" packages_to_compile || finish
# Installing waits for the disk most of its time, so the first build runs beside it. The build is the one in the background,
# because sudo may ask for a password.
# shellcheck disable=SC2086
if [ -n "$functional" ]; then build native $native_programs; fi &
first_build=$!
provide "other packages" other_packages || { wait; finish; }
[ -z "$functional$lint" ] || provide go go_toolchains || { wait; finish; }
wait $first_build
built=$?
[ -z "$functional" ] || functional_suites
[ -z "$lint" ] || { lint_suites; wait_for_groups; }
[ -z "$sanitize" ] || sanitizer_suites
[ -z "$deep" ] || package_suites
finish
