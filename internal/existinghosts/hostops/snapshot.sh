# These functions provide a snapshot for the user's computer to download.

# snapshot_command PORT COMMAND [ARGUMENT]... uses the long flags of the server's configuration, because K3s refuses two forms of one flag.
snapshot_command() {
	port=$1 subcommand=$2
	shift 2
	NO_PROXY='*' k3s etcd-snapshot "$subcommand" --etcd-server="https://127.0.0.1:$port" --etcd-s3=false --etcd-snapshot-compress=false "$@"
}

# save_snapshot CLAIM PORT NAME saves a snapshot on the server's disk, and deletes the earlier ones of that name.
save_snapshot() {
	has_claim "$1" || {
		echo "the host has a different claim"
		return 1
	}
	read_settings
	printed=$(snapshot_command "$2" save --name="$3" 2>&1) || true
	name=$(printf '%s\n' "$printed" | sed -n 's/.*Snapshot \([^ ]*\) saved.*/\1/p')
	[ -n "$name" ] || {
		printf '%s\n' "$printed" | tail -n 1
		return 1
	}
	listed=$(snapshot_command "$2" list 2>/dev/null) || true
	path=$(printf '%s\n' "$listed" | sed -n "s|^$name  *file://\(.*/$name\) .*|\1|p")
	[ -f "$path" ] || {
		echo "K3s does not list the snapshot $name"
		return 1
	}
	# K3s' own pruning goes by the time in the names, so a snapshot from a clock that was ahead would displace the new one.
	for earlier in $(printf '%s\n' "$listed" | sed -n "s|^\($3-[^ ]*\)  *file://.*|\1|p"); do
		[ "$earlier" = "$name" ] || snapshot_command "$2" delete "$earlier" >/dev/null 2>&1 || true
	done
	(umask 077 && mkdir -p "$own")
	find "$own" -maxdepth 1 -name 'copy-*' -mmin +60 -exec rm -f {} +
	ln -sf "$path" "$own/copy-$$"
	report path "$own/copy-$$"
	report token-hash "$(token_hash)"
}

remove_file() {
	rm -f "$1"
}
