#!/bin/bash
# Other programs can use the library. This script installs it, builds core/examples by find_package, and runs them: the servers as three
# processes, one of which is killed, and the others against their output in tests/examples. It then builds the tutorial with the library
# from a git URL and from a subdirectory. The last line is "N passed, N failed".
set -u
cd "$(dirname "$0")/.."
build=${1:-build/native}
folder=$(mktemp -d)
passed=0 failed=0
children=()
patience=600  # Seconds. This guards against a hang, and no verdict depends on it.
# Compiling takes nearly all of this suite's time. -Og is quicker than -O0, because it emits far fewer functions.
compile_flags=(-Og)
"${CXX:-c++}" --version | grep -q clang || compile_flags+=(--param=ggc-min-heapsize=786432)
trap 'kill -9 "${children[@]}" 2>/dev/null; rm -rf "$folder"' EXIT

check() {  # check WHAT COMMAND…
  if "${@:2}"; then passed=$((passed + 1)); else failed=$((failed + 1)); echo "-- failed: $1"; fi
}
# is_answer PROGRAM EXPECTED ANSWER: a request that ended with an unknown outcome may have been applied as well, which
# shows in the answers of the two programs whose writes are not idempotent.
is_answer() {
  [ "$3" != "$2" ] || return 0
  [ "$unknown" -gt 0 ] || return 1
  case $1 in
    own_state_machine) [ "$2" = "12A is yours" ] && [ "$3" = "12A belongs to Ada" ] ;;
    own_storage) [ "${3#* }" = "${2#* }" ] && [ "${3%% *}" -gt "${2%% *}" ] && [ "${3%% *}" -le $((${2%% *} + unknown)) ] ;;
    *) return 1 ;;
  esac
}
# says PROGRAM ID LINE ANSWER: the first request that the cluster completes gets this answer. Until a leader is elected,
# the server prints why a request has not completed.
says() {
  local answer deadline=$((SECONDS + patience))
  while [ $SECONDS -lt $deadline ]; do
    echo "$3" >&"${inputs[$2]}"
    read -r -t $patience answer <&"${outputs[$2]}" || break
    if is_answer "$1" "$4" "$answer"; then return 0; fi
    case $answer in written | blue | "" | 12A* | [0-9]*) break ;; esac
    unknown=$((unknown + 1))
  done
  echo "-- $2 said: $answer"
  return 1
}
run() {  # run PROGRAM LINE ANSWER LINE ANSWER [LINE ANSWER]: one is asked, then another one; then the third one, when the first is dead
  inputs=() outputs=() ids=() unknown=0
  for id in 1 2 3; do
    mkfifo "$folder/$1-in$id" "$folder/$1-out$id"
    (cd "$folder" && exec "build/$1" $id) <>"$folder/$1-in$id" >"$folder/$1-out$id" &
    ids[$id]=$!
    children+=($!)
    disown  # nobody has to read that it was killed
    exec {input}<>"$folder/$1-in$id" {output}<>"$folder/$1-out$id"
    inputs[$id]=$input outputs[$id]=$output
  done
  check "$1: $2" says "$1" 1 "$2" "$3"
  check "$1: $4" says "$1" 2 "$4" "$5"
  kill -9 "${ids[1]}"
  check "$1, when one is dead: ${6:-$4}" says "$1" 3 "${6:-$4}" "${7:-$5}"
  kill -9 "${ids[2]}" "${ids[3]}"
}
# prints PROGRAM FILE [ARGUMENT…]: run in a directory of its own, the program succeeds and prints what the file holds.
prints() {
  local directory
  directory=$folder/run-$(basename "$1")
  mkdir "$directory" && cp "$examples"/*.conf "$directory" &&
    (cd "$directory" && timeout $patience "$1" "${@:3}" >output) && diff "$2" "$directory/output"
}
run_test_example() { (cd "$folder" && timeout $patience build/test_application "$@" >test-output); }
# run_examples ROOT: runs each program that was built from ROOT/core/examples.
run_examples() {
  local examples=$1/core/examples expected name arguments
  [ ! -e "$examples/tutorial.cpp" ] || run tutorial color=blue written color blue
  [ ! -e "$examples/own_state_machine.cpp" ] || run own_state_machine "12A Ada" "12A is yours" "12A Grace" "12A belongs to Ada"
  [ ! -e "$examples/own_storage.cpp" ] || run own_storage one "1 one" two "2 two" two "3 two"
  [ ! -e "$examples/test_application.cpp" ] || check "the example's state machine and storage pass their tests" run_test_example
  for expected in "$1"/tests/examples/*.txt; do
    [ -e "$expected" ] || continue
    name=$(basename "$expected" .txt)
    arguments=()
    [ "$name" != omnipaxos_async ] || arguments=(--first-start)
    check "$name prints its expected output" prints "$folder/build/$name" "$expected" "${arguments[@]}"
  done
}

# The examples open both namespaces, so a name that Node's headers declare too would be ambiguous.
with_node_headers() {
  local compile=("${CXX:-c++}" -std=c++20 "${compile_flags[@]}" -I "$folder/prefix/include" -I "$folder/prefix/include/paxoscope")
  printf '#include <paxoscope/%s>\n' node/node.h protocols.h library/paxos.h >"$folder/both.h"
  "${compile[@]}" -x c++-header "$folder/both.h" -o "$folder/both.h.gch" &&
    printf '%s\n' core/examples/{omnipaxos_*,own_sequence}.cpp |
    xargs -P "${PAXOSCOPE_JOBS:-2}" -n 1 "${compile[@]}" -fsyntax-only -include "$folder/both.h"
}
# The type is both written and read, and the compiler must still report it only once.
one_error_for_unsupported_type() {
  printf '#include <paxoscope/library/encoding.h>\nauto x = paxoscope::from_bytes<double>(paxoscope::to_bytes(0.5));\n' |
    LC_ALL=C "${CXX:-c++}" -std=c++20 -I "$folder/prefix/include" -I "$folder/prefix/include/paxoscope" -fsyntax-only -x c++ - 2>&1 |
    grep 'error:' >"$folder/errors"
  [ "$(wc -l <"$folder/errors")" -eq 1 ] && grep -q 'cannot encode this type' "$folder/errors"
}
# configure SOURCE BUILD [OPTION…]: paths in the temporary directory count as relative, so that ccache serves a later run.
configure() {
  local launcher='' linker=''
  ! command -v ccache >/dev/null || launcher="env;CCACHE_BASEDIR=$folder;CCACHE_NOHASHDIR=1;ccache"
  ! command -v ld.lld >/dev/null || linker=-fuse-ld=lld
  cmake -G Ninja -S "$1" -B "$folder/$2" -DCMAKE_CXX_FLAGS="${compile_flags[*]}" \
    -DCMAKE_CXX_COMPILER_LAUNCHER="$launcher" -DCMAKE_EXE_LINKER_FLAGS="$linker" "${@:3}"
}
# The repository holds what the library is built from, with uncommitted changes.
commit_library() {
  local git=(git -C "$folder/repository" -c user.name=test -c user.email=test@example.invalid -c commit.gpgsign=false)
  mkdir "$folder/repository" && cp -R .gitignore CMakeLists.txt package.json core "$folder/repository" &&
    "${git[@]}" init --quiet --initial-branch=main && "${git[@]}" add --all && "${git[@]}" commit --quiet --message=Snapshot
}
# builds_as_parent CMAKELISTS [OPTION…]: builds the tutorial in a project that contains the library. A second call compiles only what differs.
builds_as_parent() {
  mkdir -p "$folder/parent" && cp core/examples/tutorial.cpp "$1" "$folder/parent" && rm -f "$folder/parent/build/tutorial" &&
    configure "$folder/parent" parent/build "${@:2}" && cmake --build "$folder/parent/build" -j "${PAXOSCOPE_JOBS:-2}"
}

# history/readers, lab, teaching, tester and the job queue's <sched.h> belong to the programs: they are neither installed nor built with the library alone.
# The JSON parser is built only where nlohmann-json is found, and so is whatever includes the JSON writer.
alone() { ! grep -rn --include=*.h --include=*.cpp --exclude-dir=node --exclude-dir=examples --exclude-dir=readers --exclude-dir=lab --exclude-dir=teaching --exclude-dir=tester --exclude-dir=simulation '#include \(<.*[/.]\|"base/json_writer.h"\)' core core/server/node/*/{file_logger,output_file,private_trace,trace_file}.cpp | grep -v '<tl/expected.hpp>\|json_\(parser.cpp\|writer.h\).*<nlohmann/json.hpp>\|ordered_jobs.h.*<sched.h>\|watched_files.cpp.*<\(sys/inotify\|unistd\).h>'; }

