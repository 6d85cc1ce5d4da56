#!/bin/sh
# Builds the root file system of "make test-cloud-init" from Debian's packages: cloud-init.sh DIRECTORY
set -eu

suite=trixie
mkdir -p "$1"
# apt downloads as an unprivileged user, who may be unable to reach the cache.
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
chmod 755 "$work"

echo "building a root file system with the cloud-init of Debian $suite"
mmdebstrap --quiet --variant=minbase --include=cloud-init,curl,wget,iproute2,procps,openssl $suite "$work/root"
rm -rf --one-file-system "${1:?}/root"
mv "$work/root" "$1/"
