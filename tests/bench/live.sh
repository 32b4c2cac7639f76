#!/bin/bash
# Measures what the live view costs: SETs per second on three servers, in paired rounds.
#   tests/bench/live.sh BASELINE [ROUNDS]
# BASELINE is a paxoscope program without the live view, such as that of release 94a3fe2. The other rows use
# build/native/paxoscope: with nobody watching, with a watcher that has stopped reading, and with one that saves every event.
# Needs redis-benchmark (apt-get install redis-tools).
set -eu
baseline=$(realpath "${1:?usage: live.sh BASELINE [ROUNDS]}")
rounds=${2:-7}
cd "$(dirname "$0")/../.."
program=$PWD/build/native/paxoscope
directory=$(mktemp -d)
stop_jobs() {
  jobs -p | xargs -r kill -9
  wait
} 2>/dev/null
trap 'stop_jobs; rm -rf "$directory"' EXIT

measure() {
  local server=$program leader
  [ "$1" != baseline ] || server=$baseline
  for id in 1 2 3; do
    "$server" serve --id "$id" --peers 1=7741,2=7742,3=7743 --data "$directory/data/$id" >/dev/null &
  done
  until [ "$(redis-cli -p 8741 SET ready yes 2>/dev/null)" = OK ]; do sleep 0.1; done
  leader=$(redis-cli -p 8741 INFO | sed -n 's/^leader:\([0-9]\).*/\1/p')
  if [ "$1" = stalled ] || [ "$1" = watched ]; then
    "$program" watch --peers 7741 --save /dev/null >/dev/null &
    sleep 0.5
    [ "$1" = watched ] || kill -STOP $!
  fi
  redis-benchmark -p "874$leader" -t set -n 60000 -c 50 -d 100 -r 1000 --csv 2>/dev/null |
    awk -F'"' '$2 == "SET" {print $4}' >>"$directory/$1"
  stop_jobs
  rm -rf "$directory/data"
}

median() { sort -g | awk '{value[NR] = $1} END {print value[int((NR + 1) / 2)]}'; }

cases="baseline unwatched stalled watched"
for _ in $(seq "$rounds"); do
  for case in $cases; do
    mkdir "$directory/data"
    measure "$case"
  done
done
for case in $cases; do
  ratio=$(paste "$directory/$case" "$directory/baseline" | awk '{print $1 / $2}' | median)
  printf '%-10s %8.0f SET/s  %.3f of the baseline\n' "$case" "$(median <"$directory/$case")" "$ratio"
done