check "without servers the library needs tl::expected and no other package" alone
check "the library is installed" cmake --install "$build" --component library --prefix "$folder/prefix"
check "the examples find it" configure core/examples build -DCMAKE_PREFIX_PATH="$folder/prefix"
check "the examples are built" cmake --build "$folder/build" -j "${PAXOSCOPE_JOBS:-2}"
# Without the programs, each check below would wait minutes for an answer.
[ $failed = 0 ] || { echo "$passed passed, $failed failed"; exit 1; }
run_examples .
restarts() { (cd "$folder/run-omnipaxos_async" && timeout $patience ../build/omnipaxos_async | grep -q "second is decided at index 4"); }
check "omnipaxos_async restarts from its files" restarts
finds_planted_bug() { ! run_test_example --bug && grep -q "failed the check 'snapshot'" "$folder/test-output"; }
has_verdict() { "$build/paxoscope" check-trace "$folder"/failure-snapshot-*.jsonl | grep -q 'restored from the snapshot'; }
check "its planted bug is found" finds_planted_bug
check "the failure's recording has the verdict" has_verdict
check "the tutorial's log file reports decisions" grep -q "server 2 has decided the log up to index 2" \
  "$folder/run-omnipaxos_tutorial/omnipaxos/logs"
traces=("$folder"/run-omnipaxos_tutorial/omnipaxos/trace-?.jsonl)
check "the tutorial's traces pass the checks" "$build/paxoscope" check-trace "${traces[@]}"
check "they have a cancelled future" grep -q '"state":"cancelled"' "${traces[@]}"
check "they have the second configuration" grep -qF '{"id":2,"members":[1,2]' "${traces[@]}"
check "the OmniPaxos examples also compile with Node's headers" with_node_headers
check "a type that cannot be encoded causes one error" one_error_for_unsupported_type

released=$folder/last-release
build_released_examples() {
  "${PAXOSCOPE_TEST_PYTHON:-python3}" -B tests/docs/last_release.py examples "$released" &&
    configure "$released/core/examples" last-release/build -DCMAKE_PREFIX_PATH="$folder/prefix" &&
    cmake --build "$released/build" -j "${PAXOSCOPE_JOBS:-2}"
}
failed_before=$failed
check "the last release's examples are built" build_released_examples
[ $failed != "$failed_before" ] || folder=$released run_examples "$released"

check "the library is committed to a repository" commit_library
check "the tutorial is built with the library from a git URL" builds_as_parent tests/packages/fetch_content/CMakeLists.txt \
  "-DPAXOSCOPE_REPOSITORY=file://$folder/repository"
[ ! -x "$folder/parent/build/tutorial" ] || folder=$folder/parent run tutorial color=red written color red
check "the tutorial is built with the library in a subdirectory" builds_as_parent tests/packages/subdirectory/CMakeLists.txt
echo "$passed passed, $failed failed"
[ $failed = 0 ]
