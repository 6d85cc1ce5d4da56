# These functions rewind the database of the only etcd member. K3s must be stopped while they copy or rename it.

# each_database COMMAND runs a command for each directory that a rewind replaces, with $directory, $copy and $newer set. K3s exits if
# a file in cred or tls differs from the datastore's copy and is newer, so those directories are rewound together with etcd's.
each_database() {
	for name in db/etcd cred tls; do
		directory=$TASK_DATA_DIR/server/$name
		copy=$directory.capk3s-copy
		newer=$directory.capk3s-newer-$id
		"$1"
	done
}

discard_copy() {
	if [ -e "$copy" ] || [ -e "$copy$old" ]; then
		remove "$copy"
	fi
}

# copy_directory keeps the modification times, which K3s compares with those in the datastore.
copy_directory() {
	discard_copy
	{ cp -a "$directory" "$copy" && flush_trees "$copy" && flush "${copy%/*}"; } || cannot_write "$copy"
}

use_copy() {
	[ -e "$copy" ] || return 0
	[ ! -e "$directory" ] || rename "$directory" "$newer"
	rename "$copy" "$directory"
	relabel -R "$directory"
}

use_newer() {
	[ -e "$newer" ] || return 0
	[ ! -e "$directory" ] || rename "$directory" "$copy"
	rename "$newer" "$directory"
}

# relabel [OPTION] PATH gives a path the SELinux label that the policy assigns to it.
relabel() {
	! command -v restorecon >/dev/null || restorecon "$@" || true
}

