# These functions report the state of a host and of its K3s. They change nothing.

# describe RECOVERY-DROP-IN
describe() {
	read_settings
	report architecture "$(uname -m)"
	own_addresses | report_each address
	for file in "$data/agent/server-ca.crt" "$data/server/tls/server-ca.crt" "$own/previous/ca.crt"; do
		[ ! -e "$file" ] || report ca "$(base64 <"$file" | tr -d '\n')"
	done
	[ ! -e "$state/settings" ] || report version "$(timeout 20 k3s --version 2>/dev/null | sed -n 's/^k3s version \([^ ]*\).*/\1/p')"
	! command -v systemctl >/dev/null || report systemd
	! ls "$own"/images/*.tar.gz >/dev/null 2>&1 || report image
	[ ! -e "$own/previous" ] || report previous "$(cat "$own/previous/machine" 2>/dev/null)"
	[ ! -e "$own/previous/moved" ] || [ -e "$own/previous/restoring" ] || report moved
	[ ! -e "$own/attempts" ] || report_each attempt <"$own/attempts"
	# The first server of a recovery by v0.9.0 has only the drop-in file.
	[ ! -e "$1" ] || [ -e "$own/attempts" ] || report attempt "$(head -n 1 "$state/machine")"
}

# is_ready KUBECTL-FLAG... reports whether the API server can use its datastore.
is_ready() {
	server_kubectl "$@" get --raw /readyz >/dev/null
}

is_k3s_running() {
	if command -v systemctl >/dev/null; then
		systemctl is-active k3s | grep -q '^activ'
	else
		rc-service k3s status >/dev/null
	fi
}

# diagnose ENDPOINT-URL reports the state of a server, up to the first step that fails.
diagnose() {
	read_settings
	[ ! -d "$data/server/db/etcd/member" ] || report database
	is_k3s_running || return 0
	report running
	is_ready || return 0
	report ready
	! is_ready --server="$1" || report endpoint
}
