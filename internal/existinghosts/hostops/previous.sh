# A recovery sets the previous server of a host aside, so that it can be canceled. The data stays on its own file system, in directories
# that the cleanup skips. The directory $previous has the rest:
#
#   machine     the claim of the previous server; exists once the copies are complete
#   copies/N    a file or directory that the cleanup removes: its path, and its content
#   ca.crt      its server CA, which identifies the cluster
#   kept        the directories with the data, escaped as in /etc/fstab
#   moved       exists once all data is in those directories
#   restoring   exists once a cancellation has begun to move the data back
kept_name=.capk3s-previous

# lock waits for an operation that has outlived its connection. It does not lock $run, which a failing bootstrap holds until its cleanup.
lock() {
	(umask 077 && mkdir -p "${attempts%/*}")
	exec 9<"${attempts%/*}"
	flock 9
}

# begin_attempt records that $machine is the first server of a recovery, and can be erased by its cancellation.
begin_attempt() {
	lock
	[ ! -e "$previous/restoring" ] || fail "a cancellation was interrupted on the host. Finish it with --cancel-recovery"
	[ -e "$attempts" ] || [ ! -e "$previous" ] || fail "the host still has the data from before an earlier recovery"
	add_durably attempts "$machine" "${attempts%/*}"
}

# end_attempts records that the recovery has worked. It can no longer be canceled.
end_attempts() {
	rm -f "$attempts"
	sync
}

# adopt_data NAMESPACE/CLUSTER CLEANUP-SCRIPT DATA-DIRECTORY SETTINGS gives the data of a reinstalled system the claim $machine.
adopt_data() {
	lock
	has_claim "" || return 0
	# The system may have been lost during an earlier recovery.
	[ -e "$previous" ] || [ ! -d "$3/$kept_name" ] || rename_kept "$3/$kept_name"
	begin_claim "$2" "$1"
	echo "$1" >"$state/owner"
	touch "$state/adopted"
	write_durably settings "$4"
	commit_claim
}

# set_aside NAMESPACE/CLUSTER CLEANUP-SCRIPT keeps the data and the files of $machine, whose K3s is stopped, from its cleanup. The volumes
# stay in place for the next claim.
set_aside() {
	lock
	has_claim || return 0
	store_cleanup "$2"
	[ ! -e "$previous/moved" ] || return 0
	keep_volumes "$machine" "$1"
	# Without settings, the bootstrap has not begun, and the data directory belongs to someone else.
	has_data=false
	if [ -e "$state/settings" ]; then
		has_data=true
		# shellcheck source=/dev/null
		. "$state/settings"
	fi
	if [ ! -e "$previous/machine" ]; then
		rm -rf "$previous"
		mkdir -m 700 "$previous" "$previous/copies"
		list_files | copy_files
		cat "$data/agent/server-ca.crt" "$data/server/tls/server-ca.crt" >"$previous/ca.crt" 2>/dev/null || true
		write_durably machine "$machine" "$previous"
	fi
	! $has_data || [ ! -d "$data" ] || move_aside "$(readlink -f "$data")" ""
	write_durably moved "$machine" "$previous"
}

# list_files prints the paths outside the data directory that belong to the machine.
list_files() {
	printf '%s\n' "$state" /etc/rancher/k3s /etc/rancher/node /etc/cluster-api/k3s
	printf '%s\n' "$units"/k3s.service* "$units"/k3s-agent.service* "$units"/capk3s-* "$units"/*.wants/capk3s-*
	for name in $shared_programs k3s-killall.sh k3s-uninstall.sh k3s-agent-uninstall.sh; do
		printf '%s\n' "$bin/$name" "/opt/bin/$name"
	done
	for record in "$state"/files/*/path; do
		[ -s "$record" ] || continue
		path=$(cat "$record")
		[ "${path#"$data"/}" != "$path" ] || printf '%s\n' "$path"
	done
}

copy_files() {
	number=1000
	while read -r path; do
		[ -e "$path" ] || [ -L "$path" ] || continue
		copy=$previous/copies/$((number += 1))
		mkdir "$copy"
		printf %s "$path" >"$copy/path"
		# The cleanup keeps a directory that is a link or a mount point, so only its content is copied.
		[ ! -d "$path" ] || path=$path/.
		cp -a "$path" "$copy/content" || fail "$path could not be copied. Check the free space in $previous"
	done
}

# has_mount PATH PREFIX reports whether a mount point is at the path, or with the prefix "/", below it.
has_mount() {
	awk '{ print " " $2 " " }' /proc/self/mounts | grep -qF " $(escape "$1")$2"
}

# move_aside DIRECTORY RELATIVE-PATH renames the entries of a directory into its subdirectory $kept_name. Mount points cannot be renamed.
# The cleanup leaves them alone too, unless they have the state of K3s.
move_aside() (
	kept=$1/$kept_name
	add_durably kept "$(escape "$kept")" "$previous"
	[ -d "$kept" ] || mkdir -m 700 "$kept"
	for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
		relative=$2/${entry##*/}
		# K3s unpacks "data" from its binary, and its uninstall script needs those programs.
		case $relative in /data | */"$kept_name") continue ;; esac
		[ -e "$entry" ] || [ -L "$entry" ] || continue
		if volume_record hidden | grep -qF "$(escape "$entry")/"; then
			move_aside "$entry" "$relative"
		elif is_kept_volumes "$entry"; then
			continue
		elif has_mount "$entry" " "; then
			case $relative in /server | /server/db | /agent) move_aside "$entry" "$relative" ;; esac
		elif has_mount "$entry" /; then
			move_aside "$entry" "$relative"
		else
			move_into "$entry" "$kept"
		fi
	done
)

