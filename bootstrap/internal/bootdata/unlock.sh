# Lets a worker with its own token join although it has a certificate but no Node. It runs for the life of the machine.
# The servers reject such a certificate, and K3s then fails to fall back to its token. K3s reads the certificate for each attempt,
# so removing the file suffices. A running kubelet never registers a second time, so K3s is restarted first.
# shellcheck disable=SC2154 # The operator prepends agent, server and bin_dir.
certificate=$agent/client-kubelet.crt
kubeconfig=$agent/kubelet.kubeconfig
PATH=${bin_dir:+$bin_dir:}$PATH:/usr/local/bin:/opt/bin

# Each attempt of K3s writes the CA first, and then replaces the certificate. A kubelet runs only with a certificate that is newer.
is_renewing() {
	# shellcheck disable=SC3013 # dash, bash and BusyBox have -nt.
	[ -e "$certificate" ] && [ "$agent/server-ca.crt" -nt "$certificate" ]
}

kube() {
	k3s kubectl --kubeconfig "$@" --request-timeout=10s
}

user_of() {
	kube "$1" auth whoami -o 'jsonpath={.status.userInfo.username}' 2>/dev/null
}

# Only the API server's own message shows that the Node is missing. No kubelet runs without the kubeconfig.
has_no_node() {
	[ -s "$kubeconfig" ] || return 0
	[ -n "$user" ] || user=$(user_of "$kubeconfig") || return
	node=${user#system:node:}
	if response=$(kube "$kubeconfig" get --raw "/api/v1/nodes/$node" 2>&1); then
		registered=true
		return 1
	fi
	user=
	echo "$response" | grep -Fq "nodes \"$node\" not found"
}

# While the token is revoked, the certificate must stay, because a restore can bring back the Node.
# The token is passed in a file, because any user can read a process' arguments.
token_is_valid() (
	umask 077
	token=$(sed -n 's/.*K10[0-9a-f]*::\([a-z0-9]*\.[a-z0-9]*\).*/\1/p' /etc/rancher/k3s/config.yaml)
	printf '%s\n' "clusters: [{name: a, cluster: {server: '$server', certificate-authority: server-ca.crt}}]" \
		"users: [{name: a, user: {token: '$token'}}]" 'contexts: [{name: a, context: {cluster: a, user: a}}]' \
		'current-context: a' >"$agent/unlock.kubeconfig"
	token_user=$(user_of "$agent/unlock.kubeconfig")
	rm -f "$agent/unlock.kubeconfig"
	[ "$token_user" = "system:bootstrap:${token%.*}" ]
)

restart() {
	if command -v systemctl >/dev/null; then
		systemctl restart --no-block k3s-agent
	else
		rc-service k3s-agent restart
	fi
}

# Without systemd, no timer renews the certificate, and an expired one would lock the worker out.
needs_renewal() {
	! command -v systemctl >/dev/null && [ ! -e /etc/rancher/k3s/no-renewal ] && [ -n "$(find "$certificate" -mtime +310 2>/dev/null)" ]
}

user=
registered=false
checks=0
while [ -e "$0" ]; do
	# A kubelet that has not registered yet is left alone, because its start can take long.
	if [ -e "$certificate" ] && has_no_node && { $registered || is_renewing; } && token_is_valid; then
		if is_renewing; then
			echo "Removing $certificate, because its Node does not exist. K3s joins with its token again"
			rm -f "$certificate"
		elif $registered; then
			echo "Restarting K3s, because its Node does not exist and its token is valid again"
			restart
		fi
		registered=false
		checks=0
	fi
	if $registered && needs_renewal; then
		echo "Restarting K3s, because its certificate will expire"
		registered=false
		restart
	fi
	checks=$((checks + 1))
	if $registered || [ $checks -gt 100 ]; then
		sleep 60
	else
		sleep 3
	fi
done
