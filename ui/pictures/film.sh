#!/bin/sh
# Draws the manual's moving picture, the first steps of lesson 1, into ui/pictures/lesson.gif. Needs ImageMagick, Xvfb and
# build/native/paxoscope-desktop.
set -eu
cd "$(dirname "$0")/../.."
frames=$(mktemp -d)
trap 'rm -rf "$frames"' EXIT

xvfb-run -a -s "-screen 0 1280x1024x24" build/native/paxoscope-desktop raft-one-entry --size 960x600 --scale 1 --film "$frames" \
  --press Next --press Next --press Next --press "Show what happens" --press Next

set --
for frame in "$frames"/*.png; do
  case $frame in
    *-still.png) set -- "$@" -delay 400 "$frame" ;;  # hundredths of a second, long enough to read
    *[02468].png) set -- "$@" -delay 16 "$frame" ;;  # every other one of twelve a second
  esac
done
convert "$@" +dither -colors 64 -layers optimize -loop 0 ui/pictures/lesson.gif
ls -l ui/pictures/lesson.gif
