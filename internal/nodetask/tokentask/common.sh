# All tasks share these paths and functions.
drop_ins=/etc/systemd/system/k3s.service.d
# The prefix sorts after override.conf, so these commands run after the other ExecStartPre commands have succeeded.
selector_unit=$drop_ins/zz-10-token-selector.conf
backdating_unit=$drop_ins/zz-20-backdate-passwd.conf

# hash_of ROLE prints the hash of a pair, which becomes part of file names.
hash_of() {
	grep -Ex '[0-9a-f]{12}' "$TASK_INPUTS/$1-hash" || fail InvalidInput "The hash of the $1 token is not 12 hexadecimal digits."
}

# setting KEY INPUT prints a line of the K3s configuration.
setting() {
	value=$(sed 's/[\\"]/\\&/g' "$TASK_INPUTS/$2") || exit
	case $1:$value in
	token: | *[[:cntrl:]]*) fail InvalidInput "The input $2 is not a valid token." ;;
	esac
	printf '%s: "%s"\n' "$1" "$value"
}

is_staged() {
	[ -e "$state/$1.yaml" ] && [ -e "$selector_unit" ]
}

# lock_after_start takes the lock at a time when K3s has become ready with the current candidate.
lock_after_start() {
	until lock && { [ ! -e "$state/attempts" ] || systemctl is-active --quiet k3s.service; }; do
		exec 9<&-
		sleep 0.2
	done
}

# remove_selector removes everything except the backdating. The state is removed last, because a resumed task reads it.
remove_selector() {
	remove "$override$new"
	[ "$(current)" = config ] || remove "$override"
	remove "$selector_unit"
	systemctl daemon-reload
	remove "$state"
}

# succeed_unless_staged ends the task on a host without a selector. An interrupted task may have left the renamed state.
succeed_unless_staged() {
	if [ ! -d "$state" ] && [ "$(current)" = config ]; then
		[ ! -e "$state$old" ] || remove "$state"
		exit 0
	fi
}

next=$(hash_of next)
