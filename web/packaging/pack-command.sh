#!/bin/sh
# Usage: web/packaging/pack-command.sh SYSTEM BUILD SITE OUTPUT
#
# Packs the command that was built for SYSTEM (such as darwin-arm64) in the directory BUILD. Writes an archive with the site
# in SITE, which install.sh downloads, and an npm package without the site, to the directory OUTPUT.
# PAXOSCOPE_REPOSITORY_URL is the repository that the npm package names, for trusted publishing.
set -eu
system=$1 build=$2 site=$3 output=$4
source=$(dirname "$0")/../..
version=$(cd "$source" && node -p 'require("./package.json").version')
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT

name=paxoscope-cli-$version-$system
mkdir -p "$stage/$name/bin" "$stage/$name/share/paxoscope" "$stage/$name/share/doc/paxoscope" "$stage/npm/bin"
cp "$build/paxoscope" "$stage/$name/bin"
cp -R "$site" "$stage/$name/share/paxoscope/site"
cp "$source/LICENSE" "$build/notices.txt" "$stage/$name/share/doc/paxoscope"
tar -C "$stage" --sort=name --owner=0 --group=0 --numeric-owner --mode=u+w,go-w,a+rX -cf "$stage/archive" "$name"
gzip -9n <"$stage/archive" >"$output/$name.tar.gz"

cp "$build/paxoscope" "$stage/npm/bin"
cp "$source/LICENSE" "$build/notices.txt" "$stage/npm"
cat >"$stage/npm/package.json" <<END
{
  "name": "paxoscope-$system",
  "version": "$version",
  "description": "The native program of the package paxoscope, for $system",
  "license": "Apache-2.0",
  "os": ["${system%-*}"],
  "cpu": ["${system#*-}"],
  "preferUnplugged": true
}
END
[ -z "${PAXOSCOPE_REPOSITORY_URL:-}" ] ||
  (cd "$stage/npm" && npm pkg set repository.type=git "repository.url=git+$PAXOSCOPE_REPOSITORY_URL.git")
npm pack --loglevel=error --pack-destination "$output" "$stage/npm" >/dev/null
