#!/bin/bash
# Usage: tests/packages/minimal_root.sh [--ccache DIRECTORY] [COMMAND…]
#
# Checks that the project installs everything that it uses. It makes a minimal Debian 12 root, and runs `web/run.sh --build`,
# `tests/run.sh` and `tests/run.sh --lint` there as a user with sudo. It needs root privileges, debootstrap and git.
#
#   --ccache DIRECTORY   start from a copy of this compiler cache, which helps if it was filled with the same Debian packages
#   COMMAND…             run these shell commands instead, one per argument
#
# If PAXOSCOPE_SCRATCH names a directory, the root is kept in its subdirectory minimal/root, and the next run continues with it.
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh
. tests/packages/user_root.sh
# shellcheck source=/dev/null
. core/cmake/install-packages.sh
show_usage_if_asked tests/packages/minimal_root.sh "$@"

refuse() {
  echo "minimal_root.sh: $1. See tests/packages/minimal_root.sh --help." >&2
  exit 2
}

cache=''
if [ "${1:-}" = --ccache ]; then
  [ -d "${2:-}" ] || refuse "an existing directory must follow --ccache"
  cache=$2
  shift 2
fi
[[ ${1:-} != -* ]] || refuse "there is no option '$1'"
[ "$(id -u)" = 0 ] || refuse "debootstrap and chroot need root privileges"
[ $# != 0 ] || set -- 'web/run.sh --build' tests/run.sh 'tests/run.sh --lint'

make_scratch
root=$scratch/minimal/root

copy_inputs() {
  local cache_copy=$root/home/$user/.cache/ccache
  [ -z "$cache" ] || { mkdir -p "$cache_copy" && cp -au "$cache/." "$cache_copy"; } || return
  give_source_to_user "$root"
}

if check "the minimal root is made" make_user_root bookworm "$root" && check "the source is copied" copy_inputs; then
  for command in "$@"; do
    echo "== As $user in the minimal root: $command"
    check "$command" as_user "$root" sh -c "$command"
  done
fi
finish
