# hand_over_virtual_ip DATA-DIR moves kube-vip's addresses to a different server. It does nothing unless this server has such an address,
# its API responds, and the cluster has a second server. It always succeeds.
hand_over_virtual_ip() {
	grep -lsx kube-vip /proc/[0-9]*/comm | cut -d / -f 3 | while read -r vip_process; do
		vip_hand_over "$1" "$vip_process" || true
	done
}

# vip_hand_over DATA-DIR PID suspends kube-vip instead of terminating it. This server then keeps the address until a successor has it, and
# the kubelet starts no new kube-vip that could take the Lease back.
vip_hand_over() (
	pid=$2
	setting() {
		tr '\0' '\n' <"/proc/$pid/environ" | sed -n "s/^$1=//p" | grep . || echo "$2"
	}
	kube() {
		timeout 8 "$k3s" kubectl --cache-dir=/dev/null --request-timeout=6s --namespace="$(setting cp_namespace kube-system)" "$@"
	}
	release_address() {
		# Without a reset, a client with an idle connection would not notice the move.
		ss -K src "[$address]"
		# shellcheck disable=SC2086 # The variable has several arguments.
		ip address del $held
	} >/dev/null 2>&1

	# Any Pod can have that name and those variables, so the process must be able to delete the host's addresses itself.
	capabilities=$(sed -n 's/^CapEff:.*\(....\)$/0x\1/p' "/proc/$pid/status")
	[ $((${capabilities:-0} & 0x1000)) != 0 ] || exit
	for kind in net user; do
		[ "$(readlink "/proc/$pid/ns/$kind")" = "$(readlink /proc/self/ns/$kind)" ] || exit
	done

	address=$(setting address "$(setting vip_address none)")
	held=$(ip -o address show to "$address" 2>/dev/null | sed -En '1s/^[^ ]+ ([^ ]+) +[^ ]+ ([^ ]+).*/\2 dev \1/p')
	[ -n "$held" ] && [ "$(setting cp_enable false)" = true ] || exit
	export K3S_DATA_DIR="$1" KUBECONFIG="$1/server/cred/admin.kubeconfig"
	k3s=$(unit_program k3s)
	lease=lease/$(setting vip_leasename plndr-cp-lock)
	[ "$(kube get nodes --selector=node-role.kubernetes.io/control-plane --output=name | wc -l)" -gt 1 ] || exit

	trap exit INT TERM
	trap 'kill -s CONT $pid' EXIT
	kill -s STOP "$pid"
	kube patch "$lease" --type=merge --patch='{"spec":{"holderIdentity":null}}' || exit
	trap 'release_address; kill -s KILL $pid' EXIT
	# With IPv6, the successor would detect a duplicate address.
	[ "${address#*:}" = "$address" ] || release_address
	kube wait "$lease" --for='jsonpath={.spec.holderIdentity}' --timeout=6s || exit
	# The successor announces the address only at the next tick of a three-second timer.
	sleep 4
)
