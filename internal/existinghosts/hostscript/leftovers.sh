# Functions of the cleanup for the parts of a host that K3s' own scripts miss, or that they erase although the host had them before.

# save_existing_files copies the files that K3s' scripts would erase. A second attempt keeps the copies of the first.
save_existing_files() {
	grep -v -e '^/var/log/' -e '^$' "$state/existing" | while read -r path; do
		if { [ -e "$path" ] || [ -L "$path" ]; } && [ ! -e "$state/saved$path" ] && [ ! -L "$state/saved$path" ]; then
			mkdir -p "$state/saved${path%/*}"
			cp -a "$path" "$state/saving"
			mv "$state/saving" "$state/saved$path"
		fi
	done
	sync
}

restore_existing_files() {
	[ -d "$state/saved" ] || return 0
	find "$state/saved" ! -type d | while read -r copy; do
		path=${copy#"$state/saved"}
		mkdir -p "${path%/*}"
		[ -e "$path" ] || [ -L "$path" ] || cp -a "$copy" "$path"
	done
}

# remove_pod_logs removes the directories and links that the Machine's kubelet has created. Other programs may log there too.
remove_pod_logs() {
	{
		find -H /var/log/pods -mindepth 1 -maxdepth 1 -type d -name '*_*_*' || true
		find -H /var/log/containers -mindepth 1 -maxdepth 1 -type l -name '*_*_*.log'
	} 2>/dev/null | while read -r path; do
		grep -qxF "$path" "$state/existing" || [ -n "$(mounts_below "$path")" ] || rm -rf "$path"
	done
}

# remove_docker_containers removes the Pods of a K3s with the setting docker, which its scripts do not stop.
remove_docker_containers() {
	grep -Eqrs '^"?docker"?: *"?true' /etc/rancher/k3s/config.yaml* && command -v docker >/dev/null || return 0
	timeout 120 sh -c 'docker ps --all --quiet --filter label=io.kubernetes.pod.uid | xargs -r docker rm --force' || true
}

# remove_cni removes the interfaces and the firewall rules of Cilium and Calico.
remove_cni() {
	cilium='cilium_(host|net|vxlan|geneve|wg0|ipip4|ipip6)|lxc_health|lxc[0-9a-f]{12}'
	calico='cali[0-9a-f]{11}|vxlan(-v6)?\.calico|(wireguard|wg-v6|bpfin|bpfout)\.cali'
	for link in $(ip -o link show | awk -F '[:@] *' '{ print $2 }' | grep -Ex "$cilium|$calico"); do
		ip link delete "$link" || true
	done
	for tables in iptables ip6tables iptables-legacy ip6tables-legacy iptables-nft ip6tables-nft; do
		remove_cni_rules $tables
	done
	for family in ip ip6 arp; do
		! command -v nft >/dev/null || nft delete table $family calico || true
	done
}

# remove_cni_rules IPTABLES removes the CNIs' chains from all tables, with the rules that they have added to other chains.
remove_cni_rules() (
	# K3s brings its own iptables to a host that has none.
	PATH=$PATH:$data/data/current/bin/aux
	chain='((OLD_)?CILIUM_|cali-)'
	pattern="^(:|-A )$chain| -[jg] $chain| --comment \"?(cali:|cilium[:-])"
	rules=$("$1-save") && printf '%s\n' "$rules" | grep -Eq -- "$pattern" || exit 0
	# Calico's rules in IP-in-IP mode show that the address of the kernel's tunnel interface is Calico's too.
	! printf '%s\n' "$rules" | grep -q 'cali:.*IPIP packets' || ip address flush dev tunl0 || true
	printf '%s\n' "$rules" | grep -Ev -- "$pattern" | "$1-restore" || true
)
