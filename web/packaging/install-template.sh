#!/bin/sh
# Installs or upgrades Paxoscope @VERSION@ for the current user. It needs no root, and edits no file of your shell.
#
#   PAXOSCOPE_PREFIX       where to install. Default: ~/.local
#   PAXOSCOPE_RELEASE_URL  where the release's files are, if you have a copy of them
#
# To uninstall, delete bin/paxoscope and lib/paxoscope below the prefix.

# The last line calls main, so a script that was cut short does nothing.
set -eu
umask 022

version='@VERSION@'
release_url=${PAXOSCOPE_RELEASE_URL:-'@RELEASE_URL@'}
checksums='@CHECKSUMS@'
# An upgrade deletes only a directory with this file.
marker=installed-by-script

fail() {
  printf 'install.sh: %s\n' "$*" >&2
  exit 1
}

has_command() {
  command -v "$1" >/dev/null 2>&1
}

# Prints a path as one word of a shell command.
quoted() {
  case $1 in
    *[!A-Za-z0-9_./-]*) printf "'%s'" "$(printf %s "$1" | sed "s/'/'\\\\''/g")" ;;
    *) printf %s "$1" ;;
  esac
}

# Sets $system to the name that this machine has in the release's files.
choose_system() {
  machine=$(uname -sm)
  case $machine in
    'Linux x86_64') system=linux-x64 ;;
    'Linux aarch64' | 'Linux arm64') system=linux-arm64 ;;
    'Darwin arm64') system=darwin-arm64 ;;
    'Darwin x86_64')
      # A shell under Rosetta reports an Intel processor.
      if [ "$(PATH=$PATH:/usr/sbin sysctl -n hw.optional.arm64 2>/dev/null)" = 1 ]; then system=darwin-arm64; else system=darwin-x64; fi ;;
    MINGW* | MSYS* | CYGWIN*) fail "there is no program for Windows itself. Run 'wsl --install', and then this command inside WSL." ;;
    *) fail "there is no program for $machine, only for Linux and macOS on x86-64 and 64-bit ARM. You can build one from source." ;;
  esac
  case $system in
    darwin-*) [ "$(sw_vers -productVersion | cut -d . -f 1)" -ge 12 ] || fail 'the program needs macOS 12 or later.' ;;
  esac
}

# download URL FILE
download() {
  case $(command -v curl) in
    # Ubuntu's snap of curl may not write to a hidden directory.
    '' | /snap/*)
      has_command wget || fail 'the download needs wget, or a curl that is not a snap. Install one of them.'
      wget -q -O "$2" "$1" ;;
    *) curl --fail --silent --show-error --location --output "$2" "$1" ;;
  esac
}

sha256_of() {
  if has_command sha256sum; then sha256sum <"$1"; else shasum -a 256 <"$1"; fi | cut -d ' ' -f 1
}

# Says what, if anything, keeps the name `paxoscope` from starting the new program.
explain_path() {
  found=$(command -v paxoscope || true)
  # shellcheck disable=SC3013  # Every shell has -ef.
  if [ "$found" -ef "$link" ]; then
    echo 'Try it with: paxoscope open'
    return
  fi
  directory=$(quoted "$prefix/bin")
  line="export PATH=$directory:\"\$PATH\""
  case ${SHELL:-}:$system in
    */fish:*) line="fish_add_path $directory" startup=.config/fish/config.fish ;;
    */zsh:*) startup=.zshrc ;;
    */bash:darwin-*) startup=.bash_profile ;;
    */bash:*) startup=.bashrc ;;
    *) startup=.profile ;;
  esac
  if [ -n "$found" ]; then
    printf 'Another paxoscope, %s, comes first on your PATH.\n' "$found"
  else
    printf '%s is not on your PATH.\n' "$prefix/bin"
  fi
  printf 'Run this line now, and add it to the end of ~/%s for later terminals:\n\n  %s\n\n' "$startup" "$line"
  echo 'Then try it with: paxoscope open'
}

main() {
  [ $# = 0 ] || fail 'this script takes no arguments. PAXOSCOPE_PREFIX chooses where it installs.'
  choose_system
  name=paxoscope-cli-$version-$system
  expected=$(printf '%s\n' "$checksums" | awk -v file="$name.tar.gz" '$2 == file { print $1 }')
  [ -n "$expected" ] || fail "release $version has no program for this system ($system). You can build one from source."
  [ -n "$release_url" ] || fail 'this copy belongs to no published release. Set PAXOSCOPE_RELEASE_URL to the address of its directory.'
  has_command sha256sum || has_command shasum || fail 'neither sha256sum nor shasum was found, so the download cannot be checked.'

  prefix=${PAXOSCOPE_PREFIX:-${HOME:+$HOME/.local}}
  case $prefix in /*) ;; *) fail 'set HOME or PAXOSCOPE_PREFIX to an absolute path.' ;; esac
  prefix=${prefix%/}
  link=$prefix/bin/paxoscope
  versions=$prefix/lib/paxoscope
  earlier=$(readlink "$link" 2>/dev/null || true)
  earlier=${earlier%/bin/paxoscope}
  if [ ! -f "$earlier/$marker" ] || [ "${earlier%/*}" != "$versions" ]; then
    [ ! -e "$link" ] || fail "$link was not installed by this script. Remove it, or set PAXOSCOPE_PREFIX to another directory."
    earlier=''
  fi

  # Each installation has its own directory, and replacing the link is the one step that makes it current.
  { mkdir -p "$prefix/bin" "$versions" && new=$(mktemp -d "$versions/$version.XXXXXX"); } ||
    fail "cannot write to $prefix. Set PAXOSCOPE_PREFIX to another directory."
  trap '[ "$(readlink "$link" 2>/dev/null)" = "$new/bin/paxoscope" ] || rm -rf "$new"' EXIT
  trap 'exit 1' HUP INT TERM
  url=${release_url%/}/$name.tar.gz
  printf 'Downloading %s\n' "$url"
  download "$url" "$new/download" || fail 'the download failed, and nothing was changed. Check the address and the network.'
  [ "$(sha256_of "$new/download")" = "$expected" ] ||
    fail 'the download is damaged or incomplete (its SHA-256 is wrong), and nothing was changed. Try again.'
  tar -xzf "$new/download" -C "$new" --strip-components=1 || fail "cannot unpack into $new, and nothing was changed. Is the disk full?"
  rm "$new/download"
  : >"$new/$marker"
  chmod 755 "$new"
  "$new/bin/paxoscope" --version >/dev/null </dev/null || fail 'the program does not start on this machine, and nothing was changed.'
  ln -s "$new/bin/paxoscope" "$new/link"
  mv -f "$new/link" "$link"
  [ -z "$earlier" ] || rm -rf "$earlier"

  printf 'Installed Paxoscope %s as %s.\n' "$version" "$link"
  [ -z "$earlier" ] || echo 'If "paxoscope open" is running, restart it: the old files are gone.'
  printf 'To uninstall it: rm -r %s %s\n\n' "$(quoted "$link")" "$(quoted "$versions")"
  explain_path
}

{ main "$@"; }
