# shellcheck shell=sh
# Sourced by tests/run.sh after core/cmake/install-packages.sh. Installs what the tests need; $deep is set for the deep run.
# shellcheck disable=SC2046,SC2086,SC2154

# Prints its arguments on Debian 12, which has every tool that the tests use, so that a missing one is an error there.
required_on_debian_12() {
  if grep -qs '^VERSION_CODENAME=bookworm$' /etc/os-release; then echo "$@"; fi
}

# Also sets $python to an interpreter that sees the installed modules.
packages_to_compile() {
  optional="libcpp-hocon-dev libleatherman-dev libboost-regex-dev"
  provide_native_tools doctest-dev librapidcheck-dev libtomlplusplus-dev ${deep:+libbenchmark-dev} \
    $(required_on_debian_12 $optional) || return
  python=python3
  [ "$package_source" = apt ] || return 0
  # shellcheck disable=SC2034
  python=/usr/bin/python3
  install_offered_packages $optional
}

other_packages() {
  optional="golang-go chromium chromium-headless-shell clang-format-14 clang-tidy-14 ${deep:+clang-14 libclang-rt-14-dev firefox-esr webkit2gtk-driver ruby default-jdk-headless}"
  provide_site_tools ffmpeg git redis-tools python3-redis curl xvfb xauth libgl1-mesa-dri libegl1 libegl-mesa0 libgles2 \
    openssl shellcheck mypy ${deep:+debootstrap dpkg-dev file lintian desktop-file-utils} $(required_on_debian_12 $optional) || return
  [ "$package_source" != apt ] || install_offered_packages $optional || return
  require_commands npm git curl openssl redis-cli timeout sha256sum || return
  cmp -s package-lock.json node_modules/.paxoscope-lock ||
    { npm ci --no-audit --no-fund --ignore-scripts --loglevel=error && cp package-lock.json node_modules/.paxoscope-lock; }
}

# Prints 22 for Go 1.22, and 0 if the program does not exist.
go_minor_version() {
  GOTOOLCHAIN=local "$1" env GOVERSION 2>/dev/null | sed -n 's/^go1\.\([0-9]*\).*/\1/p' | grep . || echo 0
}

# Exports the directories of a Go with which `paxoscope test` replays exactly, and of an older one for its fallback. Either may
# not exist, in which case its suite is skipped.
go_toolchains() {
  : "${PAXOSCOPE_OLD_GO_BIN:=/usr/lib/go-1.19/bin}"  # Debian 12's golang-go
  if [ -z "${PAXOSCOPE_GO_BIN:-}" ] && [ "$(go_minor_version go)" -ge 22 ]; then
    PAXOSCOPE_GO_BIN=$(dirname "$(command -v go)")
  elif [ -z "${PAXOSCOPE_GO_BIN:-}" ]; then
    go_environment=${PAXOSCOPE_CONDA_DIR:-${XDG_CACHE_HOME:-$HOME/.cache}/paxoscope/conda}/go
    PAXOSCOPE_GO_BIN=$go_environment/bin
    if [ "$package_source" != none ] && conda_program >/dev/null; then
      create_conda_environment "$go_environment" tests/own_code/go.yml || return
    elif [ ! -x "$PAXOSCOPE_GO_BIN/go" ]; then
      echo "== No Go 1.22 or later is on the PATH. Install one, or micromamba or conda, which get it from conda-forge."
    fi
  fi
  export PAXOSCOPE_GO_BIN PAXOSCOPE_OLD_GO_BIN
}

# can_run "SUITES" COMMAND…: fails, and records the suites as skipped, if this machine lacks one of the commands.
can_run() {
  suites=$1
  shift
  for tool in "$@"; do
    has_command "$tool" && continue
    echo "$suites skipped: $tool was not found. Install it with the system's package manager."
    echo "0 0 1" >>"$counts"
    return 1
  done
}

# Prints the browser that tests/browser/page.mjs would use, or else the name of the usual one.
browser_program() {
  for browser in ${PAXOSCOPE_CHROMIUM:+"$PAXOSCOPE_CHROMIUM"} /usr/bin/chromium /usr/bin/chromium-browser /usr/bin/google-chrome; do
    if [ -x "$browser" ]; then echo "$browser" && return; fi
  done
  echo "chromium (or PAXOSCOPE_CHROMIUM)"
}
