#!/bin/sh
# Checks for the system binaries that a target needs: deps.sh demo|demo-hosted|test|docker|vm|arm64|all.
# "all" is for the suites that need no root.
# As root on a machine with apt, it installs the missing packages. Otherwise it prints the command that installs them.
set -eu

# On Debian, only root has these directories on PATH.
PATH=$PATH:/usr/sbin:/sbin

# Each entry is BINARY:DEBIAN-PACKAGE.
needed="ip:iproute2 bwrap:bubblewrap nsenter:util-linux cloud-init:cloud-init"
[ "$1" = demo ] || needed="$needed jq:jq"
case $1 in
demo*) ;;
*)
	# The tests of the node tasks check their scripts and units.
	needed="$needed openssl:openssl curl:curl wget:wget shellcheck:shellcheck busybox:busybox systemd-analyze:systemd"
	# The plugin resolves host aliases with ssh, and the cleanup of a host removes firewall rules.
	needed="$needed ssh:openssh-client iptables:iptables"
	# Power cuts need a file system.
	needed="$needed mkfs.ext4:e2fsprogs"
	;;
esac
[ "$1" != docker ] || needed="$needed mmdebstrap:mmdebstrap setpriv:util-linux"
[ "$1" != vm ] || needed="$needed qemu-system-x86_64:qemu-system-x86"
[ "$1" != arm64 ] || needed="$needed qemu-aarch64:qemu-user"

missing=""
for entry in $needed; do
	command -v "${entry%%:*}" >/dev/null 2>&1 || missing="$missing ${entry##*:}"
done
[ "$1" != all ] || ls /usr/lib/postgresql/*/bin/postgres >/dev/null 2>&1 || missing="$missing postgresql"
[ -e /etc/ssl/certs/ca-certificates.crt ] || missing="$missing ca-certificates"
if [ "$1" = docker ]; then
	[ -e /usr/share/keyrings/debian-archive-keyring.gpg ] || missing="$missing debian-archive-keyring"
	# Each entry is LIBRARY:DEBIAN-PACKAGE. The Docker Engine binaries need these libraries.
	for entry in libdevmapper.so.1.02.1:libdevmapper1.02.1 libseccomp.so.2:libseccomp2 libsystemd.so.0:libsystemd0; do
		ldconfig -p | grep -qF "${entry%%:*} " || missing="$missing ${entry##*:}"
	done
fi

[ -n "$missing" ] || exit 0

if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1; then
	echo "installing:$missing"
	export DEBIAN_FRONTEND=noninteractive
	# shellcheck disable=SC2086 # The package list must be split into words.
	{ apt-get update -q && apt-get install -y -q --no-install-recommends $missing; } >/dev/null ||
		{ echo "apt-get could not install:$missing" >&2; exit 1; }
	exit 0
fi

cat >&2 <<EOF
The test environment needs binaries that are not installed. Install these packages
(names as in Debian and Ubuntu), then run this again:

    sudo apt-get install --no-install-recommends$missing

EOF
exit 1
