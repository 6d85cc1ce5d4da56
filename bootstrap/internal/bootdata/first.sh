# Ends the bootstrap of the first server if the cluster exists already. bootstrap.sh sources this file.

# Checks whether a server responds at the endpoint in 90-join.yaml. The check is repeated, because a load balancer may route
# a request to this machine or to a dead server. The requests run at once, because each waits for seconds if no host has the virtual IP yet.
boot_cluster_runs() {
	boot_url=$(sed -n 's/^server: "\(.*\)"$/\1/p' "$boot_dir/90-join.yaml")/ping
	for _ in 1 2 3 4 5; do
		if command -v curl >/dev/null; then
			curl -sfk --connect-timeout 5 --max-time 10 "$boot_url"
		else
			${boot_limit:+timeout 10} wget -q -t 1 -O - --no-check-certificate "$boot_url"
		fi &
	done 2>/dev/null | grep -q pong
}

# Some infrastructure providers recreate a lost machine from the same data. The result is saved, because after a power failure this
# machine may boot before the other servers.
if [ ! -e "$boot_data/server/db/etcd/name" ] && { [ -e "$boot_dir/refused" ] || boot_cluster_runs; }; then
	: >"$boot_dir/refused"
	boot_fail "the cluster is already running, and this machine would initialize a second one with its keys: delete the Machine"
fi
