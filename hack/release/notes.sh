#!/bin/sh
# Prints the notes of a release: its section of CHANGELOG.md, and the commits since the previous release.
set -eu

version=$1
notes=$(sed -n "/^## $version\$/,/^## /{/^## /!p}" CHANGELOG.md)
[ -n "$notes" ] || { echo "CHANGELOG.md has no section \"## $version\"" >&2 && exit 1; }
printf '%s\n' "$notes"

previous=$(git describe --tags --abbrev=0 "$version^" 2>/dev/null) || exit 0
printf '\n## Commits\n\n'
git log --no-merges --format='- %s (%h)' "$previous..$version"
