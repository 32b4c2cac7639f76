# shellcheck shell=sh
# The recipes of tests/runner/tools.py, which sources this file after core/cmake/install-packages.sh. Each installs what is missing.
# shellcheck disable=SC2046,SC2154

# Exports an interpreter that sees the installed modules.
choose_test_python() {
  choose_package_source || return
  export PAXOSCOPE_TEST_PYTHON=python3
  case $package_source in
    apt) install_packages python3 && PAXOSCOPE_TEST_PYTHON=/usr/bin/python3 ;;
    conda) use_conda_environment ;;
  esac
}

# provide_packages APT_PACKAGE…: Debian 12 has every tool that the tests use, so a missing one is an error there. Elsewhere, the
# suites that need it are skipped.
provide_packages() {
  [ "$package_source" = apt ] || return 0
  if grep -qs '^VERSION_CODENAME=bookworm$' /etc/os-release; then
    install_packages "$@" && return
    case " $* " in
      *" clang-tidy-22 "*) apt_offers clang-tidy-22 || echo "clang-tidy-22 needs bookworm-security among apt's sources." >&2 ;;
    esac
    return 1
  fi
  # A new container has no package lists, so it would seem to offer nothing.
  [ -z "$(not_installed "$@")" ] || [ -n "$(apt-get indextargets)" ] || update_package_lists
  install_offered_packages "$@"
}

provide_test_compiler() {
  provide_native_tools doctest-dev librapidcheck-dev libtomlplusplus-dev &&
    provide_packages libasio-dev libcpp-hocon-dev libleatherman-dev libboost-regex-dev
}

provide_node() {
  provide_packages $(missing_node) $(missing_npm)
}

provide_node_modules() {
  has_command npm || return 0
  cmp -s package-lock.json node_modules/.paxoscope-lock ||
    { npm ci --no-audit --no-fund --ignore-scripts --loglevel=error && cp package-lock.json node_modules/.paxoscope-lock; } ||
    report_error "npm could not install the test tools in package-lock.json. Correct what it reports above, and try again." \
      "It needs access to the registry that 'npm config get registry' names; npm_config_registry chooses another."
}

# Prints 22 for Go 1.22, and 0 if the program does not exist.
go_minor_version() {
  GOTOOLCHAIN=local "$1" env GOVERSION 2>/dev/null | sed -n 's/^go1\.\([0-9]*\).*/\1/p' | grep . || echo 0
}

# Exports the directory of a Go with which `paxoscope test` replays exactly. If it cannot be installed, the directory does not exist.
provide_go() {
  if [ -z "${PAXOSCOPE_GO_BIN:-}" ] && [ "$(go_minor_version go)" -ge 22 ]; then
    PAXOSCOPE_GO_BIN=$(dirname "$(command -v go)")
  elif [ -z "${PAXOSCOPE_GO_BIN:-}" ]; then
    go_environment=$environments/go
    PAXOSCOPE_GO_BIN=$go_environment/bin
    if [ "$package_source" != none ] && conda_program >/dev/null; then
      create_conda_environment "$go_environment" tests/tester/go/go.yml ||
        report_error "That environment only provides Go. You can put Go 1.22 or later on the PATH instead." || return
    elif [ ! -x "$PAXOSCOPE_GO_BIN/go" ]; then
      echo "== No Go 1.22 or later is on the PATH. Install one, or micromamba or conda, which get it from conda-forge."
    fi
  fi
  export PAXOSCOPE_GO_BIN
}

# Exports the directory of an older Go, for the fallback of `paxoscope test`. The default is Debian 12's golang-go.
provide_old_go() {
  export PAXOSCOPE_OLD_GO_BIN="${PAXOSCOPE_OLD_GO_BIN:-/usr/lib/go-1.19/bin}"
}