# move_into PATH DIRECTORY replaces nothing but an empty directory.
move_into() {
	destination=$2/${1##*/}
	rmdir "$destination" 2>/dev/null || true
	if [ -e "$destination" ] || [ -L "$destination" ]; then
		fail "$1 was not moved, because $destination exists. Move one of them away"
	fi
	mv "$1" "$destination"
}

# each_kept FUNCTION calls a function for each directory with data.
each_kept() {
	[ ! -e "$previous/kept" ] || while read -r line; do
		kept=$(unescape "$line")
		[ "${kept##*/}" != "$kept_name" ] || [ ! -d "$kept" ] || "$1" "$kept"
	done <"$previous/kept"
}

# missing_kept prints a directory that should have data, but does not exist, or nothing.
missing_kept() {
	[ -e "$previous/moved" ] && [ ! -e "$previous/restoring" ] && [ -e "$previous/kept" ] || return 0
	while read -r line; do
		[ -d "$(unescape "$line")" ] || printf '%s\n' "$line"
	done <"$previous/kept" | sed -n 1p
}

# move_entries SOURCE DESTINATION
move_entries() {
	for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
		[ -e "$entry" ] || [ -L "$entry" ] || continue
		move_into "$entry" "$2"
	done
}

move_back() {
	move_entries "$1" "${1%/*}"
	rmdir "$1"
}

# hidden_volumes KEPT-DIRECTORY prints the directory in which v0.10.0 has set volumes aside, or nothing.
hidden_volumes() {
	case $1 in
	*/storage/"$kept_name") [ -z "$(ls -A "$1")" ] || printf '%s\n' "$1" ;;
	*) [ ! -e "$1/storage" ] || printf '%s\n' "$1/storage" ;;
	esac
}

# reveal_volumes NAMESPACE/CLUSTER moves the volumes back that v0.10.0 has set aside. They are protected before they arrive.
reveal_volumes() {
	lock
	cluster=$1
	each_kept reveal_kept
}

reveal_kept() {
	hidden=$(hidden_volumes "$1")
	[ -n "$hidden" ] || return 0
	target=${1%/*}
	[ "$hidden" = "$1" ] || target=$target/storage
	[ ! -L "$hidden" ] || move_into "$hidden" "${1%/*}"
	mkdir -p "$target"
	keeper=$(cat "$state/machine" 2>/dev/null || true)
	keep_volumes "$keeper" "$cluster" "$target"
	move_entries "$hidden" "$target"
	keep_volumes "$keeper" "$cluster" "$target"
	[ "$hidden" = "$1" ] || [ ! -d "$hidden" ] || rmdir "$hidden"
}

# restore_previous makes the host the previous server again, with K3s stopped. The caller has erased the recovery's own server.
restore_previous() {
	lock
	if [ -e "$previous/machine" ] && [ -e "$attempts" ]; then
		[ ! -s "$state/machine" ] || cmp -s "$state/machine" "$previous/machine" || fail "the host has a different claim"
		[ -z "$(missing_kept)" ] || fail "the previous server's data was not moved back, because $(missing_kept) is missing. Mount its disk"
		write_durably restoring "" "$previous"
		each_kept move_back
		for copy in "$previous"/copies/*; do
			path=$(cat "$copy/path")
			mkdir -p "${path%/*}/"
			if [ -d "$copy/content" ] && [ ! -L "$copy/content" ]; then
				mkdir -p "$path"
				cp -a "$copy/content/." "$path/"
			elif [ -L "$copy/content" ] || ! cmp -s "$copy/content" "$path"; then
				cp -a "$copy/content" "$path.capk3s"
				mv -f "$path.capk3s" "$path"
			fi
		done
		sync
		rm "$previous/machine"
	fi
	systemctl daemon-reload || true
	[ ! -e "$attempts" ] || rm -rf "$previous"
	end_attempts
}

rename_kept() {
	mv "$1" "$1-$(date +%s)"
}

# absorb_previous makes the data from before an earlier recovery a part of the current server's data. Both are then set aside together.
absorb_previous() {
	lock
	[ ! -e "$attempts" ] || return 0
	each_kept rename_kept
	sync
	rm -rf "$previous"
}

erase_kept() {
	timeout 60 rm -rf "$1" || [ $? != 1 ] || fail "$1 could not be erased. Delete it"
	[ ! -e "$1" ] || {
		report job running
		exit 0
	}
}

# erase_previous erases the previous server. It reports a running job if it must be called again.
erase_previous() {
	[ -e "$previous" ] || return 0
	lock
	end_attempts
	each_kept erase_kept
	rm -rf "$previous"
}
