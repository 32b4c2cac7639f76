#!/bin/sh
# Usage: tests/run.sh [OPTION…] [SUITE…]
#
# Installs and builds what the chosen suites need, and runs them. Without arguments, it tests every layer, but leaves out the
# long suites and those that have passed here since the last change to any file. A suite that you name always runs.
#
#   --list       list the suites, and run nothing
#   --all        run the functional suites, including the long ones, and skip nothing
#   --lint       run the linters and type checkers
#   --sanitize   run the C++ suites under AddressSanitizer and UBSan, and the threaded ones under ThreadSanitizer
#   --real-time  of the chosen suites, run only those that start servers, nodes or browsers
#   --deep       run the chosen suites at full size. Alone, it runs every suite, which takes many hours.
#
# The last line, "N passed, N failed, N skipped", counts test cases. The exit status is 1 if any failed. Logs are in build/logs/.
set -eu
cd "$(dirname "$0")/.."
. core/cmake/install-packages.sh
show_usage_if_asked tests/run.sh "$@"

case " $* " in *" --list "*) ;; *) require_build_directory ;; esac
if ! is_recent python3 3 11; then
  provide_native_tools
  require_version python3 3 11
fi
exec python3 -B tests/runner/main.py "$@"
