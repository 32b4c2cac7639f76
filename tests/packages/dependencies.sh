# shellcheck shell=sh
# Sourced by tests/run.sh after core/cmake/install-packages.sh. Installs what the tests need; $deep is set for the deep run.
# shellcheck disable=SC2046,SC2086,SC2154

# Debian 12 has every tool that the tests use, so there a missing one is an error. Elsewhere its suites are skipped.
is_reference_system() {
  [ "$package_source" = apt ] && grep -q '^VERSION_CODENAME=bookworm$' /etc/os-release
}

install_tools() {
  if is_reference_system; then install_packages "$@"; else install_offered_packages "$@"; fi
}

# Also sets $python to an interpreter that sees the installed modules.
packages_to_compile() {
  provide_native_tools || return
  python=python3
  [ "$package_source" = apt ] || return 0
  # shellcheck disable=SC2034
  python=/usr/bin/python3
  install_packages doctest-dev librapidcheck-dev libtomlplusplus-dev ${deep:+libbenchmark-dev} &&
    install_tools libcpp-hocon-dev libleatherman-dev libboost-regex-dev
}

other_packages() {
  provide_site_tools || return
  if [ "$package_source" = apt ]; then
    install_packages $(missing_npm) git redis-tools python3-redis curl xvfb xauth libgl1-mesa-dri libegl1 libegl-mesa0 libgles2 \
      openssl shellcheck mypy ${deep:+debootstrap dpkg-dev file} || return
    install_tools chromium chromium-headless-shell clang-format-14 clang-tidy-14 \
      ${deep:+clang-14 libclang-rt-14-dev firefox-esr webkit2gtk-driver} || return
  fi
  require_commands npm git curl openssl redis-cli timeout sha256sum || return
  cmp -s package-lock.json node_modules/.paxoscope-lock ||
    { npm ci --no-audit --no-fund --ignore-scripts --loglevel=error && cp package-lock.json node_modules/.paxoscope-lock; }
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
