#!/bin/sh
# Usage: web/packaging/publish-npm.sh TAG PACKAGES
#
# Publishes the npm packages in the directory PACKAGES, except those that the registry already has. The programs go before the
# package that lists them, because `npm ci` fails while a listed package is unpublished.
#
# In a terminal, it uses your `npm login`. In a workflow, npm tries trusted publishing and then NPM_TOKEN, and nothing is published
# unless that token is set or NPM_TRUSTED_PUBLISHING is "true". Messages are GitHub Actions annotations.
set -eu
[ $# = 2 ] || { echo 'Usage: web/packaging/publish-npm.sh TAG PACKAGES' >&2 && exit 2; }
version=${1#v}
cd "$2"
[ -f "registry/paxoscope-$version.tgz" ] || { echo "::error::$2 has no registry/paxoscope-$version.tgz. Check the tag and the directory." && exit 2; }
help='See "Setting up publishing" in web/docs/testing.md.'

if [ -n "${NPM_TOKEN:-}" ]; then
  echo "::warning::npm is withdrawing tokens that publish directly. Replace the secret NPM_TOKEN with trusted publishing. $help"
  settings=$(mktemp)
  trap 'rm -f "$settings"' EXIT
  registry=$(npm config get registry)
  # npm expands the variable itself, so the token is not written to disk.
  printf '%s\n' "registry=$registry" "${registry#*:}:_authToken=\${NPM_TOKEN}" >"$settings"
  export npm_config_userconfig="$settings"
elif [ "${GITHUB_ACTIONS:-}" = true ] && [ "${NPM_TRUSTED_PUBLISHING:-}" != true ]; then
  echo "::notice::Skipped publishing to npm, because the variable NPM_TRUSTED_PUBLISHING is not true and there is no secret NPM_TOKEN. $help"
  exit
fi

case $version in *-*) dist_tag=next ;; *) dist_tag=latest ;; esac
for package in paxoscope-[a-z]*-"$version.tgz" "registry/paxoscope-$version.tgz"; do
  [ -f "$package" ] || continue
  name=$(basename "$package" "-$version.tgz")
  if published=$(npm view "$name@$version" version 2>/dev/null) && [ -n "$published" ]; then
    echo "::notice::Skipped $name@$version, because it is already on npm."
  elif ! npm publish --tag $dist_tag "./$package"; then
    echo "::error::Publishing $name@$version failed, so the remaining packages were skipped. If the package is new, publish it by hand first. $help"
    exit 1
  fi
done
