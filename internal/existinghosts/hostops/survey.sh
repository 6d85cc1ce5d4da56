# The checks of "up" that look beyond one host. They use preflight.sh, and change nothing.

# describe_resources DATA-DIRECTORY reports the memory and the swap space in KiB, and whether the directory is on an SD card.
describe_resources() {
	sed -n 's/^MemTotal: *\([0-9]*\).*/\1/p' /proc/meminfo | report_each memory
	sed -n 's/^SwapTotal: *\([0-9]*\).*/\1/p' /proc/meminfo | report_each swap
	# Only a container has this file at the root.
	limit=$(cat /sys/fs/cgroup/memory.max 2>/dev/null) || limit=max
	[ "$limit" = max ] || report memory $((limit / 1024))
	nearest=$1
	until [ -d "$nearest/" ]; do nearest=${nearest%/*}; done
	device=$(df -P "$nearest/" | sed -n '$s|^/dev/\(mmcblk[0-9]*\).*|\1|p')
	[ -z "$device" ] || ! grep -qsx SD "/sys/block/$device/device/type" || report sd-card
}

# describe_network ENDPOINT-HOST POD-RANGE
describe_network() {
	ip -o address show scope global | awk '{ print $2, $4 }' | report_each address
	report default4 "$(ip -4 route show default 2>/dev/null | default_interface)"
	report default6 "$(ip -6 route show default 2>/dev/null | default_interface)"
	for key in node-ip flannel-iface; do
		cat /etc/rancher/k3s/config.yaml.d/*.yaml 2>/dev/null | sed -En "s/^$key: \"?([-0-9A-Za-z_.:]+)([,\"].*)?\$/\1/p" | report_each $key
	done
	[ ! -e "$state/virtual-ip" ] || report virtual-ip
	resolve_endpoint "$1"
	describe_firewall "$2"
}

# A route with several next hops has its interfaces on the following lines.
default_interface() {
	grep ' dev ' | interface_of
}

# resolve_endpoint HOST reports the route to each of its addresses. Pods resolve names only through DNS.
resolve_endpoint() {
	case $1 in
	*:*) addresses=$1 ;;
	*[!0-9.]*)
		report name
		command -v getent >/dev/null || return 0
		addresses=$(timeout 15 getent ahosts "$1" | awk '!seen[$1]++ { print $1 }')
		[ -n "$addresses" ] || report unresolved
		# The status 2 means "not found". Only glibc has this option.
		status=0
		[ -z "$addresses" ] || timeout 15 getent -s dns ahosts "$1" >/dev/null 2>&1 || status=$?
		[ $status != 2 ] || report not-in-dns
		;;
	*) addresses=$1 ;;
	esac
	for address in $addresses; do
		route_to "$address"
	done
}

route_to() {
	report route "$1" "$(ip route get "$1" 2>/dev/null | sed -n 1p)"
}

# describe_firewall POD-RANGE reports an active firewall, and whether it has a rule for the Pods. ufw runs only if it is
# enabled, because it leaves a lock file.
describe_firewall() {
	if systemctl --quiet is-active firewalld 2>/dev/null && command -v firewall-cmd >/dev/null; then
		report firewall firewalld
		! timeout 20 firewall-cmd --zone=trusted --query-source="$1" >/dev/null 2>&1 || report admits-pods
	elif grep -qsi '^ENABLED=.\?yes' /etc/ufw/ufw.conf && rules=$(LC_ALL=C timeout 20 ufw status 2>/dev/null) && [ "${rules#Status: active}" != "$rules" ]; then
		report firewall ufw
		! printf '%s\n' "$rules" | grep -qF " $1" || report admits-pods
	fi
}

# look_for_device ADDRESS
look_for_device() {
	endpoint=$1
	! different_device_has_endpoint || report found
}

# connect_tcp ADDRESS PORT waits long enough for three SYN packets, and for the failure of an ARP request.
connect_tcp() {
	if command -v bash >/dev/null; then
		# shellcheck disable=SC2016 # bash expands the arguments.
		timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2"
	else
		host=$1
		[ "${1#*:}" = "$1" ] || host=[$1]
		http_proxy='' timeout 5 wget -O /dev/null "http://$host:$2/"
	fi
}

# connect_udp ADDRESS PORT waits for an ICMP error. It sends five packets, because hosts limit the rate of those errors.
connect_udp() {
	# shellcheck disable=SC2016 # bash expands the arguments.
	bash -c 'exec 3<>"/dev/udp/$0/$1" || exit; for _ in 1 2 3 4 5; do echo >&3 || exit; read -rt 1 <&3; [ $? -gt 128 ] || exit 1; done; exit 124' "$1" "$2"
}

# probe_port tcp|udp ADDRESS PORT reports "closed" if the destination has responded, but nothing listens there.
probe_port() {
	status=0
	said=$(LC_ALL=C "connect_$1" "$2" "$3" 2>&1) || status=$?
	case "$status $said" in
	*"Connection refused"*) result=closed ;;
	*"No route to host"* | *" is unreachable"* | *"Permission denied"* | *"not permitted"*) result=rejected ;;
	*" connected."*) result=open ;;
	124* | 143*) result=dropped ;;
	127*) return 0 ;;
	*) result=open ;;
	esac
	report port "$2" "$3" $result
}

# probe_ports tcp|udp ADDRESS PORT [ADDRESS PORT]...
probe_ports() {
	export LC_ALL=C
	protocol=$1
	shift
	while [ $# != 0 ]; do
		probe_port "$protocol" "$1" "$2" &
		shift 2
		[ $(($# % 128)) != 0 ] || wait
	done
}
