#!/bin/bash
# Installs each package in an empty directory outside the checkout, runs a scenario, and opens the visualizer in Chromium.
#   tests/packages/installs.sh [deb] [tar] [npm] [git] [script] [registry] [arm] [mac]      default: all
# The packages are built by web/package.sh, unless PAXOSCOPE_BUILT_PACKAGES names a directory that holds them.
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh
# shellcheck source=/dev/null
. core/cmake/install-packages.sh
. tests/packages/dependencies.sh
make_scratch
source=$PWD
packages=${PAXOSCOPE_BUILT_PACKAGES:-$source/build/packages}
version=$(node -p 'require("./package.json").version')
kinds=("$@")
[ $# != 0 ] || kinds=(deb tar npm git script registry arm mac)
PATH=${PAXOSCOPE_GO_BIN:+$PAXOSCOPE_GO_BIN:}$PATH
. tests/packages/ports.sh

prints() {
  [ "$("${@:2}")" = "$1" ]
}

# The site that the test helpers would otherwise choose must not stand in for the installed one.
visit() {
  env -u PAXOSCOPE_SITE node "$source/tests/packages/visit.mjs" quorum-loss "$@" quorum-loss --port 0 --no-browser
}

# check_prefix KIND PREFIX
check_prefix() {
  check "$1: --version" prints "paxoscope $version" "$2/bin/paxoscope" --version
  check "$1: runs a scenario" "$2/bin/paxoscope" run quorum-loss
  check "$1: shows the visualizer" visit "$2/bin/paxoscope" open
  check "$1: the desktop program draws" xvfb-run -a "$2/bin/paxoscope-desktop" quorum-loss --screenshot desktop.png
  check "$1: has its licence" test -s "$2/share/doc/paxoscope/LICENSE"
  check "$1: names the copyright holder" grep -q '^Copyright: 20.* Paxoscope' "$2/share/doc/paxoscope/copyright"
  check "$1: the man page describes serve" zgrep -q '^\.SS "paxoscope serve"' "$2"/share/man/man1/paxoscope.1*
  check "$1: has a valid menu entry" desktop-file-validate "$2/share/applications/paxoscope-desktop.desktop"
  check "$1: has the entry's icon" test -s "$2/share/icons/hicolor/scalable/apps/paxoscope.svg"
  check "$1: has the third-party licences" grep -q CLI11 "$2/share/doc/paxoscope/notices.txt"
}

# check_npm KIND WHAT_TO_INSTALL
check_npm() {
  echo '{"type": "module"}' >package.json
  check "$1: installs" npm install --no-audit --no-fund --loglevel=error "$2" || return
  cat >use.js <<'END'
import createPaxoscope from 'paxoscope';
const {Simulation} = await createPaxoscope();
const run = Simulation.fromBuiltin('quorum-loss');
run.runToEnd();
/** @type {boolean} */
const held = run.summary().expectations.length > 0 && run.summary().expectations.every((expectation) => expectation.held);
console.log(held);
END
  check "$1: runs a scenario" prints true node use.js
  check "$1: has typings" "$source/node_modules/.bin/tsc" --allowJs --checkJs --strict --noEmit --target es2022 --module nodenext use.js
  check "$1: --version" prints "paxoscope $version" npx --no -- paxoscope --version
  check "$1: shows the visualizer" visit npx --no -- paxoscope
}

# Recommendations count too, because apt installs them by default.
needs_no_graphics() {
  local needs
  needs=$(dpkg-deb --field "$1" Depends Recommends) && [[ $needs == *libc6* && ! $needs =~ libgl|libopengl|libx11|mesa|xdg-utils ]]
}

# The packages are unpacked rather than installed, so that the test leaves the machine alone.
install_deb() {
  local debs=("$packages"/paxoscope_*.deb "$packages"/paxoscope-desktop_*.deb)
  check "deb: apt can satisfy the dependencies" apt-get -qq --simulate install "${debs[@]}"
  check "deb: the server needs no graphics library" needs_no_graphics "${debs[0]}"
  check "deb: lintian finds no error and no warning" lintian --fail-on error,warning "${debs[@]}"
  check "deb: unpacks" dpkg-deb --extract "${debs[0]}" root &&
    check "deb: the desktop app unpacks" dpkg-deb --extract "${debs[1]}" root && check_prefix deb "$PWD/root/usr"
}

install_tar() {
  check "tar: unpacks" tar -xzf "$packages/paxoscope-$version"-linux-*.tar.gz && check_prefix tar "$PWD"/paxoscope-*
}

install_npm() {
  check_npm npm "$packages/paxoscope-$version.tgz"
  check "npm: installs again from the lock file" npm ci --no-audit --no-fund --loglevel=error
}

install_git() {
  export npm_config_allow_git=root  # npm 12 refuses a git URL otherwise.
  (cd "$source" && make_repository "$scratch/repository")
  check_npm git "git+file://$scratch/repository"
}

[ -n "${PAXOSCOPE_BUILT_PACKAGES:-}" ] || check "web/package.sh" web/package.sh || { finish; exit; }
for kind in "${kinds[@]}"; do
  if [ $# = 0 ] && [ -n "$(lacking "$kind")" ]; then
    echo "# | Skipped $kind, which needs $(lacking "$kind" | head -n 1)."
    continue
  fi
  mkdir -p "$scratch/$kind"
  cd "$scratch/$kind" && "install_$kind"
done
finish
