#!/bin/sh
# Unpacks containerd, runc, the CNI plugins and a static BusyBox from the distribution's packages: runtime.sh DIRECTORY
#
# The packages are not installed, because that would start a daemon and replace a containerd from another source.
# apt gets its own package lists, so the script needs no root.
set -eu

if ! command -v apt-get >/dev/null 2>&1; then
	echo "The tests with real pods need apt-get. Without it, copy containerd, containerd-shim-runc-v2, ctr, runc," >&2
	echo "a static busybox, and the CNI plugins bridge, host-local and loopback to $1." >&2
	exit 1
fi

# apt downloads as an unprivileged user, who may be unable to reach the cache.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
mkdir -p "$work/lists/partial" "$work/cache" "$work/packages" "$work/runtime"

private_apt() {
	apt-get -qq -o Dir::State::Lists="$work/lists" -o Dir::Cache="$work/cache" -o APT::Sandbox::User="$(id -un)" "$@"
}

echo "unpacking containerd, runc, the CNI plugins and BusyBox"
private_apt update
(cd "$work/packages" && private_apt download containerd runc containernetworking-plugins busybox-static)
for package in "$work"/packages/*.deb; do
	dpkg-deb --extract "$package" "$work/files"
done
for binary in containerd containerd-shim-runc-v2 ctr runc busybox bridge host-local loopback; do
	cp "$(find "$work/files" -type f -name "$binary" -perm -u+x | head -n 1)" "$work/runtime/"
done

mkdir -p "$(dirname "$1")"
rm -rf "$1" "$1.tmp"
mv "$work/runtime" "$1.tmp"
mv "$1.tmp" "$1"
