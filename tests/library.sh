#!/bin/bash
# Other programs can use what is built: installs it, builds core/examples by find_package, and runs them: the servers as three processes, one of
# which is killed, and the others against their output in tests/examples. The last line is "N passed, N failed".
set -u
cd "$(dirname "$0")/.."
build=${1:-build/native}
folder=$(mktemp -d)
passed=0 failed=0
children=()
trap 'kill -9 "${children[@]}" 2>/dev/null; rm -rf "$folder"' EXIT

check() {  # check WHAT COMMAND…
  if "${@:2}"; then passed=$((passed + 1)); else failed=$((failed + 1)); echo "-- failed: $1"; fi
}
# says ID LINE ANSWER: until that server gives this answer; a try that the leader's death has cut off may come again.
says() {
  for _ in $(seq 20); do
    echo "$2" >&"${inputs[$1]}"
    read -r -t 20 answer <&"${outputs[$1]}"
    [ "$answer" != "$3" ] || return 0
  done
  echo "-- $1 said: $answer"
  return 1
}
run() {  # run PROGRAM LINE ANSWER LINE ANSWER [LINE ANSWER]: one is asked, then another one; then the third one, when the first is dead
  inputs=() outputs=() ids=()
  for id in 1 2 3; do
    mkfifo "$folder/$1-in$id" "$folder/$1-out$id"
    (cd "$folder" && exec "build/$1" $id) <>"$folder/$1-in$id" >"$folder/$1-out$id" &
    ids[$id]=$!
    children+=($!)
    disown  # nobody has to read that it was killed
    exec {input}<>"$folder/$1-in$id" {output}<>"$folder/$1-out$id"
    inputs[$id]=$input outputs[$id]=$output
  done
  check "$1: $2" says 1 "$2" "$3"
  check "$1: $4" says 2 "$4" "$5"
  kill -9 "${ids[1]}"
  check "$1, when one is dead: ${6:-$4}" says 3 "${6:-$4}" "${7:-$5}"
  kill -9 "${ids[2]}" "${ids[3]}"
}
# prints PROGRAM FILE: run in a directory of its own, the program succeeds and prints what the file holds.
prints() {
  local directory
  directory=$folder/run-$(basename "$1")
  mkdir "$directory" && cp core/examples/*.conf "$directory" &&
    (cd "$directory" && timeout 120 "$1" >output) && diff "$2" "$directory/output"
}

# The examples open both namespaces, so a name that Node's headers declare too would be ambiguous.
with_node_headers() {
  printf '%s\n' core/examples/{omnipaxos_*,own_sequence}.cpp | xargs -P 2 -n 1 "${CXX:-c++}" -std=c++20 -fsyntax-only \
    -I "$folder/prefix/include" -I "$folder/prefix/include/paxoscope" -include paxoscope/node/node.h -include paxoscope/protocols.h
}

# history/readers belongs to the programs: it is neither installed nor built with the library alone.
alone() { ! grep -rn --include=*.h --include=*.cpp --exclude-dir=node --exclude-dir=examples --exclude-dir=readers '#include <.*[/.]' core | grep -v '<tl/expected.hpp>'; }

check "without servers the library needs tl::expected and no other package" alone
check "the library is installed" cmake --install "$build" --prefix "$folder/prefix"
check "the examples find it" cmake -G Ninja -S core/examples -B "$folder/build" -DCMAKE_PREFIX_PATH="$folder/prefix"
check "the examples are built" cmake --build "$folder/build"
# Without the programs, each check below would wait minutes for an answer.
[ $failed = 0 ] || { echo "$passed passed, $failed failed"; exit 1; }
run tutorial color=blue written color blue
run own_state_machine "12A Ada" "12A is yours" "12A Grace" "12A belongs to Ada"
run own_storage one "1 one" two "2 two" two "3 two"
for expected in tests/examples/*.txt; do
  name=$(basename "$expected" .txt)
  check "$name prints its expected output" prints "$folder/build/$name" "$expected"
done
check "the tutorial's log file reports decisions" grep -q "server 2 has decided the log up to index 2" \
  "$folder/run-omnipaxos_tutorial/omnipaxos/logs"
check "the OmniPaxos examples also compile with Node's headers" with_node_headers
check "a program of 9676fd3 finds the library" cmake -G Ninja -S tests/compat/9676fd3 -B "$folder/first" -DCMAKE_PREFIX_PATH="$folder/prefix"
check "a program of 9676fd3 is built" cmake --build "$folder/first"
check "it prints what it printed with 9676fd3" prints "$folder/first/program" tests/compat/9676fd3/program.txt
echo "$passed passed, $failed failed"
[ $failed = 0 ]
