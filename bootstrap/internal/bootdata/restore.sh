# Restores the snapshot before K3s starts for the first time: restore.sh DATA-DIR SNAPSHOT SERVER-URL [PREVIOUS-SERVER-URL]...
# systemd runs this script before each start, so K3s never starts with an empty or partly restored datastore, even after
# a reboot or a failure. K3s would otherwise initialize a new cluster.
set -e
data=$1 snapshot=$2 server=$3
shift 3
[ ! -e "$data/restored" ] || exit 0

# Only INSTALL_K3S_BIN_DIR is read from the environment file. The K3s unit has the proxy settings, which may include a password.
# shellcheck source=/dev/null # The file exists only on the machine.
bin_dir=$([ ! -e "${0%/*}/environment" ] || . "${0%/*}/environment" && echo "$INSTALL_K3S_BIN_DIR")
PATH=${bin_dir:+$bin_dir:}$PATH:/usr/local/bin:/opt/bin
log=/run/k3s-restore.log
unpacked=$data/server/db/unpacked

say() {
	echo "k3s-restore: $*"
}

# K3s responds with "pong", or with status 503 while it waits for its quorum. A proxy would hide both.
ping_server() {
	if command -v curl >/dev/null; then
		curl -sSfk --noproxy '*' --max-time 5 "$1/ping"
	else
		# shellcheck disable=SC1007 # The variable is empty for this command.
		https_proxy= $(! command -v timeout >/dev/null || echo timeout 5) wget -t 1 -O - --no-check-certificate "$1/ping"
	fi 2>&1
}

# Two clusters with the same keys must never share an endpoint. The check is repeated, because a load balancer may route to this
# machine or to a dead server. Once a server has responded, the endpoint must stay silent for a minute: systemd keeps restarting this
# script, so a short check would eventually pass by chance. After a reboot the period is ten minutes, since other servers may be booting.
# The previous servers are checked directly, because the endpoint may not forward to them. That check lasts longer than a restart of K3s.
boot=/proc/sys/kernel/random/boot_id
answered=${0%/*}/answered
other_answers() {
	tries=5 pause=$(($# ? 6 : 0))
	if [ -e "$answered" ]; then
		tries=30 pause=2
		[ "$(cat "$answered")" = "$(cat $boot)" ] || pause=20
	fi
	while [ $tries -gt 0 ]; do
		# At the endpoint, an error may come from the load balancer.
		sign=^pong
		for url in "$server" "$@"; do
			if ping_server "$url" | grep -Eq "$sign"; then
				cat $boot >"$answered"
				return 0
			fi
			sign='pong| 503( S|$)'
		done
		tries=$((tries - 1))
		sleep $pause
	done
	return 1
}
if ! command -v curl >/dev/null && ! command -v wget >/dev/null; then
	say "install curl or wget to check whether a server answers at $server" >&2
	exit 1
fi

# K3s exits with 0 even if it is interrupted, so only this line proves success. The empty flags override config.yaml.
restore() {
	rm -rf "$data/server/db/etcd" "$data"/server/db/etcd-old-* "$data/server/db/reset-flag"
	# K3s refuses a flag if the configuration has its other form.
	no_log=--log=
	! grep -Eqs "^[\"']?l[\"']? *:" /etc/rancher/k3s/config.yaml.d/*.y*ml || no_log=-l=
	# shellcheck disable=SC2145 # The first argument is the path, and the others are further flags.
	k3s server --server= $no_log --etcd-snapshot-dir= --cluster-reset --cluster-reset-restore-path="$@" 2>&1 | tee "$log"
	grep -q 'cluster membership has been reset' "$log"
}

# A snapshot from before the cluster had its own folder is at the top level of the bucket.
download() {
	restore "$1" || { [ -n "${OWN_FOLDER-}" ] && say "trying the top level of the bucket" && restore "$1" --etcd-s3-folder=; }
}

# Some releases of K3s can't restore a compressed snapshot, which is a zip archive with one file.
unpack() {
	rm -rf "$unpacked"
	# shellcheck disable=SC2174 # Only the unpacked snapshot needs that mode.
	mkdir -p -m 700 "$unpacked"
	if command -v unzip >/dev/null; then
		unzip -q -j "$1" -d "$unpacked"
	else
		python3 -m zipfile -e "$1" "$unpacked"
	fi
	set -- "$(find "$unpacked" -type f)"
	restore "$1" --etcd-s3=false
}

if other_answers "$@"; then
	say "a server answers at $url. Waiting for it to stop" >&2
	exit 1
fi
say "restoring $snapshot"
case $snapshot in
/*.zip) unpack "$snapshot" ;;
/*) restore "$snapshot" --etcd-s3=false ;;
*.zip) download "$snapshot" || unpack "$data/server/db/snapshots/$snapshot" ;;
*) download "$snapshot" ;;
esac

# With secrets-encryption, K3s generates a key if the snapshot has none. It never stores that key, so no other server could read a new Secret.
if [ -e "$data/server/cred/encryption-config.json" ] && ! grep -q 'k8s:enc:[a-z]*:v[12]:' "$data/server/db/etcd/member/snap/db"; then
	say "$snapshot is not encrypted. Restore a newer snapshot, or set secretsEncryption to false. Then delete this Machine" >&2
	exit 1
fi

# A restored Node with this machine's name would keep its old provider ID. Delete it before the kubelet starts.
kube() {
	k3s kubectl --kubeconfig "$data/server/cred/admin.kubeconfig" --cache-dir=/dev/null --request-timeout=10s "$@" node "$node"
}
node=$(sed 's/-[^-]*$//' "$data/server/db/etcd/name" || true)
if grep -qsF "/minions/$node" "$data/server/db/etcd/member/snap/db"; then
	TZ=UTC0 touch -ct 200001010000 "$data/server/cred/passwd"
	k3s server --server= --log= --disable-agent --bind-address=127.0.0.1 &
	pid=$! tries=150
	until found=$(kube get --ignore-not-found) && [ -z "$found" ]; do
		[ $((tries -= 1)) -gt 0 ] || { say "could not delete the previous Node $node" >&2; break; }
		# shellcheck disable=SC2015 # The pause follows the failure of either request.
		kube delete --wait=false && kube patch -p '{"metadata":{"finalizers":null}}' || sleep 2
	done
	# shellcheck disable=SC2015 # K3s may have exited already, and its status does not matter.
	kill $pid && wait $pid || true
	# With this flag, K3s resets the node password.
	touch "$data/server/db/reset-flag"
fi
# The backup copies of the TLS directory are removed, because they contain private keys.
rm -rf "$data"/server/db/etcd-old-* "$data"/server/tls-[0-9]* "$unpacked"
sync
touch "$data/restored"
sync
say "$snapshot is restored"
