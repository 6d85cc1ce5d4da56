# Lets a worker with a per-machine token join although it has a certificate but no Node: unlock.sh DATA-DIR
# The servers reject such a certificate, and K3s then fails to fall back to its token. K3s reads the certificate for each attempt,
# so removing the file suffices. This script ends when bootstrap.sh has seen the worker join, and has removed it.
agent=$1/agent
certificate=$agent/client-kubelet.crt
kubeconfig=$agent/kubelet.kubeconfig
# shellcheck source=/dev/null # The file exists only on the machine.
bin_dir=$([ ! -e "${0%/*}/environment" ] || . "${0%/*}/environment" && echo "$INSTALL_K3S_BIN_DIR")
PATH=${bin_dir:+$bin_dir:}$PATH:/usr/local/bin:/opt/bin

# Each attempt of K3s writes the CA first, and then replaces the certificate. A kubelet runs only with a certificate that is newer.
is_renewing() {
	# shellcheck disable=SC3013 # dash, bash and BusyBox have -nt.
	[ -e "$certificate" ] && [ "$agent/server-ca.crt" -nt "$certificate" ]
}

kube() {
	k3s kubectl --kubeconfig "$kubeconfig" --request-timeout=10s "$@"
}

# Any other failure keeps the certificate, because the token of a worker with a Node is revoked. No kubelet runs without the kubeconfig.
has_no_node() {
	[ -s "$kubeconfig" ] || return 0
	user=$(kube auth whoami -o 'jsonpath={.status.userInfo.username}' 2>/dev/null) || return
	node=${user#system:node:}
	kube get --raw "/api/v1/nodes/$node" 2>&1 | grep -Fq "nodes \"$node\" not found"
}

while [ -e "$0" ]; do
	if is_renewing && has_no_node && is_renewing; then
		rm -f "$certificate"
		echo "k3s-bootstrap: removed $certificate, because its Node does not exist. K3s joins with its token again"
	fi
	sleep 3
done
