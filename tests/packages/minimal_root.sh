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
user=student

# The package sources are those of Debian's installer and container images. Like the images, the root has no package lists and
# starts no services.
make_minimal_root() {
  [ ! -f "$root/etc/sudoers.d/$user" ] || return 0
  # The parent directory keeps the host's users away from the root's sudo.
  install -d -m 700 "$scratch/minimal" && make_root bookworm "$root" --include=sudo || return
  sed 's|/* bookworm |-security bookworm-security |' "$root/etc/apt/sources.list" >"$root/etc/apt/sources.list.d/security.list" &&
    find "$root/var/lib/apt/lists" -type f -delete &&
    printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d" && chmod +x "$root/usr/sbin/policy-rc.d" &&
    in_root "$root" useradd --create-home "$user" &&
    printf 'Defaults env_keep += "http_proxy"\n%s ALL=(ALL) NOPASSWD: ALL\n' "$user" >"$root/etc/sudoers.d/$user"
}

copy_inputs() {
  local cache_copy=$root/home/$user/.cache/ccache
  [ -z "$cache" ] || { mkdir -p "$cache_copy" && cp -au "$cache/." "$cache_copy"; } || return
  # debootstrap writes no hosts file, and the tests and sudo look up localhost and the machine's name.
  cp /etc/hosts "$root/etc/hosts" && copy_source "$root/src" && in_root "$root" chown -R "$user:" /src "/home/$user"
}

as_user() {
  in_root "$root" setpriv --reuid="$user" --regid="$user" --init-groups env HOME="/home/$user" USER="$user" LOGNAME="$user" \
    PATH=/usr/local/bin:/usr/bin:/bin ${PAXOSCOPE_JOBS:+"PAXOSCOPE_JOBS=$PAXOSCOPE_JOBS"} sh -c "$1"
}

if check "the minimal root is made" make_minimal_root && check "the source is copied" copy_inputs; then
  for command in "$@"; do
    echo "== As $user in the minimal root: $command"
    check "$command" as_user "$command"
  done
fi
finish
