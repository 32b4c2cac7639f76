#!/bin/bash
# Retakes the pictures of the README and the manual from the current build, which tests/run.sh makes. Needs ImageMagick too.
#   ui/pictures/generate.sh [FILE…]      default: all of them
# PAXOSCOPE_BUILD and PAXOSCOPE_SITE name other directories than build/native and build/web.
set -eu
cd "$(dirname "$0")/../.."
export PAXOSCOPE_BUILD=${PAXOSCOPE_BUILD:-$PWD/build/native}
for program in "$PAXOSCOPE_BUILD/paxoscope" "$PAXOSCOPE_BUILD/paxoscope-desktop" xvfb-run convert node; do
  command -v "$program" >/dev/null && continue
  echo "$program was not found. Run tests/run.sh, and install ImageMagick (apt: imagemagick)." >&2
  exit 2
done
# All pictures are taken on one virtual display, so that they do not depend on the monitor.
if [ -z "${PAXOSCOPE_VIRTUAL_DISPLAY:-}" ]; then
  PAXOSCOPE_VIRTUAL_DISPLAY=1 exec xvfb-run -a -s "-screen 0 1600x1000x24" ui/pictures/generate.sh "$@"
fi
for file in "$@"; do
  grep -qF " $file " ui/pictures/generate.sh || { echo "There is no picture named $file." >&2 && exit 2; }
done
requested=" $* "
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# wanted FILE: announces the picture, or fails if only others were requested.
wanted() {
  [[ $requested == "  " || $requested == *" $1 "* ]] && echo "ui/pictures/$1"
}

# store FILE: copies a screenshot into place with a palette, which makes it a third of the size.
store() {
  convert "$scratch/$1" -strip +dither -colors 256 "PNG8:ui/pictures/$1"
}

# desktop FILE OPTION…: a screenshot of the desktop app, which draws the same screens as the page.
desktop() {
  wanted "$1" || return 0
  "$PAXOSCOPE_BUILD/paxoscope-desktop" --size 1440x900 "${@:2}" --screenshot "$scratch/$1"
  store "$1"
}

# lab FILE SCENARIO STEP OPTION…: the lab at a step of the scenario's script.
lab() {
  local presses=() step
  for ((step = 0; step < $3; ++step)); do presses+=(--press "Next step"); done
  desktop "$1" "$2" "${presses[@]}" "${@:4}"
}

# by_hand FILE LINK: Raft after two elections and a crash, with every message delivered from Pending.
by_hand() {
  local presses=(--press Pending)
  exchange() { presses+=(--press "Deliver: $1 from $2 to $3" --press "Deliver: $1 reply from $3 to $2"); }
  exchange RequestVote A B
  exchange RequestVote A C
  exchange AppendEntries A B
  exchange AppendEntries A E
  presses+=(--press Propose --press "Server A")
  exchange AppendEntries A B
  presses+=(--press Crash --press "Server A" --press "Time out: E's election timer")
  exchange RequestVote E B
  exchange RequestVote E C
  exchange RequestVote E D
  desktop "$1" "$2" "${presses[@]}"
}

# animation FILE LABEL…: the motion after each press from the lab's start, with a pause for reading the step.
animation() {
  wanted "$1" || return 0
  local presses=() frames=() stills=0 label frame
  for label in "Show: Lab" "${@:2}"; do presses+=(--press "$label"); done
  mkdir "$scratch/film"
  "$PAXOSCOPE_BUILD/paxoscope-desktop" --size 1280x720 --theme dark "${presses[@]}" --film "$scratch/film"
  # Without the bars, and smaller, all frames fit into ImageMagick's default limit on memory.
  mogrify -crop 1280x576+0+92 +repage -resize 75% "$scratch"/film/*.png
  for frame in "$scratch"/film/*.png; do
    # The first two stills are the home screen and the lab's start.
    if [[ $frame == *-still.png ]]; then
      ((++stills <= 2)) || frames+=(-delay 300 "$frame")
    elif ((stills > 2)); then
      frames+=(-delay 8 "$frame")
    fi
  done
  convert "$scratch"/film/*-still.png -append +dither -colors 96 -unique-colors "$scratch/palette.png"
  convert "${frames[@]}" -strip +dither -remap "$scratch/palette.png" -layers Optimize "ui/pictures/$1"
}

# browser FILE SCRIPT: a screenshot that needs the page itself.
browser() {
  wanted "$1" || return 0
  node "$2" "$scratch/$1"
  store "$1"
}

"$PAXOSCOPE_BUILD/paxoscope" run raft-quorum-loss --trace "$scratch/run.jsonl" --trace-format live >/dev/null

animation story.gif "Cut off the leader while it has a write" Next Next Next Next Next Next
lab main.png quorum-loss 4 --press State
lab futures.png cancelled 5 --press "More tools" --press Futures
lab reconfiguration.png replace-one 4
lab beside.png '#v1/quorum-loss/omnipaxos?right=raft-prevote' 7
desktop phone.png quorum-loss --at-event 929 --size 390x844
lab share.png quorum-loss 5 --press Share
desktop home.png --theme dark
desktop course.png --press "Show: Course"
desktop lesson.png raft-five-logs --step 3
desktop lecture.png raft-one-entry --step 3 --size 1280x720 --press Lecture
desktop practice.png '#v1/practice-1-1-10'
desktop teachers.png --press "For teachers" --press "Set an exam" --press "Topic: Leader changes" --press "Topic: Log replication"
desktop editor.png --press "For teachers" --press "Write a lesson" --press "Start writing" \
  --press "Run to the next leader" --press "Add a step"
desktop setup.png three-regions --at-us 3000000 --press Setup
by_hand pending.png '#v1/lab/raft'
desktop algorithm.png split-vote --at-event 4 --press Algorithm
desktop metrics.png '#v1/three-regions/omnipaxos?at=1000' --press "More tools" --press Metrics
desktop recording.png "$scratch/run.jsonl" --at-us 1500000
desktop own-code.png public/sample-failure.jsonl --theme dark
desktop history.png tests/pictures/stale-read.edn --size 1280x620
browser live.png tests/pictures/live_view.mjs
