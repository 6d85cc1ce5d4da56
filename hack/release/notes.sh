#!/bin/sh
# Prints the notes of a release: its section of CHANGELOG.md, and the commits since the previous release that was not a candidate.
set -eu

version=$1
# A release candidate, such as v0.9.0-rc.1, has the section of its release.
section=${version%%-*}
notes=$(sed -n "/^## $section\$/,/^## /{/^## /!p;}" CHANGELOG.md)
[ -n "$notes" ] || { echo "CHANGELOG.md has no section \"## $section\"" >&2 && exit 1; }
git rev-parse --quiet --verify "refs/tags/$version" >/dev/null || { echo "The tag $version does not exist" >&2 && exit 1; }
# A release's page needs absolute links.
printf '%s\n' "$notes" | sed "s|](docs/|](https://github.com/capk3s/capk3s/blob/$version/docs/|g"

previous=$(git describe --tags --abbrev=0 --exclude='*-*' "$version^" 2>/dev/null) || exit 0
printf '\n## Commits\n\n'
git log --no-merges --format='- %s (%h)' "$previous..$version"
