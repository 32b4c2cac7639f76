# shellcheck shell=bash
# Sourced by the scripts in this directory, from the project's root.
passed=0 failed=0

# check DESCRIPTION COMMAND…
check() {
  if "${@:2}"; then
    passed=$((passed + 1))
  else
    failed=$((failed + 1))
    echo "-- failed: $1"
    return 1
  fi
}

# Prints the counts, and fails if a check has failed.
finish() {
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ]
}

# Sets $scratch. If PAXOSCOPE_SCRATCH names a directory, it is used and kept, so that an interrupted run can resume.
make_scratch() {
  scratch=${PAXOSCOPE_SCRATCH:-}
  if [ -z "$scratch" ]; then
    scratch=$(mktemp -d)
    trap 'rm -rf "$scratch"' EXIT
  fi
  mkdir -p "$scratch"
}

# copy_source DIRECTORY: copies what a clone would contain, with uncommitted changes. An earlier copy is replaced, because the build
# would compile its deleted files too; only its build directory is kept.
copy_source() {
  mkdir -p "$1"
  find "$1" -mindepth 1 -maxdepth 1 ! -name build -exec rm -rf {} +
  git ls-files -z --cached --others --exclude-standard | tar --null --ignore-failed-read -T - -cf - | tar -xf - -C "$1"
}

# make_repository DIRECTORY: the same as a git repository with the branch main.
make_repository() {
  [ -d "$1/.git" ] && return
  copy_source "$1" &&
    git -C "$1" init --quiet --initial-branch=main &&
    git -C "$1" add --all &&
    git -C "$1" -c user.name=test -c user.email=test@example.invalid -c commit.gpgsign=false commit --quiet --message=Snapshot
}

# make_root RELEASE ROOT [DEBOOTSTRAP_OPTION…]: makes a minimal Debian system, unless an earlier run has. debootstrap mounts /proc
# and /sys, so it runs in a private namespace too.
make_root() {
  [ -d "$2/src" ] ||
    { unshare --mount --propagation private debootstrap --variant=minbase "${@:3}" "$1" "$2" >/dev/null && mkdir "$2/src"; }
}

# in_root ROOT COMMAND…: the mounts exist only in a private namespace, so they end with the command, and deleting ROOT cannot
# reach the host's /dev or /proc.
in_root() {
  local variables=(HOME=/root LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin ${http_proxy:+"http_proxy=$http_proxy"})
  # Behind a proxy that inspects TLS, npm must trust the same authorities as it does outside the root.
  if [ -f "${NODE_EXTRA_CA_CERTS:-}" ]; then
    install -m 644 "$NODE_EXTRA_CA_CERTS" "$1/authorities.pem" || return
    variables+=(NODE_EXTRA_CA_CERTS=/authorities.pem)
  fi
  # shellcheck disable=SC2016
  unshare --mount --propagation private sh -ec 'mount -t proc proc "$1/proc"; mount --rbind /dev "$1/dev"; exec chroot "$@"' sh "$1" \
    env -i -C /src "${variables[@]}" "${@:2}"
}
