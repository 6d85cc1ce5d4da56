# These functions enable secrets encryption on a running server.

# on_server CLAIM PORT FUNCTION ARGUMENT... calls one of the other functions if the host has the claim.
on_server() {
	has_claim "$1" || {
		echo "the host has a different claim"
		return 1
	}
	port=$2
	shift 2
	read_settings
	keys=$data/server/cred/encryption-config.json
	"$@"
}

secrets_encrypt() {
	NO_PROXY='*' k3s secrets-encrypt "$1" --data-dir="$data" --server="https://127.0.0.1:$port"
}

current_run() {
	systemctl show --property=InvocationID --value k3s
}

report_encryption() {
	report version "$(timeout 20 k3s --version 2>/dev/null | sed -n 's/^k3s version \([^ ]*\).*/\1/p')"
	! command -v curl >/dev/null || report curl
	! grep -qs 'secrets-encryption' /etc/rancher/k3s/config.yaml.d/* || report drop-in
	[ ! -e "$keys" ] || report checksum "$(sha256sum <"$keys" | cut -d ' ' -f 1)"
	! grep -qs '"secret"' "$keys" || report key
	command -v systemctl >/dev/null || return 0
	report run "$(current_run)"
	[ "$(systemctl is-active k3s)" = active ] || return 0
	# The other checks of readiness can depend on Secrets, which a server cannot read until it has the key.
	server_kubectl get --raw /readyz/etcd >/dev/null || return 0
	report ready
	report stage "$(secrets_encrypt status 2>/dev/null | sed -n 's/^Current Rotation Stage: //p')"
}

add_setting() {
	config=/etc/rancher/k3s/config.yaml
	settings=$(sed '/^secrets-encryption:/d' "$config")
	(umask 077 && write_durably config.yaml "$(printf '%s\n' "$settings" 'secrets-encryption: true')" "${config%/*}")
}

# restart_run RUN does nothing if K3s has been started again since that run, so that the call is safe to repeat.
restart_run() {
	[ "$(current_run)" != "$1" ] || systemctl restart --no-block k3s
}

# call_etcd PATH REQUEST
call_etcd() {
	tls=$data/server/tls/etcd
	curl -fsS --noproxy '*' --max-time 100 --cacert "$tls/server-ca.crt" --cert "$tls/client.crt" --key "$tls/client.key" "https://localhost:2382/v3/$1" -d "$2"
}

purge_history() {
	revision=$(call_etcd maintenance/status '{}' | grep -o '"revision": *"[0-9]*"')
	call_etcd kv/compaction "{$revision, \"physical\": true}" >/dev/null
	call_etcd maintenance/defragment '{}' >/dev/null
}

search_database() {
	# grep also fails if it finds nothing.
	count=$(grep -c 'BEGIN [A-Z ]*PRIVATE KEY-' "$data/server/db/etcd/member/snap/db") || [ "$count" = 0 ]
	[ "$count" = 0 ] || report private-keys
}
