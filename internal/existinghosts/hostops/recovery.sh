# These are the steps of a recovery that do not move the previous server's data. previous.sh has the others.

# may_start reports whether K3s or a node task is running, or would start after a reboot.
may_start() {
	for service in k3s k3s-agent capk3s-task; do
		[ -z "$(find "$units"/*.wants/$service.service "/etc/runlevels/default/$service" 2>/dev/null)" ] || return 0
		[ ! -e "$units/$service.service" ] || ! systemctl is-active $service | grep -q '^activ' || return 0
	done
	return 1
}

# observe RECOVERY-DROP-IN DEFAULT-DATA-DIRECTORY reports all that a recovery plans with. It changes nothing.
observe() {
	data=$2
	describe "$1"
	[ ! -e "$state/machine" ] || report claim "$(head -n 1 "$state/machine")"
	[ ! -e "$state/adopted" ] || report adopted
	[ ! -e /etc/cluster-api/k3s/done ] || report bootstrapped
	[ ! -d "$data/server/db/etcd/member" ] || report database
	[ ! -e "$data/server/token" ] || report token-hash "$(token_hash)"
	[ ! -e "$state/stopped" ] || may_start || report stopped "$(cat "$state/stopped")"
	[ ! -e "$own/given-up" ] || may_start || report given-up "$(cat "$own/given-up")"
	[ -e "$previous" ] || [ ! -e "$data/$kept_name/agent/server-ca.crt" ] || report ca "$(base64 <"$data/$kept_name/agent/server-ca.crt" | tr -d '\n')"
	[ ! -e "$previous/restoring" ] || report returning
	missing_kept | report_each missing
	each_kept hidden_volumes | report_each hidden-volumes
	[ -z "$(kept_volumes)" ] || report kept-volumes
	{ kept_volumes && ls -d "$data"/storage/pvc-* "$(configured_storage)"/pvc-* 2>/dev/null; } | sed -n 1p | report_each volume
	examine_mounts "$data/server/db"
	examine_mounts "$data/storage"
	away_volume_disk | report_each unmounted
}

# check_restore_host KIBIBYTES reports what a host lacks to restore a snapshot beside its previous data.
check_restore_host() {
	read_settings
	command -v curl >/dev/null || command -v wget >/dev/null || report missing curl
	[ ! -e "$state/settings" ] || command -v unshare >/dev/null || report missing unshare
	for directory in "$data" "$own"; do
		nearest=$directory
		until [ -d "$nearest/" ]; do nearest=${nearest%/*}; done
		df -Pk "$nearest/" | awk -v needed="$1" 'END { exit $(NF - 2) < needed }' || report full "$directory"
	done
}

# check_restore does not report the log's text, which may have secrets.
check_restore() {
	! grep -qs 'level=fatal' /run/k3s-restore.log || report failed
}

# end_recovery DROP-IN
end_recovery() {
	rm -f "$1" "$own"/snapshot-*
	sync
}

# disown_data reverses adopt_data, and deletes no data.
disown_data() {
	[ -e "$state/adopted" ] || return 0
	rm -f "$state/machine"
	sync
	rm -rf "$state"
}
