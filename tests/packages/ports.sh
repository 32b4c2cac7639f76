# shellcheck shell=bash
# The checks of the command's own packages. Sourced by installs.sh, which calls each install_KIND in an empty directory.
# shellcheck disable=SC2154
checks=$source/tests/packages/program

# lacking KIND: prints what this machine lacks to check that kind, if anything.
lacking() {
  local system=linux-x64
  case $1 in
    script) [ "$(id -u)" != 0 ] || { has_command debootstrap && conda_program >/dev/null; } || echo 'debootstrap and conda' ;;
    registry) ;;
    arm) system=linux-arm64 && { has_command qemu-aarch64 || echo qemu-user; } ;;
    mac) system=darwin-arm64 ;;
    *) return 0 ;;
  esac
  for system in linux-x64 "$system"; do [ -f "$packages/paxoscope-cli-$version-$system.tar.gz" ] || echo "the $system archive"; done
  [ "$(go_minor_version go)" -ge 22 ] || echo 'Go 1.22'
}

# Prints the path of what the static program gives, which every other program must give too.
expected_results() {
  [ -s "$scratch/expected" ] || python3 "$checks/results.py" "$(unpacked linux-x64)" >"$scratch/expected" || rm "$scratch/expected"
  echo "$scratch/expected"
}

# unpacked SYSTEM: prints the program's path.
unpacked() {
  local name=paxoscope-cli-$version-$1
  [ -d "$scratch/$name" ] || tar -xzf "$packages/$name.tar.gz" -C "$scratch"
  echo "$scratch/$name/bin/paxoscope"
}

# with_server COMMAND…: serves the packages on loopback, at $PAXOSCOPE_RELEASE_URL, while the command runs.
with_server() {
  python3 "$source/tests/packages/with_server.py" "$packages" "$@"
}

# first_steps PROGRAM
first_steps() {
  PAXOSCOPE_PROGRAM=$1 python3 -B -m unittest discover -s "$checks"
}

# Debian 11 has an older glibc than the build, and than Ubuntu 22.04. Go and Python come from conda-forge.
install_script() {
  # shellcheck disable=SC2016
  local install='curl -fsSL "$PAXOSCOPE_RELEASE_URL/install.sh" | sh'
  if [ "$(id -u)" != 0 ]; then
    echo "# | Installing into a new home directory instead of a clean root, which requires root privileges."
    check "script: installs" with_server env "HOME=$PWD" sh -c "$install" &&
      check "script: the program works" "$checks/check.sh" "$PWD/.local/bin/paxoscope" "$(expected_results)"
    return
  fi
  check "script: Debian 11" make_root bullseye root --include=curl,procps || return
  printf 'channels: [conda-forge, nodefaults]\ndependencies: [python=3.11]\n' >python.yml
  check "script: Python" create_conda_environment "$PWD/root/opt/python" python.yml || return
  [ -d root/opt/go ] || cp -RL "$(go env GOROOT)" root/opt/go
  (cd "$source" && copy_source "$OLDPWD/root/src") && cp "$(expected_results)" root/expected
  rm -rf root/packages && cp -R "$packages" root/packages
  in_root root useradd --create-home --home-dir '/home/a student' student 2>/dev/null
  # shellcheck disable=SC2016
  check "script: the program works without root, a compiler or Node" in_root root runuser -u student -- \
    env 'HOME=/home/a student' PATH=/opt/go/bin:/opt/python/bin:/usr/bin:/bin sh -ec '
      if command -v c++ || command -v cc || command -v node; then exit 1; fi
      python3 tests/packages/with_server.py /packages sh -c "$1"
      tests/packages/program/check.sh "$HOME/.local/bin/paxoscope" /expected' sh "$install"
}

install_registry() {
  # shellcheck disable=SC2016
  local install='npm install --global --ignore-scripts --no-audit --no-fund --loglevel=error --cache cache --registry "$PAXOSCOPE_RELEASE_URL"'
  check "registry: installs" with_server sh -c "$install --prefix 'a prefix' paxoscope" || return
  check "registry: only this system's program is installed" prints paxoscope-linux-x64 ls "a prefix/lib/node_modules/paxoscope/node_modules"
  check "registry: the program works" "$checks/check.sh" "$PWD/a prefix/bin/paxoscope" "$(expected_results)"
  check "registry: the packed files install without it" npm install --global --ignore-scripts --offline --loglevel=error --cache empty \
    --prefix files "$packages/paxoscope-$version.tgz" "$packages/paxoscope-linux-x64-$version.tgz" &&
    check "registry: the packed files work" first_steps "$PWD/files/bin/paxoscope"
}

same_results_on_arm() {
  python3 "$checks/results.py" qemu-aarch64 "$(unpacked linux-arm64)" | diff "$(expected_results)" -
}

install_arm() {
  printf '#!/bin/sh\nexec qemu-aarch64 "%s" "$@"\n' "$(unpacked linux-arm64)" >paxoscope && chmod +x paxoscope
  check "arm: the same state hashes and fingerprint" same_results_on_arm
  check "arm: the first steps" first_steps "$PWD/paxoscope"
  check "arm: has the licences" grep -q '^musl$' "$scratch/paxoscope-cli-$version-linux-arm64/share/doc/paxoscope/notices.txt"
}

# A wrapper for Go repeats the tester's build for macOS, with the same overlay.
lab_builds_for_macos() {
  mkdir -p wrapper
  # shellcheck disable=SC2016
  printf '#!/bin/sh\n[ "$1" != build ] || { GOOS=darwin GOARCH=arm64 "%s" "$@" && touch "%s/built"; }\nexec "%s" "$@"\n' \
    "$(command -v go)" "$PWD" "$(command -v go)" >wrapper/go
  chmod +x wrapper/go
  PATH=$PWD/wrapper:$PATH "$(unpacked linux-x64)" test "$source/tests/tester/go/lab" --seeds 1 --out . && [ -e built ]
}

install_mac() {
  check "mac: Apple silicon" python3 "$source/tests/packages/check_mach_o.py" "$(unpacked darwin-arm64)" arm64
  check "mac: Intel" python3 "$source/tests/packages/check_mach_o.py" "$(unpacked darwin-x64)" x64
  check "mac: the Go lab builds" lab_builds_for_macos
}
