#!/bin/sh
# Builds the guest of "make test-vm" from Debian's packages: vm.sh DIRECTORY
#
#     DIRECTORY/rootfs.tar  its root file system, with the kernel
set -eu

suite=trixie
mkdir -p "$1"
# apt downloads as an unprivileged user, who may be unable to reach the cache.
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
chmod 755 "$work"

echo "building a virtual machine from Debian $suite"
# shellcheck disable=SC2016 # mmdebstrap expands the hooks' argument.
mmdebstrap --quiet --variant=minbase --include=linux-image-cloud-amd64,initramfs-tools,systemd-sysv,udev,dbus,kmod,apparmor,nftables,iptables \
	--include=openssh-server,sudo,curl,ca-certificates,iproute2,procps \
	--customize-hook='chroot "$1" systemctl enable systemd-networkd' \
	--customize-hook='chroot "$1" systemctl mask apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer' \
	--customize-hook='chroot "$1" useradd --create-home --no-user-group admin' \
	$suite "$work/rootfs.tar"
mv "$work/rootfs.tar" "$1/"
