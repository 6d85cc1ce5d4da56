# Restarts K3s with the staged files, and rolls back if it does not become healthy. The phases are:
#
#   staged
#   exchanging-next      trying-next      done
#   exchanging-previous  trying-previous  rolled-back
#   exchanging-copy      trying-copy      rewound      (only with a copy of the database)
#   exchanging-final                      failed
#
# Success leads to the right, and a failure to the next line. Every phase can be repeated.

check_file() {
	check_unchanged "$path" "$entry/checksum"
	[ -e "$entry/remove" ] || [ -e "$stem.capk3s-next" ] || fail NotStaged "$stem.capk3s-next was removed from the host."
}

# link_file creates every name that the later phases need, so that they need no free space.
link_file() {
	[ -d "${path%/*}" ] || return 0
	{
		rm -f "$stem.capk3s-switch" "$stem.capk3s-previous" "$stem.capk3s-revert" &&
			{ [ -e "$entry/remove" ] || ln "$stem.capk3s-next" "$stem.capk3s-switch"; } &&
			{ ! exists "$path" || { ln "$path" "$stem.capk3s-previous" && ln "$path" "$stem.capk3s-revert"; }; } &&
			flush "${path%/*}"
	} || cannot_write "$path"
}

# each_unpacked COMMAND runs a command for each directory that K3s has unpacked since the list of directories was recorded.
each_unpacked() {
	for unpacked in "$TASK_DATA_DIR"/data/*; do
		[ -L "$unpacked" ] || [ ! -d "$unpacked/bin" ] || grep -Fqx "${unpacked##*/}" "$state/unpacking" || "$1" "$unpacked"
	done
}

seal_unpacked() {
	relabel -R "$1"
	flush_trees "$1" "${1%/*}" || cannot_write "$1"
}

# unpack makes the new binary unpack its programs, which would otherwise prolong the downtime. Stage must not do so, because K3s also
# points the CNI plugins to them. K3s neither syncs the files nor verifies them again, so those of an interrupted attempt are removed.
unpack() {
	[ ! -e "$state/unpacking" ] || each_unpacked remove
	write "$state/unpacking" "$(ls "$TASK_DATA_DIR/data" 2>/dev/null)"
	(umask 022 && timeout 600 "$binary.capk3s-next" kubectl version --client >/dev/null) ||
		fail BadBinary "K3s $version cannot unpack and run its programs. For details, run journalctl -u capk3s-task on the host."
	each_unpacked seal_unpacked
	remove "$state/unpacking"
}

# prepare does all checks and all slow work while K3s is still running.
prepare() {
	find_binary
	[ "$binary $installed" = "$(cat "$state/binary") $previous_version" ] || fail FileChanged "The K3s binary has changed since the update was staged."
	check_guard
	each_file check_file
	[ "$installed" = "$version" ] || [ -e "$state/unpacking" ] || need_to_unpack "$binary"
	! $rewind || each_database check_rewindable
	[ "$installed" = "$version" ] || unpack
	# This check does not wait, because the operator must confirm again that the cluster can spare a server that was unhealthy.
	read_unit
	is_serving || fail NotHealthy "K3s was not stopped, because it is not healthy before the update: $problem."
	each_file check_file
	each_file link_file
}

# install SUFFIX renames a version of $path into place, unless that has happened.
install() {
	exists "$stem.capk3s-$1" || return 0
	# mv refuses to rename a file to a hard link of itself.
	[ "$(stat -c %i "$stem.capk3s-$1")" = "$(stat -c %i "$path" 2>/dev/null)" ] || rename "$stem.capk3s-$1" "$path"
}

uninstall() {
	! exists "$path" || remove "$path"
}

# use_next SUFFIX
use_next() {
	if [ -e "$entry/remove" ]; then
		uninstall
	else
		install "$1"
		relabel "$path"
	fi
}

use_previous() {
	if exists "$stem.capk3s-previous"; then install revert; else uninstall; fi
}

# A server from before v0.9.0 has no drop-in that hands over the virtual IP.
stop() {
	[ "$unit" != k3s.service ] || hand_over_virtual_ip "$TASK_DATA_DIR" >&2
	systemctl stop "$unit" || fail StopFailed "Cannot stop $unit."
}

# A server from before v0.10.0 has no node-ip. It gets the setting before and after the exchange, which may remove or add kube-vip.
pin_server_address() {
	[ "$unit" != k3s.service ] || pin_node_ip "$TASK_DATA_DIR"
}

exchange_next() {
	pin_server_address
	stop
	if $rewind && [ ! -e "$state/copied" ]; then
		each_database copy_directory
		write "$state/copied" ""
	fi
	each_file use_next switch
	pin_server_address
}

