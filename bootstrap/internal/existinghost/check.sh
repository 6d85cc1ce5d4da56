# Checks that depend on the spec. They run after preK3sCommands, which may repair a host, and before K3s is installed.

require_downloader() {
	command -v curl >/dev/null || command -v wget >/dev/null || fail "the host has neither curl nor wget to download K3s. Install curl"
	command -v sha256sum >/dev/null || fail "the host has no sha256sum to verify K3s. Install it"
}

# nearest_directory PATH prints a directory, or its nearest parent that exists.
nearest_directory() {
	if [ -d "$1/" ]; then echo "$1/"; else nearest_directory "${1%/*}"; fi
}

# create_probe PATH prints a new file in the nearest directory. Its name is unique, because two commands can check a host at once.
create_probe() {
	mktemp "$(nearest_directory "$1").capk3s-probe.XXXXXX"
}

is_writable() {
	probe=$(create_probe "$1" 2>/dev/null) && rm "$probe"
}

# require_writable DIRECTORY REMEDY
require_writable() {
	is_writable "$1" || fail "the directory $1 is read-only. $2"
}

# The install script uses /opt/bin if the default directory is read-only.
require_writable_bin() {
	if [ "$bin" != /usr/local/bin ] || [ ! -d /opt/bin ] || ! is_writable /opt/bin; then
		require_writable "$bin" "Set INSTALL_K3S_BIN_DIR in install.environment to a writable directory"
	fi
}

# require_space PERCENT fails unless the data directory has that share of its disk, and room for K3s and its first images.
require_space() {
	df -Pk "$(nearest_directory "$data")" | awk -v percent="$1" 'END { exit ($(NF - 2) < 1048576 || $(NF - 2) * 100 < $(NF - 4) * percent) }' ||
		fail "the disk of $data is nearly full. Free at least 1 GiB and 5 percent of it, or set agentConfig.dataDir"
}

# is_configured PATTERN [PATH...] searches the settings of this machine. Before its bootstrap, any such files belong to a previous machine.
is_configured() {
	[ -n "${has_own_files:-}" ] && grep -Eqrs "$@" /etc/rancher/k3s "$data/agent/etc/kubelet.conf.d"
}

require_cgroup_v2() {
	! has_cgroup_v1 || is_configured 'failCgroupV1"?: *false|fail-cgroupv1=false' ||
		fail "the host has cgroup v1, with which K3s does not start from version 1.35 on. Boot it with systemd.unified_cgroup_hierarchy=1," \
			"or set failCgroupV1 to false in agentConfig.kubeletConfiguration"
}

# warn_about_ingress_port PORT
warn_about_ingress_port() {
	! is_listening tcp "$1" ||
		warn "a program listens on port $1/tcp, but Traefik gets its connections unless the servers disable traefik or servicelb." \
			"Move the program to a different port, or set serverConfig.disableComponents of the control plane"
}

# Flannel reuses the interface of an earlier installation.
require_free_vxlan_port() {
	[ -e /sys/class/net/flannel.1 ] || require_free_port udp 8472
}

# The kubelet opens /dev/kmsg, which system containers lack. A unit of the host may create it.
require_kernel_log() {
	[ -e /dev/kmsg ] || is_configured 'kmsg|KubeletInUserNamespace' "$units"/k3s*.d ||
		fail "the host has no /dev/kmsg, without which the kubelet does not start. In a system container, run:" \
			"echo 'L /dev/kmsg - - - - /dev/console' | sudo tee /etc/tmpfiles.d/kmsg.conf && sudo systemd-tmpfiles --create"
}

require_writable_units() {
	[ ! -d /run/systemd/system ] || require_writable "$units" "K3s' install script writes its unit there. Use a system on which that directory is writable"
}

