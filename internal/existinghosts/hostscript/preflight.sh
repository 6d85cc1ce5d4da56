# Checks that K3s can run on the host. The checks change nothing.

warn() {
	echo "k3s-bootstrap: WARNING: $*"
}

require_tools() {
	[ "$(id -u)" = 0 ] || fail "the bootstrap needs root. Use sudo, or connect as root"
	for tool in awk base64 cmp find flock gzip ip timeout umount; do
		command -v $tool >/dev/null || fail "the host has no $tool. Install it"
	done
}

require_unused() {
	[ ! -e "$previous" ] || grep -qsxF "$machine" "$attempts" ||
		fail "the host is refused, because it has the data that a recovery has set aside. Finish or cancel that recovery with clusterctl k3s up"
	trace=$(first_trace)
	[ -z "$trace" ] || fail "the host is refused, because it has the file $trace. Uninstall K3s and delete its files, or remove the host from the pool"
}

require_cgroups() {
	if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
		for controller in memory cpuset cpu pids; do
			grep -qw $controller /sys/fs/cgroup/cgroup.controllers || lacks_cgroup $controller
		done
	elif has_cgroup_v1; then
		for controller in memory pids; do
			[ -d /sys/fs/cgroup/$controller ] || lacks_cgroup $controller
		done
	fi
}

has_cgroup_v1() {
	[ -d /sys/fs/cgroup/cpu ] && [ ! -e /sys/fs/cgroup/cgroup.controllers ]
}

lacks_cgroup() {
	[ "$1" != pids ] || fail "the host is refused, because it has no pids cgroup. Use a kernel with CONFIG_CGROUP_PIDS, or delegate that controller to the container"
	fail "the host is refused, because it has no $1 cgroup. Add cgroup_enable=cpuset cgroup_enable=memory cgroup_memory=1 to the kernel's" \
		"parameters, and reboot. On Raspberry Pi OS, they are in /boot/firmware/cmdline.txt"
}

require_host_name() {
	label='[a-z0-9]([-a-z0-9]*[a-z0-9])?'
	uname -n | LC_ALL=C grep -Eqix "$label(\\.$label)*" ||
		fail "the host is refused, because no Node can have its name $(uname -n). Use letters, digits, dashes and dots, and begin and end with a letter or digit"
}

# require_clock SECONDS fails if the clock shows an earlier time, at which the cluster's certificates are not valid yet.
require_clock() {
	[ "$(date +%s)" -ge "$1" ] ||
		fail "the host is refused, because its clock is behind: it shows $(date -u +%FT%TZ). Synchronize it, for example with: timedatectl set-ntp true"
}

# require_clock_before SECONDS fails if the clock shows a later time. The other nodes would reject the tokens that the host issues.
require_clock_before() {
	[ "$(date +%s)" -le "$1" ] ||
		fail "the host is refused, because its clock is more than an hour ahead. Synchronize it, for example with: timedatectl set-ntp true"
}

# is_listening tcp|udp PORT
is_listening() {
	# In these files, a socket that waits for peers has the remote port 0.
	cat "/proc/net/$1" "/proc/net/${1}6" 2>/dev/null | grep -Eq "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$2") [0-9A-F]+:0000 "
}

# require_free_port tcp|udp PORT
require_free_port() {
	# A K3s that is about to be replaced has the port itself.
	[ -z "$(first_service)" ] || return 0
	! is_listening "$1" "$2" ||
		fail "port $2/$1 is in use, and K3s needs it. Stop the program that this command names: ss -lnp sport = :$2"
}

# require_wireguard PORT... creates an interface in a temporary network namespace. That also tests the kernel of a container's host.
require_wireguard() {
	case $(LC_ALL=C unshare -n ip link add probe type wireguard 2>&1) in
	*"Unknown device type"* | *"not supported"*)
		fail "the host's kernel lacks the module wireguard, which encrypts the traffic of Pods. Linux has it from version 5.6 on. Reboot if the kernel" \
			"was upgraded. In a container, load the module on its host"
		;;
	esac
	# Flannel reuses the interfaces of an earlier installation.
	[ ! -e /sys/class/net/flannel-wg ] && [ ! -e /sys/class/net/flannel-wg-v6 ] || return 0
	for port; do
		require_free_port udp "$port"
	done
}

# own_addresses omits the addresses of Pods, and those of local bridges, which are the same on every host.
own_addresses() {
	internal='(docker|virbr|lxcbr|podman|cni|flannel|cilium_|tunl)[^ ]*|br-[0-9a-f]{12}|[^ ]*\.cali(co)?'
	ip -o address show scope global | grep -Ev "^[0-9]+: ($internal) " | awk '{ sub("/.*", "", $4); print $4 }'
}

# interface_of prints the interface of the first route on the standard input.
interface_of() {
	sed -n '1s/.* dev \([^ ]*\).*/\1/p'
}

# endpoint_interface prints the interface through which the endpoint is reachable without a router, unless that is
# the interface of the default route.
endpoint_interface() {
	[ -n "$endpoint" ] || return 0
	family=-4
	[ "${endpoint#*:}" = "$endpoint" ] || family=-6
	# The kernel routes the host's own addresses through lo.
	attached=$(endpoint_addresses | sed -n '1s/ .*//p')
	[ -n "$attached" ] || attached=$(ip $family route get "$endpoint" 2>/dev/null | sed -n '1{/ via /!p;}' | interface_of)
	[ "$attached" != lo ] || return 0
	[ "$attached" = "$(ip $family route show default | interface_of)" ] || echo "$attached"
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

# The interface is not changed, because the cluster's other nodes may use the default one.
warn_about_interface() {
	interface=$(endpoint_interface)
	[ -z "$interface" ] || warn "the endpoint's subnet is on $interface, but K3s uses the interface of the default route." \
		"For a new cluster, set agentConfig.flannelIface and the variable VIP_NETWORK_INTERFACE to $interface"
}
