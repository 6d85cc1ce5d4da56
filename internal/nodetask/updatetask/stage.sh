# Checks the host, and puts the new binary and files next to the present ones.
count=$(input files '[0-9]+')
bootstrap=/etc/cluster-api/k3s
# etcd allocates a file of this many kibibytes when it starts.
reserve=65536

# each_input COMMAND runs a command for each file of the inputs, with $number, $source and $path set.
each_input() {
	number=0
	while [ $((number += 1)) -le "$count" ]; do
		source=$TASK_INPUTS/file-$number
		path=$(input "file-$number-path" '(/[^/[:cntrl:]]*[^/.[:space:][:cntrl:]]){2,}')
		if [ -e "$source-content" ] && [ -L "$path" ]; then
			[ -e "$path" ] || unsupported "$path is a broken symbolic link. Remove it."
			path=$(readlink -f "$path")
		fi
		select_file "$path"
		"$1"
	done
}

seen=
check_input() {
	[ ! -e "$path" ] || [ -f "$path" ] || unsupported "$path is not a regular file."
	! printf '%s\n' "$binary" "$seen" | grep -Fqx "$path" || fail InvalidInput "The update changes $path twice."
	seen=$(printf '%s\n' "$seen" "$path")
	[ ! -e "$source-pod" ] || input "file-$number-pod" '[a-z0-9-]+/[a-z0-9.-]+' >/dev/null
	check_replaceable "$path"
	check_unchanged "$path" "$source-checksum"
	[ ! -e "$source-content" ] || need "$path" "$(kibibytes "$source-content")"
}

# check_cgroups refuses the upgrade to 1.35, whose kubelet exits on a host with cgroup v1 unless its configuration allows that.
check_cgroups() {
	from=${installed#v1.} to=${version#v1.}
	[ "${from%%.*}" -lt 35 ] && [ "${to%%.*}" -ge 35 ] && [ -d /sys/fs/cgroup/cpu ] && [ ! -e /sys/fs/cgroup/cgroup.controllers ] || return 0
	grep -Eqrs 'failCgroupV1"?: *false|fail-cgroupv1=false' /etc/rancher/k3s "$TASK_DATA_DIR/agent/etc/kubelet.conf.d" "$TASK_INPUTS"/file-*-content ||
		unsupported "K3s $version does not start with cgroup v1. Boot the host with cgroup v2, or first set failCgroupV1 to false in agentConfig.kubeletConfiguration."
}

check_host() {
	[ ! -e "$bootstrap/bootstrap.sh" ] || [ -e "$bootstrap/done" ] ||
		fail BootstrapUnfinished "The bootstrap script of the host has not finished. If it has failed, replace the Machine."
	find_binary
	check_cgroups
	check_replaceable "$units/$unit.d/$guard"
	check_replaceable "$state"
	[ "$installed" = "$version" ] || check_replaceable "$binary"
	each_input check_input
	need "$state" "$reserve"
	if [ "$installed" != "$version" ]; then
		# The new binary is about as large as the present one.
		need "$binary" "$(kibibytes "$binary")"
		need_to_unpack "$binary"
	fi
	! $rewind || each_database check_rewindable
}

# record_file adds $path to the state that is being built.
record_file() {
	entry=$state$new/files/$number
	{
		mkdir -p "$entry" && printf '%s\n' "$path" >"$entry/path" && printf '%s\n' "$(existing_ancestor "$path")" >"$entry/ancestor" &&
			{ [ ! -e "$source-checksum" ] || cp "$source-checksum" "$entry/checksum"; } &&
			{ [ ! -e "$source-pod" ] || cp "$source-pod" "$entry/pod"; } &&
			{ [ "$number" = binary ] || [ -e "$source-content" ] || true >"$entry/remove"; }
	} || cannot_write "$state"
}

# record writes the state before any other file, so that discard finds them all.
record() {
	mkdir "$state$new" || cannot_write "$state"
	for pair in "id=$id" "unit=$unit" "binary=$binary" "version=$version" "previous-version=$installed" phase.staging=; do
		printf %s "${pair#*=}" >"$state$new/${pair%%=*}" || cannot_write "$state"
	done
	each_input record_file
	if [ "$installed" != "$version" ]; then
		number=binary source=$TASK_INPUTS/binary path=$binary
		record_file
	fi
	flush_trees "$state$new" || cannot_write "$state"
	commit "$state"
}

# seal gives the new content of $path the owner and mode of the present file, or the mode $1, and syncs it.
seal() {
	if [ -e "$path" ]; then
		chown "$(stat -c %u:%g "$path")" "$stem.capk3s-next" && chmod "$(stat -c %a "$path")" "$stem.capk3s-next"
	else
		chmod "$1" "$stem.capk3s-next"
	fi || cannot_write "$path"
	flush "$stem.capk3s-next" "${path%/*}" || cannot_write "$path"
}

stage_input() {
	[ -e "$source-content" ] || return 0
	until [ -d "${path%/*}" ]; do
		parent=$(existing_ancestor "$path")
		rest=${path#"${parent%/}"/}
		{ mkdir -m 755 "${parent%/}/${rest%%/*}" && flush "$parent"; } || cannot_write "$path"
	done
	cat "$source-content" >"$stem.capk3s-next" || cannot_write "$path"
	seal "$(cat "$source-mode")"
}

stage_binary() {
	select_file "$binary"
	copy_image_file "$stem.capk3s-next"
	seal 755
	found=$(version_of "$stem.capk3s-next")
	[ -n "$found" ] || fail BadBinary "The K3s binary of the task Pod's image does not run on this host. Check the image and its architecture."
	[ "$found" = "$version" ] || fail BadBinary "The K3s binary of the task Pod's image has version $found instead of $version. Check the image."
}

# reserve_space takes space that a rollback releases, so that K3s and this task can write on a disk that has filled up meanwhile.
reserve_space() {
	fallocate -l "$((reserve * 1024))" "$state/reserve" 2>/dev/null || head -c "$((reserve * 1024))" /dev/zero >"$state/reserve" || cannot_write "$state"
}

install_guard() {
	write_unit "$units/$unit.d/$guard" "# Managed by capk3s during an in-place update. K3s must not start while its files are being exchanged.
[Unit]
StartLimitIntervalSec=0

[Service]
Restart=always
ExecStartPre=/bin/sh -c '! ls $state/phase.exchanging* 2>/dev/null'"
	systemctl daemon-reload
	check_guard
}

if is_this_update; then
	case $(phase) in
	staging | staged) ;;
	*) exit 0 ;;
	esac
fi
discard
check_host
trap 'discard 3>&2' EXIT
record
each_input stage_input
[ "$installed" = "$version" ] || stage_binary
reserve_space
install_guard
enter staged
trap - EXIT
