#!/bin/sh
# Prints the notes of a release: its section of CHANGELOG.md, and the commits since the previous release.
set -eu

version=$1
notes=$(sed -n "/^## $version\$/,/^## /{/^## /!p}" CHANGELOG.md)
[ -n "$notes" ] || { echo "CHANGELOG.md has no section \"## $version\"" >&2 && exit 1; }
# A release's page needs absolute links.
printf '%s\n' "$notes" | sed "s|](docs/|](https://github.com/capk3s/capk3s/blob/$version/docs/|g"

previous=$(git describe --tags --abbrev=0 "$version^" 2>/dev/null) || exit 0
printf '\n## Commits\n\n'
git log --no-merges --format='- %s (%h)' "$previous..$version"
