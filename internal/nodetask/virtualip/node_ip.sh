# Without node-ip, K3s takes the first address of an interface at each start. After a link loss, that can be kube-vip's address.
node_ip_file=/etc/rancher/k3s/config.yaml.d/zz-node-ip.yaml

# node_ip_settings DATA-DIR prints the content of $node_ip_file: the addresses that K3s would choose if the host had no virtual IP. It
# prints nothing if the server has no kube-vip, if its address is set, or if the host lacks an address. It always succeeds.
node_ip_settings() (
	set +e
	export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
	# words prints each key and each value of YAML files on its own line, whatever their style. A key keeps its colon.
	words() {
		for file; do
			[ ! -f "$file" ] || { cat "$file" && echo; }
		done | sed -E "s/(^|[[:space:]])#.*//; s/[\"'[:space:]]:([^:]|\$)/: \\1/g" | tr -d "\"'" | tr -s '[]{}, \t\r' '\n' | grep -vx -e -
	}
	# setting KEY prints the values of a key. As in K3s, a later file replaces them, unless its key ends in a plus sign.
	setting() {
		printf '%s\n' "$config" | awk -v set="$1:" -v add="$1+:" '$0 == set { all = "" } /^[a-z][a-z0-9-]*[+]?:$/ { key = $0; next }'\
' (key == set || key == add) && $0 != "null" { all = all $0 "\n" } END { printf "%s", all }'
	}
	# own_addresses [ARGUMENT]... omits the addresses that cannot identify the host. kube-vip marks its own as deprecated.
	own_addresses() {
		ip -o address show "$@" | awk '!/ (deprecated|temporary|dadfailed) / { sub("/.*", "", $4); print $4 }' |
			grep -Ev '^(127\.|169\.254\.|fe80:|::1$)' | grep -Fvx "${virtual:-none}"
	}
	# of_family 4|6 filters addresses or ranges.
	of_family() {
		if [ "$1" = 6 ]; then grep :; else grep -v : | grep .; fi
	}
	# default_address 4|6 follows ChooseHostInterface of Kubernetes, unless flannel-iface is set.
	default_address() {
		interfaces=$(setting flannel-iface | grep . || if [ "$1" = 4 ]; then
			awk '$2 == "00000000" { print $1, "lo" }' /proc/net/route
		else
			awk '$1 ~ /^0+$/ && $5 !~ /^0+$/ { print $10, "lo" }' /proc/net/ipv6_route
		fi 2>/dev/null)
		for interface in $interfaces; do
			own_addresses dev "$interface"
		done | of_family "$1" | sed -n 1p
	}
	family_of() {
		if [ "${1#*:}" = "$1" ]; then echo 4; else echo 6; fi
	}
	# addresses_for KEY prints one of the chosen addresses for each range of a setting, separated by commas.
	addresses_for() {
		for range in $(setting "$1"); do
			echo "$addresses" | tr , '\n' | of_family "$(family_of "$range")"
		done | tr '\n' , | sed 's/,$//'
	}
	give_up() {
		echo "capk3s: node-ip was not set, because $1" >&2
		exit 0
	}

	data=$1
	set --
	for file in "$data"/agent/pod-manifests/* "$data"/server/manifests/*; do
		! grep -qs -e kube-vip "$file" || set -- "$@" "$file"
	done
	[ $# != 0 ] || exit 0
	virtual=$(words "$@" | tr '\n' ' ' | grep -Eo 'name: (vip_)?address value: [^ ]+' | sed 's/.* //')

	set -- /etc/rancher/k3s/config.yaml
	for file in /etc/rancher/k3s/config.yaml.d/*; do
		case $file in *.[yY][aA][mM][lL] | *.[yY][mM][lL]) set -- "$@" "$file" ;; esac
	done
	config=$(words "$@")
	[ -z "$(setting node-ip; setting i; setting vpn-auth; setting vpn-auth-file)" ] || exit 0
	flags="--(node-ip|flannel-iface|vpn-auth|cluster-cidr|service-cidr|config)|'-[ic]['=]|K3S_(VPN_AUTH|CONFIG_FILE)"
	! grep -Eqs -e "$flags" /etc/systemd/system/k3s.service /etc/systemd/system/k3s.service.env /etc/systemd/system/k3s.service.d/*.conf \
		/etc/default/k3s /etc/sysconfig/k3s /etc/init.d/k3s /etc/rancher/k3s/k3s.env || give_up "the service has its own network settings"

	# K3s gives etcd the first address, so a member must keep it.
	first=$(sed -n 's|^listen-peer-urls: .*,https://\[*\([^]]*\)]*:2380$|\1|p' "$data/server/db/etcd/config" 2>/dev/null)
	if [ -n "$first" ] && ip -o address show | grep -Fq -e " $first/" -e " $first peer "; then
		own_addresses | grep -Fqx "$first" || give_up "etcd uses $first, which is not a permanent address of this host"
	else
		first=$(default_address 4 | grep . || default_address 6)
		[ -n "$first" ] || give_up "the host has no address on flannel-iface or on the interface of a default route"
	fi
	addresses=$first
	other=$((10 - $(family_of "$first")))
	if { setting cluster-cidr; setting service-cidr; } | of_family $other >/dev/null; then
		addresses=$first,$(default_address $other)
		[ "$addresses" != "$first," ] || give_up "the host has no IPv$other address for the cluster's ranges"
	fi

	echo "# Written by capk3s, so that K3s never takes the virtual IP as its own address."
	echo "node-ip: \"$addresses\""
	[ "$addresses" != "$first" ] || exit 0
	# K3s would advertise the first address, but the API server needs the family of the first Service range.
	advertised=$(addresses_for service-cidr | cut -d , -f 1)
	if [ "${advertised:-$first}" != "$first" ] && [ -z "$(setting advertise-address; setting node-external-ip)" ]; then
		echo "advertise-address: \"$advertised\""
	fi
	# Without its cloud controller, K3s does not pass two addresses to the kubelet. An external one finds the addresses itself.
	kubelet=$(addresses_for cluster-cidr)
	if [ "$(setting disable-cloud-controller)" = true ] && ! setting kubelet-arg | grep -Eq '^-*(node[-_]ip=|cloud[-_]provider=external)'; then
		[ -z "$kubelet" ] || echo "kubelet-arg+: [\"node-ip=$kubelet\"]"
	fi
)
