#!/bin/sh
# Usage: web/packaging/publish-release.sh TAG PACKAGES
#
# Uploads the files in the directory PACKAGES to TAG's GitHub release, which stays a draft until all are there. Run it again to
# finish an interrupted upload. It never changes a complete, published release, whose checksums users may have recorded.
# PAXOSCOPE_RELEASE_URL is the address at which the files will be published. Messages are GitHub Actions annotations.
set -eu
tag=$1 packages=$2
notes="Install or upgrade with \`curl -fsSL $PAXOSCOPE_RELEASE_URL/install.sh | sh\`. Do not download a Mac archive in a browser: macOS blocks it."
case $tag in *-*) prerelease=true ;; *) prerelease=false ;; esac

# Sets `release` to the line "true" for a draft or "false" otherwise, followed by the names of its files.
if release=$(gh release view "$tag" --json isDraft,assets --jq '.isDraft, .assets[].name' 2>&1); then
  if echo "$release" | grep -qx true; then state=draft; else state=published; fi
else
  case $release in
    *'release not found'*) state=absent ;;
    *) echo "::error::The release $tag could not be looked up. Run this job again. $release" && exit 1 ;;
  esac
fi
if [ "$state" = published ] && echo "$release" | grep -qxF install.sh; then
  echo "::notice::Skipped the upload, because the release $tag is already published with its files."
  exit
fi

for system in darwin-arm64 darwin-x64; do
  grep -q "$system" "$packages/SHA256SUMS" && continue
  echo "::warning::The program for $system failed its checks, and is not published."
  notes="$notes There is no program for $system, because it failed its checks."
done

case $state in
  absent) gh release create "$tag" --draft --verify-tag --generate-notes --notes "$notes" ;;
  draft) echo "::notice::Skipped writing the notes, because $tag already has a draft. Check that they say: $notes" ;;
  published) echo "::warning::The release $tag was published without its files, which cannot be added if it is immutable. Its notes should say: $notes" ;;
esac

# An earlier attempt may have uploaded a program that has failed its checks since.
for name in $(echo "$release" | grep -E '^paxoscope-.*darwin-(arm64|x64)'); do
  [ -f "$packages/$name" ] || gh release delete-asset "$tag" "$name" --yes
done
# install.sh goes last, so that a release that has it is complete.
gh release upload "$tag" "$packages/SHA256SUMS" "$packages"/paxoscope* --clobber
gh release upload "$tag" "$packages/install.sh" --clobber
[ "$state" = published ] || gh release edit "$tag" --draft=false --prerelease=$prerelease
