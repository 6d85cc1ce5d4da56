# Runs only etcd in place of a new server's K3s that keeps exiting: etcd-only.sh DATA-DIR
# systemd runs this script before each start of K3s. If the script succeeds, K3s starts normally.
data=$1
starts=$data/server/capk3s-starts
[ -d "$data/server/db/etcd/member" ] || exit 0

is_old() {
	[ ! -e "$1" ] || [ -n "$(find "$1" -mmin +1)" ]
}

# The file counts the restarts since the server joined. After an even count, the previous start ran only etcd.
count=$(cat "$starts" 2>/dev/null) || count=1
done=/etc/cluster-api/k3s/done
if [ $((count % 2)) = 1 ] && [ -e $done ] && is_old $done && is_old "$starts"; then
	# K3s has worked, so later exits have other causes, such as a lost quorum.
	exec rm -f "$0" "$starts"
fi
count=$((count < 8 ? count + 1 : 7))
# After a reboot or "systemctl restart", the cause may have been removed.
[ "$(unit_property k3s NRestarts)" != 0 ] || count=1
echo $count >"$starts"
[ $((count % 2)) = 0 ] || exit 0

# The exit may have had a temporary cause, so K3s is tried again. The delay grows, because each attempt interrupts this member.
minutes=$((1 << (count - 1)))
echo "k3s-etcd-only: K3s has exited soon after its start. Running only etcd for $minutes minutes, to keep the quorum" >&2
k3s=$(unit_program k3s)
# The loopback address keeps load balancers away, and shows the operator that only etcd runs.
timeout $((minutes * 60)) "$k3s" server --server= --bind-address=127.0.0.1 --disable-agent --disable-apiserver \
	--disable-controller-manager --disable-scheduler --disable-cloud-controller --disable=servicelb --etcd-disable-snapshots &
trap 'kill $!; wait' TERM
wait
# The failure makes systemd repeat all checks before the next start, because the member may have been removed.
exit 1
