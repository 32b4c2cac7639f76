#!/bin/sh
# A node that only answers init, and starts far faster than misfit.py: printer.sh STREAM TEXT [STATUS].
# At its first request, n0 writes TEXT to the descriptor STREAM, and exits if a STATUS is given.
read -r init
name=${init#*'"dest":"'}
name=${name%%'"'*}
number=${init#*'"msg_id":'}
printf '{"src": "%s", "dest": "c0", "body": {"type": "init_ok", "in_reply_to": %s}}\n' "$name" "${number%%[!0-9]*}"
if [ "$name" = n0 ]; then
  read -r _
  printf %s "$2" >&"$1"
  [ $# -lt 3 ] || exit "$3"
fi
while read -r _; do :; done
