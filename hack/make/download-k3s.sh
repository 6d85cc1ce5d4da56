#!/bin/sh
# Downloads K3s for this architecture and verifies its checksum: download-k3s.sh RELEASE-URL FILE
set -eu

case $(uname -m) in
x86_64) name=k3s sums=sha256sum-amd64.txt ;;
aarch64) name=k3s-arm64 sums=sha256sum-arm64.txt ;;
*) echo "cannot download K3s: architecture $(uname -m) is not supported" >&2 && exit 1 ;;
esac

mkdir -p "$(dirname "$2")"
work=$(mktemp -d "$2.XXXXXX")
trap 'rm -rf "$work"' EXIT
cd "$work"
curl -fsSL --retry 3 --remote-name-all "$1/$name" "$1/$sums"
grep " $name\$" "$sums" | sha256sum --check --quiet -
chmod +x "$name"
mv "$name" "$2"