exchange_previous() {
	stop
	[ -e "$state/copied" ] || each_database discard_copy
	each_file use_previous
}

exchange_copy() {
	stop
	each_database use_copy
}

# exchange_final returns to the new files and the newest data, because only the new version is certain to understand that data.
exchange_final() {
	stop
	each_database use_newer
	each_file use_next next
}

# attempt COMMAND... runs a command, and sets $failure to the reason why it failed, or to nothing. It must not be called as a condition,
# where the shell ignores "set -e".
attempt() {
	set +e
	failure=$(
		set -e
		"$@" 3>&1 >&2
	)
	status=$?
	set -e
	[ "$status" -ne 0 ] || return 0
	# A signal or a shutdown says nothing about K3s, so the phase is repeated.
	[ "$status" -le 128 ] && [ "$(systemctl is-system-running 2>/dev/null)" != stopping ] || exit
	failure=${failure#* }
	: "${failure:=A command exited with status $status.}"
}

release_reserve() {
	(remove "$state/reserve") 3>&2 || true
}

# give_up PHASE TEXT enters the next phase after a failure. TEXT is for the result, and may be lost on a full disk.
give_up() {
	echo "$2"
	release_reserve
	(write "$state/failure.$current" "$2") 3>&2 || true
	enter "$1"
}

# finish REASON TEXT ends the task with the recorded failures and a description of the outcome.
finish() {
	causes=
	for step in exchanging-next trying-next trying-previous exchanging-copy trying-copy; do
		[ ! -e "$state/failure.$step" ] || causes="$causes$(cat "$state/failure.$step") "
	done
	trap - EXIT
	fail "$1" "${causes:-The update failed. }$2 For details, run journalctl -u ${unit%.service} -u capk3s-task on the host."
}

if ! is_this_update || [ "$(phase)" = staging ]; then
	fail NotStaged "The update is not staged on this host."
fi
resumed=true
if [ "$(phase)" = staged ]; then
	[ "$(cat "$state/unit") $(cat "$state/version")" = "$unit $version" ] || fail NotStaged "The host has staged a different version."
	previous_version=$(cat "$state/previous-version")
	prepare
	resumed=false
fi

# From here on, the task ends only with a result that describes the host. After any other error, the unit starts it again.
trap 'exit 255' EXIT
binary=$(cat "$state/binary")
previous_version=$(cat "$state/previous-version")
next="K3s $version" previous="K3s $previous_version"
[ "$version" != "$previous_version" ] || next="$next with the new settings" previous="$previous with the previous settings"

while current=$(phase); do
	echo "Update $id is in phase $current"
	active=
	case $current in
	staged) enter exchanging-next ;;
	exchanging-next)
		attempt exchange_next
		if [ -z "$failure" ]; then enter trying-next; else give_up exchanging-previous "The files could not be exchanged. $failure"; fi
		;;
	trying-next)
		# After a reboot, K3s may exit until the network is up. The later attempts are always patient, because more depends on them.
		if $resumed; then attempt await_health "$version" false; else attempt await_health "$version" true; fi
		if [ -z "$failure" ]; then enter "done"; else give_up exchanging-previous "$next ${failure%.}."; fi
		;;
	exchanging-previous)
		exchange_previous
		enter trying-previous
		;;
	trying-previous)
		attempt await_health "$previous_version" false
		fallback=exchanging-final
		! $rewind || [ ! -e "$state/copied" ] || fallback=exchanging-copy
		if [ -z "$failure" ]; then enter rolled-back; else give_up "$fallback" "After the rollback, $previous ${failure%.}."; fi
		;;
	exchanging-copy)
		attempt exchange_copy
		if [ -z "$failure" ]; then enter trying-copy; else give_up exchanging-final "The database could not be rewound. $failure"; fi
		;;
	trying-copy)
		attempt await_health "$previous_version" false
		if [ -z "$failure" ]; then enter rewound; else give_up exchanging-final "On the copy of the database, it ${failure%.}."; fi
		;;
	exchanging-final)
		exchange_final
		enter failed
		;;
	"done")
		# The result must be written even if the disk is full.
		release_reserve
		trap - EXIT
		exit 0
		;;
	rolled-back) finish RolledBack "The host runs $previous again." ;;
	rewound)
		finish Rewound "The host runs $previous again, on the database from before the update. Later writes are only in $TASK_DATA_DIR/server/db/etcd.capk3s-newer-$id."
		;;
	failed)
		systemctl start --no-block "$unit"
		finish StartFailed "The task has left the files of $next on the host, and systemd restarts K3s until it works."
		;;
	*) finish StartFailed "The update's state in $state is damaged." ;;
	esac
done
