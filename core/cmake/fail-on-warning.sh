#!/bin/sh
# Runs a compiler through the compiler cache, and fails if the command has -Werror but prints a warning.
# The cache ignores -Werror, so that builds with and without it share their objects. It repeats an object's warnings, but not as errors.
case " $* " in *" -Werror "*) ;; *) exec "$@" ;; esac
status=0
messages=$("$@" 2>&1) || status=$?
[ -z "$messages" ] || printf '%s\n' "$messages" >&2
case $status$messages in
  0*warning:* | 0*"[-W"*) echo "error: warnings are errors in this build" >&2 && exit 1 ;;
esac
exit "$status"
