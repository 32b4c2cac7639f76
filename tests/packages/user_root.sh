# shellcheck shell=bash
# A minimal Debian system with an ordinary user who has sudo. Sourced after checks.sh.
user=student

# make_user_root RELEASE ROOT: the package sources are those of Debian's installer and container images. Like the images, the root
# has no package lists and starts no services.
make_user_root() {
  local root=$2
  [ ! -f "$root/etc/sudoers.d/$user" ] || return 0
  # The parent directory keeps the host's users away from the root's sudo.
  install -d -m 700 "$(dirname "$root")" && make_root "$1" "$root" --include=sudo || return
  sed "s|/* $1 |-security $1-security |" "$root/etc/apt/sources.list" >"$root/etc/apt/sources.list.d/security.list" &&
    find "$root/var/lib/apt/lists" -type f -delete &&
    printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d" && chmod +x "$root/usr/sbin/policy-rc.d" &&
    in_root "$root" useradd --create-home "$user" &&
    printf 'Defaults env_keep += "http_proxy"\n%s ALL=(ALL) NOPASSWD: ALL\n' "$user" >"$root/etc/sudoers.d/$user"
}

# give_source_to_user ROOT
give_source_to_user() {
  # debootstrap writes no hosts file, and the tests and sudo look up localhost and the machine's name.
  cp /etc/hosts "$1/etc/hosts" && copy_source "$1/src" && in_root "$1" chown -R "$user:" /src "/home/$user"
}

# as_user ROOT COMMAND…
as_user() {
  in_root "$1" setpriv --reuid="$user" --regid="$user" --init-groups env HOME="/home/$user" USER="$user" LOGNAME="$user" \
    PATH=/usr/local/bin:/usr/bin:/bin ${PAXOSCOPE_JOBS:+"PAXOSCOPE_JOBS=$PAXOSCOPE_JOBS"} "${@:2}"
}
