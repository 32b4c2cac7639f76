#!/bin/sh
# Usage: web/packaging/write-index.sh PACKAGES
#
# Writes everything that lists the programs in the directory PACKAGES: install.sh, SHA256SUMS, and in registry/ the npm package
# with its optionalDependencies. The release workflow runs it again once it knows which programs have passed their checks.
# PAXOSCOPE_RELEASE_URL is the address at which the files will be published, and PAXOSCOPE_REPOSITORY_URL that of the repository.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
version=$(cd "$here/../.." && node -p 'require("./package.json").version')
url=${PAXOSCOPE_RELEASE_URL:-}
case $url in
  *[!A-Za-z0-9:/._~%+@-]*) echo "PAXOSCOPE_RELEASE_URL may contain only letters, digits and :/._~%+@-" >&2 && exit 2 ;;
esac
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
cd "$1"

# The registry refuses an archive with entries for directories.
repack() {
  (cd "$stage" && find package -type f | LC_ALL=C sort | tar --owner=0 --group=0 --numeric-owner -czf - -T -)
}

# The scripts are for a checkout, and npm would warn that it has not run them.
tar -xzf "paxoscope-$version.tgz" -C "$stage"
(cd "$stage/package" && npm pkg delete scripts)
# Trusted publishing refuses a package that does not name the repository that publishes it.
[ -z "${PAXOSCOPE_REPOSITORY_URL:-}" ] ||
  (cd "$stage/package" && npm pkg set repository.type=git "repository.url=git+$PAXOSCOPE_REPOSITORY_URL.git")
repack >"paxoscope-$version.tgz"

# Only the registry's copy lists the programs, because `npm ci` fails if an optional dependency has not been published.
: >"$stage/checksums"
for archive in "paxoscope-cli-$version"-*.tar.gz; do
  [ -f "$archive" ] || continue
  system=${archive#"paxoscope-cli-$version-"}
  (cd "$stage/package" && npm pkg set "optionalDependencies.paxoscope-${system%.tar.gz}=$version")
  sha256sum "$archive" >>"$stage/checksums"
done
mkdir -p registry
repack >"registry/paxoscope-$version.tgz"

checksums=$(sed 's/$/\\n/' "$stage/checksums" | tr -d '\n')
sed "s|@VERSION@|$version|; s|@RELEASE_URL@|$url|; s|@CHECKSUMS@|$checksums|" "$here/install-template.sh" >install.sh
sha256sum install.sh paxoscope* >SHA256SUMS
