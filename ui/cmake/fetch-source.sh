#!/bin/sh
# fetch-source.sh PACKAGE SHA256 FOLDER [ROOT]
# Fetches a source package of Debian 13 or Ubuntu 24.04 and unpacks its upstream tarball into FOLDER. Works on any release of those
# systems: it asks the mirror that the machine's own apt entries name, through a temporary list, and changes nothing of the system.
# The system's description and keys are read below ROOT, which is / by default.
set -eu
package=$1 sha256=$2 folder=$3 root=${4:-}
give_up() {
  echo "The source package $package is not used, because $1." >&2
  exit 1
}

# shellcheck source=/dev/null
[ ! -e "$root/etc/os-release" ] || . "$root/etc/os-release"
if [ -n "${UBUNTU_CODENAME:-}" ]; then  # Systems that derive from Ubuntu set it too.
  vendor=ubuntu suite='noble universe' own_suites=$UBUNTU_CODENAME
elif [ "${ID:-}" = debian ]; then
  vendor=debian suite='trixie main' own_suites="${VERSION_CODENAME:-bookworm}|oldstable|stable|testing|unstable|sid"
else
  give_up "this system is neither Debian nor Ubuntu"
fi
keyring=$root/usr/share/keyrings/$vendor-archive-keyring.gpg
[ -e "$keyring" ] || give_up "$keyring does not exist"

mkdir -p "$(dirname "$folder")"
work=$(mktemp -d "$folder.XXXXXX")  # On the same file system, the folder appears complete or not at all.
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/lists/partial" "$work/parts" "$work/download" "$work/cache/archives/partial" "$work/unpacked"

set -- -o Dir::Etc::sourcelist="$work/own.list" -o Dir::Etc::sourceparts="$work/parts" \
  -o Dir::State::lists="$work/lists" -o Dir::Cache="$work/cache" -o Acquire::Languages=none -o Acquire::Retries=3 -qq
# As root apt drops to a user that may not write here.
[ "$(id -u)" = 0 ] && set -- "$@" -o APT::Sandbox::User=root

# Other vendors' repositories may use the same suite names; they fail the signature check, and the next mirror is tried.
mirrors=$(apt-get indextargets --no-release-info --format '$(REPO_URI) $(RELEASE) $(COMPONENT)' |
  sed -nE "s/ ($own_suites) main\$//p" | uniq)
for mirror in $mirrors; do
  echo "deb-src [signed-by=$keyring] $mirror $suite" >"$work/own.list"
  apt-get "$@" update && (cd "$work/download" && apt-get "$@" source --download-only "$package") || continue
  tarball=$(ls "$work"/download/*.orig.tar.*)
  echo "$sha256  $tarball" | sha256sum -c --status - || give_up "${tarball##*/} from $mirror has another checksum"
  tar -xf "$tarball" -C "$work/unpacked" --strip-components=1 || give_up "tar could not unpack it; that needs xz and free space"
  rm -rf "$folder"
  mv "$work/unpacked" "$folder"
  exit 0
done
give_up "no mirror among apt's sources delivered it from $suite"
