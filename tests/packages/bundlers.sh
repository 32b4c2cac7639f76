#!/bin/bash
# Installs the packed JavaScript API and the bundlers from npm in an empty project, and runs each bundler's output in Chromium.
# The package is made from the built site (PAXOSCOPE_SITE), unless PAXOSCOPE_BUILT_PACKAGES names a directory that holds it.
set -u
cd "$(dirname "$0")/../.." || exit
. tests/packages/checks.sh
make_scratch
source=$PWD
packages=${PAXOSCOPE_BUILT_PACKAGES:-$scratch}
version=$(node -p 'require("./package.json").version')

pack() {
  node --input-type=module --eval "(await import('./tests/web/module/npm_package.mjs')).writePackage(process.argv[1])" "$scratch/package" &&
    (cd "$scratch/package" && npm pack --loglevel=error --pack-destination "$scratch" >/dev/null)
}

bundlers=(webpack@5.114.5 webpack-dev-server@5.2.7 esbuild@0.28.2)
cases=(webpack-dev webpack-build esbuild-dev esbuild-build esbuild-esm esbuild-file esbuild-missing esbuild-inline)
if node -e 'process.exit(process.features.require_module ? 0 : 1)'; then
  bundlers+=(vite7@npm:vite@7.3.8 vite8@npm:vite@8.4.6)
  cases+=(vite7-dev vite7-build vite8-dev vite8-build)
else
  echo "# | Skipped Vite, which needs Node 20.19, or 22.12 or later."
fi

[ -n "${PAXOSCOPE_BUILT_PACKAGES:-}" ] || check "packs" pack || { finish; exit; }
mkdir -p "$scratch/project"
cd "$scratch/project" || exit
echo '{"type": "module"}' >package.json
check "installs" npm install --no-audit --no-fund --loglevel=error "$packages/paxoscope-$version.tgz" "${bundlers[@]}" || { finish; exit; }
for name in "${cases[@]}"; do
  check "$name" node "$source/tests/packages/bundle.mjs" "$name"
done
finish
