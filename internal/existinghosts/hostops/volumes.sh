# These operations keep the local volumes of a host for its next claim. common.sh describes the files in $volumes.

# keep_volumes CLAIM NAMESPACE/CLUSTER [STORAGE-DIRECTORY]... records that the cleanup of the claim keeps all volumes.
keep_volumes() (
	has_claim "$1" || return 0
	keeper=$1
	cluster=$2
	shift 2
	# shellcheck source=/dev/null
	[ ! -e "$state/settings" ] || . "$state/settings"
	list_directories
	require_volume_disks "nothing was changed"
	[ -n "$keeper" ] || [ -z "$(kept_volumes)" ] || [ "$(volume_record cluster)" = "$cluster" ] ||
		fail "the host keeps local volumes for cluster $(volume_record cluster). Use the host for that cluster, or delete the directories that $volumes/list names"
	[ -e "$volumes/cluster" ] || rm -rf "$volumes"
	(umask 077 && mkdir -p "$volumes")
	printf '%s\n' "$data/storage" "$@" "$(configured_storage)" | sed 's|//*|/|g; s|/$||' | grep '^/' | while IFS= read -r storage; do
		require_mounted "$storage"
		[ ! -d "$storage" ] || record_storage "$storage"
	done
	record_static_volumes
	if [ ! -e "$volumes/claim" ] || [ "$(cat "$volumes/claim")" != "$keeper" ]; then
		# The server of an attempt only takes over from the claim to which a cancellation returns.
		grep -qsxF "${keeper:-none}" "$attempts" || write_durably earlier "$(kept_volumes)" "$volumes"
		write_durably claim "$keeper" "$volumes"
	fi
	write_durably cluster "$cluster" "$volumes"
	write_durably list "$(present_volumes)" "$volumes"
)

configured_storage() {
	cat /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.y*ml 2>/dev/null |
		sed -En "s/^[\"']?default-local-storage-path[\"']?: *[\"']?([^\"'#]*[^\"'# ]).*/\\1/p"
}

# require_mounted PATH fails if the path is on a disk that is not mounted, on which it would look empty.
require_mounted() {
	nearest=$1
	until [ -d "$nearest/." ]; do
		[ ! -L "$nearest" ] || fail "the local volumes cannot be kept, because the target of the link $nearest is missing. Mount its disk, or delete the link"
		nearest=${nearest%/*}
	done
	expected=$({ cat "$state/mounts" || true; awk '$1 !~ /^#/ && $4 !~ /noauto/ { print $2 }' /etc/fstab || true; } 2>/dev/null)
	printf '%s\n' "$expected" | points_above "$(readlink -f "$nearest/")${1#"$nearest"}" | while read -r disk; do
		mount_points | grep -qxF "$disk" || fail "the local volumes cannot be kept, because the disk at $disk is not mounted. Mount it." \
			"If it is lost, delete its lines in /etc/fstab and $state/mounts"
	done
}

# points_above PATH prints those escaped mount points of its input that contain the path, without the root.
points_above() {
	sed 's|/*$||' | below=$(escape "$1")/ awk '$0 != "" && index(ENVIRON["below"], $0 "/") == 1'
}

# record_storage DIRECTORY
record_storage() {
	command -v unshare >/dev/null || fail "the local volumes cannot be kept, because the host has no unshare. Install it"
	real=$(readlink -f "$1")
	disk=$(mount_points | points_above "$real" | LC_ALL=C sort | tail -n 1)
	[ -z "$disk" ] || add_durably disks "$disk" "$volumes"
	location=$(readlink -f "${1%/*}/")/${1##*/}
	if [ -L "$1" ] && is_cleaned "$location"; then
		add_durably hidden "$(escape "$location")" "$volumes"
		add_durably links "$1 $real" "$volumes"
	fi
	if is_cleaned "$real"; then
		add_durably hidden "$(escape "$real")" "$volumes"
		mounts_below "$directories" | grep -qxF "$disk" || add_durably erasable "$1" "$volumes"
	fi
	add_durably storage "$1" "$volumes"
}

# record_static_volumes treats each other directory of the user in the data directory as one volume. No cleanup erases a mount.
record_static_volumes() {
	for directory in "$data"/*; do
		case ${directory##*/} in agent | server | data | storage | capk3s* | lost+found | *[[:cntrl:]]*) continue ;; esac
		if [ -L "$directory" ] || [ ! -d "$directory" ] || [ -z "$(first_file "$directory")" ]; then
			continue
		fi
		place=$(escape "$(readlink -f "$directory")")
		if mount_points | grep -qxF "$place" || grep -qsF "$place/" "$volumes/hidden" || grep -qsxF "$directory" "$volumes/storage"; then
			continue
		fi
		add_durably hidden "$place" "$volumes"
		add_durably static "$directory" "$volumes"
	done
}

# is_cleaned PATH reports whether a path is in a directory that the cleanup empties.
is_cleaned() {
	for directory in $directories; do
		root=$(readlink -f "$directory") || continue
		[ "$1" != "$root" ] || fail "the local volumes cannot be kept, because $1 also has the files of K3s. Move them to a directory of their own"
		[ "${1#"$root"/}" = "$1" ] || return 0
	done
	return 1
}

# end_kept_volumes reverses keep_volumes.
end_kept_volumes() {
	[ -e "$volumes/cluster" ] || rm -rf "$volumes"
	[ -e "$volumes/claim" ] || return 0
	shorten_list "$(volume_record earlier)"
}

# return_volumes DIRECTORY... records that $machine uses these volumes, so that its cleanup erases them.
return_volumes() {
	has_claim && [ -e "$volumes/cluster" ] || return 0
	shorten_list "$(volume_record list | while IFS= read -r volume; do
		printf '%s\n' "$@" | grep -qxF "$volume" || printf '%s\n' "$volume"
	done)"
}

# shorten_list DIRECTORIES keeps only these volumes from now on.
shorten_list() {
	if [ -n "$1" ]; then
		write_durably list "$1" "$volumes"
		rm -f "$volumes/claim"
		sync
	else
		forget_volumes
	fi
}

# give_up_volumes NAMESPACE/CLUSTER lets the cleanup of $machine erase the kept volumes. Those on a disk that is not mounted stay reserved.
give_up_volumes() {
	has_claim && [ "$(volume_record cluster)" = "$1" ] || return 0
	rm -f "$volumes/claim"
	[ -n "$(away_volume_disk)" ] || forget_volumes
}

# erase_kept_volumes NAMESPACE/CLUSTER reports a running job if it must be called again.
erase_kept_volumes() {
	[ "$(volume_record cluster)" = "$1" ] || return 0
	require_volume_disks "the volumes were not erased"
	erasable_volumes | while IFS= read -r volume; do
		! grep -qxF "$volume" "$volumes/list" || printf '%s\0' "$volume"
	done | timeout 20 xargs -0 rm -rf || [ $? != 123 ] || fail "a directory that $volumes/list names could not be erased. Delete it"
	if erasable_volumes | grep -qxFf "$volumes/list"; then
		report job running
		return
	fi
	# Without a claim, no cleanup follows, and any other file would make the host look used.
	if [ ! -e "$state/machine" ]; then
		volume_record links | while read -r link _; do rm -f "$link"; done
		volume_record erasable | while IFS= read -r storage; do find "$storage/" -maxdepth 1 ! -type d -exec rm -f {} + || true; done
	fi
	forget_volumes
}
