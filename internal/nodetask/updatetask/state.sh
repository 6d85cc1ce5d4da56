# All tasks share these paths and functions.
#
# The state is outside the directory of the node tasks, which the operator removes between tasks. It has a directory files/N for each
# file that changes, including the binary. The versions of such a file are next to it, so that a rename exchanges them:
#
#   PATH.capk3s-next      the new content, unless the update removes the file
#   PATH.capk3s-previous  a hard link to the previous file, if there was one
#   PATH.capk3s-switch    a hard link to PATH.capk3s-next, which the switch renames to PATH
#   PATH.capk3s-revert    a hard link to PATH.capk3s-previous, which the rollback renames to PATH
#
# For a static Pod, these names begin with a dot, because the kubelet runs every other file of that directory.
state=$TASK_DATA_DIR/capk3s-update
units=/etc/systemd/system
# The name sorts after override.conf, which may reset ExecStartPre, and before the token selector, which counts starts.
guard=zz-00-update-guard.conf

# input NAME PATTERN prints an input that must match a regular expression.
input() {
	if [ "$(wc -l <"$TASK_INPUTS/$1")" -ne 0 ] || ! grep -Eax "$2" "$TASK_INPUTS/$1"; then
		fail InvalidInput "The update's input $1 is not valid."
	fi
}

id=$(input id '[A-Za-z0-9._:+-]+')

exists() {
	[ -e "$1" ] || [ -L "$1" ]
}

# rename FROM TO renames a file or directory within its directory. Unlike a write, it works on a full disk.
rename() {
	{ mv -fT "$1" "$2" && flush "${2%/*}"; } || cannot_write "$2"
}

# phase prints the progress of the update, or nothing if there is no update. The phase is the name of an empty file, so that it can
# change on a full disk. K3s cannot start in a phase whose name begins with "exchanging".
phase() {
	for marker in "$state"/phase.*; do
		[ ! -e "$marker" ] || echo "${marker##*/phase.}"
	done
}

enter() {
	rename "$state/phase.$(phase)" "$state/phase.$1"
}

is_this_update() {
	[ "$(cat "$state/id" 2>/dev/null)" = "$id" ]
}

# select_file PATH sets $path, and $stem to the common prefix of the file's versions.
select_file() {
	path=$1 stem=$1
	case ${1%/*} in
	*/agent/pod-manifests) stem=${1%/*}/.${1##*/} ;;
	esac
}

# each_file COMMAND [ARGUMENT]... runs a command for each file of the update, with $entry and $path set.
each_file() {
	for entry in "$state"/files/*; do
		if [ -e "$entry/path" ]; then
			read -r path <"$entry/path"
			select_file "$path"
			"$@"
		fi
	done
}

# register_file adds a file to those that the cleanup of an existing host removes or restores. Package hostscript describes the records.
register_file() {
	records=/var/lib/cluster-api-k3s/files
	[ -d "$records" ] && [ "${entry##*/}" != binary ] && [ -e "$path" ] || return 0
	record=$(grep -lFx "$path" "$records"/*/path 2>/dev/null | tail -n 1)
	record=${record%/path}
	if [ -z "$record" ]; then
		record=$records/update-$(cat "$state/id")-${entry##*/}
		mkdir -p "$record" || cannot_write "$record"
		[ ! -e "$stem.capk3s-previous" ] || cp -p "$stem.capk3s-previous" "$record/previous" || cannot_write "$record"
		printf %s "$path" >"$record/path" || cannot_write "$record"
	fi
	[ ! -e "$record/previous" ] || cp "$path" "$record/written" || cannot_write "$record"
}

discard_file() {
	[ -d "${path%/*}" ] || return 0
	for suffix in next previous switch revert; do
		! exists "$stem.capk3s-$suffix" || remove "$stem.capk3s-$suffix"
	done
}

# discard_directories removes the directories that were created for a file, if they are empty.
discard_directories() {
	read -r ancestor <"$entry/ancestor"
	while path=${path%/*} && [ "${#path}" -gt "${#ancestor}" ]; do
		rmdir "$path" 2>/dev/null || true
	done
}

# discard removes everything that an update has added, except for the files in use and a newer database. The state is removed last,
# because a resumed task reads it.
discard() {
	case $(phase) in
	exchanging*) fail Interrupted "Update $(cat "$state/id") was interrupted while it exchanged files. Follow https://github.com/capk3s/capk3s/blob/main/docs/node-tasks.md#manual-recovery" ;;
	staged) enter staging ;;
	"done" | failed) each_file register_file ;;
	esac
	if [ -e "$state/unit" ]; then
		drop_ins=$units/$(cat "$state/unit").d
		remove "$drop_ins/$guard$new"
		remove "$drop_ins/$guard"
		rmdir "$drop_ins" 2>/dev/null || true
		systemctl daemon-reload
	fi
	each_file discard_file
	each_file discard_directories
	each_database discard_copy
	rm -rf "$state$new"
	remove "$state"
}

