# Functions of the cleanup for the parts of a host that K3s' own scripts miss, or that they erase although the host had them before.

# save_existing_files copies the files that K3s' scripts would erase. A second attempt keeps the copies of the first.
save_existing_files() {
	grep -v -e '^/var/log/' -e '^$' "$state/existing" | while read -r path; do
		if { [ -e "$path" ] || [ -L "$path" ]; } && [ ! -e "$state/saved$path" ] && [ ! -L "$state/saved$path" ]; then
			mkdir -p "$state/saved${path%/*}"
			copy_through "$state/saving" "$path" "$state/saved$path"
		fi
	done
	sync
}

restore_existing_files() {
	[ -d "$state/saved" ] || return 0
	find "$state/saved" ! -type d | while read -r copy; do
		path=${copy#"$state/saved"}
		mkdir -p "${path%/*}"
		[ -e "$path" ] || [ -L "$path" ] || copy_through "$path.capk3s-new" "$copy" "$path"
	done
}

# copy_through TEMPORARY FROM TO copies a file or a link. After a power failure, the copy is complete or missing.
copy_through() {
	rm -f "$1"
	cp -a "$2" "$1"
	[ -L "$1" ] || sync "$1"
	mv "$1" "$3"
}

# remove_unfinished_installation takes the place of K3s' scripts, which a power failure during the installation leaves empty or missing.
remove_unfinished_installation() {
	[ -e /etc/cluster-api/k3s/disabled ] && [ ! -e /etc/cluster-api/k3s/started ] && [ ! -e /etc/cluster-api/k3s/done ] || return 0
	for service in k3s k3s-agent; do
		rm -f "$units/$service.service" "$units/$service.service.env" "$units"/*.wants/$service.service /etc/init.d/$service /etc/runlevels/*/$service
	done
	# These directories can be read-only.
	for directory in "$bin" /opt/bin; do
		for name in $shared_programs; do
			[ "$(readlink "$directory/$name")" != k3s ] || rm "$directory/$name" || true
		done
		rm -f "$directory/k3s" "$directory/k3s-killall.sh" "$directory/k3s-uninstall.sh" "$directory/k3s-agent-uninstall.sh" || true
	done 2>/dev/null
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

# different_kubernetes prints a sign of a Kubernetes that is not the Machine's K3s, or nothing.
different_kubernetes() {
	{
		# The kubelet of K3s has no process of its own. One in a container counts only if it uses the host's directory.
		grep -lxE 'kubelet|kubelite' /proc/[0-9]*/comm | while read -r name; do
			root=${name%/comm}/root
			if same_file "$root/" / || same_file "$root/var/lib/kubelet" /var/lib/kubelet; then echo "a kubelet is running"; fi
		done
		# Every kubelet writes these files when it starts, and the uninstall script of K3s removes them, unless it is interrupted.
		if [ -z "$(first_service)" ] && [ ! -e "$data/agent/client-kubelet.key" ]; then
			set --
			[ ! -e "$state/uninstall.log" ] || set -- -newer "$state/uninstall.log"
			find -H /var/lib/kubelet -maxdepth 1 -name '*_manager_state' "$@" || true
		fi
		# A stopped installation beside K3s can be recognized only by the place of its kubelet's credentials.
		find /etc/kubernetes/kubelet.conf /var/lib/rancher/rke2/agent/client-kubelet.crt /var/lib/k0s/kubelet.conf \
			/var/snap/microk8s/current/credentials/kubelet.config -type f -newer "$state/machine" || true
	} 2>/dev/null | sed -n 1p
}

same_file() {
	[ -e "$1" ] && [ "$(stat -Lc %d:%i "$1")" = "$(stat -Lc %d:%i "$2")" ]
}

# remove_task_files removes the files that an interrupted node task has left outside the directories of K3s. Package updatetask
# describes the state of an update.
remove_task_files() {
	update=$data/capk3s-update
	for entry in "$update"/files/*; do
		[ -s "$entry/path" ] || continue
		path=$(cat "$entry/path")
		stem=$path
		case ${path%/*} in */agent/pod-manifests) stem=${path%/*}/.${path##*/} ;; esac
		case $(echo "$update"/phase.*) in *.exchanging-* | *.trying-next | *.done | *.failed) record_updated_file ;; esac
		remove_versions "$stem"
		# A second attempt must not record the file again.
		rm "$entry/path"
	done
	rm -f "$units/capk3s-task.service.capk3s-new" "$units/multi-user.target.wants/capk3s-task.service" /run/capk3s-image-file
	# The state is lost if K3s was uninstalled by hand. A server that a recovery has set aside may still need its files.
	[ ! -e "$previous/machine" ] || return 0
	remove_versions "$bin/k3s" /opt/bin/k3s
	for record in "$state"/files/*; do
		[ ! -s "$record/path" ] || remove_versions "$(cat "$record/path")"
	done
}

# record_updated_file adds $path to the files that the cleanup removes or restores, as the end of the update would have done.
record_updated_file() {
	[ "${entry##*/}" != binary ] && [ -e "$path" ] || return 0
	record=$(grep -lFx "$path" "$state"/files/*/path 2>/dev/null | tail -n 1)
	record=${record%/path}
	if [ -z "$record" ]; then
		record=$state/files/update-interrupted-${entry##*/}
		mkdir -p "$record"
		[ ! -e "$stem.capk3s-previous" ] || cp -p "$stem.capk3s-previous" "$record/previous"
		sync
		printf %s "$path" >"$record/path"
	fi
	[ ! -e "$record/previous" ] || cp "$path" "$record/written"
	sync
}

# remove_versions PATH... removes the other versions of each file.
remove_versions() {
	for file; do
		for version in "$file.capk3s-next" "$file.capk3s-previous" "$file.capk3s-switch" "$file.capk3s-revert"; do
			[ ! -f "$version" ] || rm "$version"
		done
	done
}