# K3s unpacks its programs into the data directory.
require_executable_data() {
	probe=$(create_probe "$data")
	echo '#!/bin/sh' >"$probe"
	chmod 700 "$probe"
	status=0
	"$probe" 2>/dev/null || status=$?
	rm "$probe"
	[ $status != 126 ] || fail "the file system of $data is mounted with noexec, but K3s runs programs from there. Remove that option, or set agentConfig.dataDir"
}

# file_system_of DIRECTORY prints its type.
file_system_of() {
	df -PT "$(nearest_directory "$1")" 2>/dev/null | awk 'END { print $2 }'
}

# require_overlay mounts an overlay as containerd does, unless the file system is known to support it. Users of ZFS mount a
# different file system at containerd's root.
require_overlay() {
	root=$data/agent/containerd
	type=$(file_system_of "$root")
	case $type in
	'' | ext[34] | xfs | btrfs | f2fs) return 0 ;;
	esac
	unshare -m true 2>/dev/null || return 0
	probe=$(mktemp -d "$(nearest_directory "$root").capk3s-XXXXXX")
	status=0
	(cd "$probe" && mkdir lower upper work merged && unshare -m mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work overlay merged) >/dev/null 2>&1 || status=$?
	rm -rf "$probe"
	[ $status = 0 ] || fail "the file system of $root ($type) cannot hold containerd's overlay mounts. Set agentConfig.dataDir to a directory on ext4 or XFS," \
		"or set snapshotter to native in agentConfig.extraConfig"
}

warn_about_volatile_data() {
	case $(file_system_of "$data") in
	tmpfs | ramfs) warn "$data is in memory, so a reboot erases it. Set agentConfig.dataDir to a directory on a disk" ;;
	esac
}

# lacks_module NAME succeeds if the kernel may lack a module. It prints "certainly" if the kernel's own index lacks it.
lacks_module() {
	[ -d /sys/module ] && [ ! -d "/sys/module/$1" ] && lsmod >/dev/null 2>&1 || return 1
	! said=$(LC_ALL=C modprobe -n "$1" 2>&1) || return 1
	# A container uses the modules of its host.
	[ ! -e "${said##* not found in directory }/modules.dep" ] || systemd-detect-virt --quiet --container 2>/dev/null || echo certainly
}

# check_modules REQUIRED EXPECTED fails if the kernel certainly lacks a module of the first list, and warns of the others.
check_modules() {
	missing='' outcome=warn
	for module in $1 $2; do
		certainty=$(lacks_module "$module") || continue
		missing="${missing:+$missing, }$module"
		case "$certainty $1 " in
		certainly*" $module "*) outcome=fail ;;
		esac
	done
	[ -z "$missing" ] || $outcome "the kernel lacks the modules $missing, which K3s' default setup needs. On RHEL and its relatives, install kernel-modules-extra," \
		"and on Ubuntu, linux-modules-extra-$(uname -r). Reboot if the kernel was upgraded. In a container, load them on its host"
}

# check_virtual_ip first|joining keeps kube-vip from taking an address that is in use. The provider sets $ENDPOINT_HOST if a different
# host of the pool has the address.
check_virtual_ip() {
	pod=$data/agent/pod-manifests/kube-vip.yaml
	[ -n "$endpoint" ] && [ -e "$pod" ] || return 0
	if [ "$1" = first ] && [ -z "$(endpoint_addresses)" ] && { [ -n "${ENDPOINT_HOST:-}" ] || different_device_has_endpoint; }; then
		fail "the endpoint $endpoint is the address of ${ENDPOINT_HOST:-a different device}, so kube-vip must not take it." \
			"Create the cluster with an unused address, or with VIRTUAL_IP=false behind a load balancer"
	fi
	if [ -n "$(endpoint_addresses)${ENDPOINT_HOST:-}" ]; then
		rm "$pod"
	elif [ "${endpoint#*:}" != "$endpoint" ]; then
		# The templates up to v0.8.0 have the prefix of IPv4.
		sed -i '/vip_subnet/s/"32"/"128"/' "$pod"
	fi
}
