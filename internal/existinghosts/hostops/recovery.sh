# These are the steps of a recovery that do not move the previous server's data. previous.sh has the others.

# give_up CLAIM records that a restored server has replaced this one.
give_up() {
	(umask 077 && mkdir -p "$own")
	echo "$1" >"$own/given-up"
	sync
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
