# Checks that depend on the spec. They run after preK3sCommands, which may repair a host, and before K3s is installed.

require_downloader() {
	command -v curl >/dev/null || command -v wget >/dev/null || fail "the host has neither curl nor wget to download K3s. Install curl"
	command -v sha256sum >/dev/null || fail "the host has no sha256sum to verify K3s. Install it"
}

# nearest_directory PATH prints a directory, or its nearest parent that exists.
nearest_directory() {
	if [ -d "$1/" ]; then echo "$1/"; else nearest_directory "${1%/*}"; fi
}

is_writable() {
	probe=$(nearest_directory "$1").capk3s-probe
	touch "$probe" 2>/dev/null && rm "$probe"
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

require_cgroup_v2() {
	! has_cgroup_v1 || grep -Eqrs 'failCgroupV1"?: *false|fail-cgroupv1=false' /etc/rancher/k3s "$data/agent/etc/kubelet.conf.d" ||
		fail "the host has cgroup v1, with which K3s does not start from version 1.35 on. Boot it with systemd.unified_cgroup_hierarchy=1," \
			"or set failCgroupV1 to false in agentConfig.kubeletConfiguration"
}

# require_free_port tcp|udp PORT
require_free_port() {
	# A K3s that is about to be replaced has the port itself.
	[ -z "$(first_service)" ] || return 0
	# In these files, a socket that waits for peers has the remote port 0.
	! cat "/proc/net/$1" "/proc/net/${1}6" 2>/dev/null | grep -Eq "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$2") [0-9A-F]+:0000 " ||
		fail "port $2/$1 is in use, and K3s needs it. Stop the program that this command names: ss -lnp sport = :$2"
}

# Flannel reuses the interface of an earlier installation.
require_free_vxlan_port() {
	[ -e /sys/class/net/flannel.1 ] || require_free_port udp 8472
}

# different_device_has_endpoint resolves the endpoint on the local network. A firewall does not hide a device from that.
different_device_has_endpoint() {
	ip neigh flush to "$endpoint" || true
	url=http://$endpoint:6443
	[ "${endpoint#*:}" = "$endpoint" ] || url="http://[$endpoint]:6443"
	if command -v ping; then
		timeout 2 ping -c 1 "$endpoint"
	elif command -v curl; then
		timeout 2 curl --globoff --noproxy '*' "$url"
	else
		http_proxy='' timeout 2 wget -O - "$url"
	fi >/dev/null 2>&1 || true
	ip neigh show to "$endpoint" | grep -q 'lladdr.*REACHABLE'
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
