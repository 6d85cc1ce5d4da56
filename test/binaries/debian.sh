#!/bin/sh
# Builds the parts of "make test-docker" and "make test-real" that come from Debian's packages: debian.sh DIRECTORY
#
#     DIRECTORY/engine      the binaries of Docker Engine
#     DIRECTORY/rootfs.tar  the root file system of the node and load balancer images
set -eu

suite=bookworm
mkdir -p "$1"
# apt downloads as an unprivileged user, who may be unable to reach the cache.
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
chmod 755 "$work"

# The packages are only unpacked. Installing them would start a daemon, and replace a Docker from another source.
echo "unpacking Docker Engine from Debian $suite"
mmdebstrap --quiet --variant=extract --include=docker.io $suite "$work/packages"
mkdir "$work/engine"
for binary in sbin/dockerd sbin/docker-proxy sbin/runc bin/docker bin/containerd bin/containerd-shim-runc-v2; do
	cp "$work/packages/usr/$binary" "$work/engine/"
done

echo "building a root file system from Debian $suite"
# Only "make test-real" needs the second list. A scenario enables the firewall that it needs.
# shellcheck disable=SC2016 # mmdebstrap expands the hook's argument.
mmdebstrap --quiet --variant=minbase --include=systemd,systemd-sysv,dbus,curl,ca-certificates,iproute2,procps,haproxy \
	--include=iptables,conntrack,kmod,libseccomp2,jq,openssh-server,sudo,cloud-init,ufw,firewalld \
	--customize-hook='chroot "$1" systemctl disable firewalld ufw' \
	$suite "$work/rootfs.tar"

rm -rf "${1:?}/engine"
mv "$work/engine" "$work/rootfs.tar" "$1/"
