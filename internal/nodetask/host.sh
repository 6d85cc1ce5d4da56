# The operator sends this script through the Pod, sets $data, and calls one of probe, run, status, read_files and clean. The last status
# in the report counts: "Absent", "Pending MESSAGE", "Running", "Succeeded", "Failed REASON MESSAGE" or "Error MESSAGE".
: "${data:?}"
base=$data/capk3s
task=$base/task
unit=capk3s-task.service
units=/etc/systemd/system

# The connection ends if a task restarts K3s. That must not interrupt this script.
trap '' PIPE

fail() {
	report Error "$2"
	exit 1
}

is_supported() {
	[ -d /run/systemd/system ] && command -v systemctl >/dev/null && command -v flock >/dev/null
}

# lock serializes the requests. It locks the data directory, because a lock file could never be removed safely.
lock() {
	[ -d "$data" ] || fail NoDataDir "The K3s data directory $data does not exist. Make sure that agentConfig.dataDir matches the host."
	exec 9<"$data"
	timeout 4 flock 9 || { report Pending "Waiting for a different request on the host to finish" && exit 0; }
}

is_unfinished() {
	[ -d "$task" ] && [ ! -e "$task/result" ]
}

# start does nothing if the unit is active. Every request calls it for an unfinished task, in case the unit was stopped.
start() {
	systemctl start --no-block "$unit" || fail StartFailed "Cannot start $unit. For details, run systemctl status $unit on the host."
}

yield_to_unfinished_task() {
	is_unfinished || return 0
	start
	report Pending "Waiting for task $(cat "$task/id") to finish"
	exit 0
}

remove_unit() {
	[ ! -e "$units/$unit" ] || systemctl disable --quiet --now "$unit" || true
	remove "$units/multi-user.target.wants/$unit"
	remove "$units/$unit$new"
	remove "$units/$unit"
	systemctl daemon-reload
}

# discard reverts an installation that failed.
discard() {
	rm -rf "$task$new"
	[ -d "$task" ] || [ ! -e "$units/$unit" ] || remove_unit
	rmdir "$base" 2>/dev/null || true
}

# install_task UNIT-TEXT [NAME BASE64]... installs a task in place of a finished one. The task exists once its directory is renamed.
install_task() {
	text=$1
	shift
	trap discard EXIT
	make_directory "$base"
	{ rm -rf "$task$new" && mkdir -p "$task$new/inputs"; } || cannot_write "$task"
	while [ $# -gt 0 ]; do
		printf %s "$2" | base64 -d >"$task$new/$1" || cannot_write "$task"
		shift 2
	done
	flush_trees "$task$new" || cannot_write "$task"
	write_unit "$units/$unit" "$text"
	{ systemctl enable --quiet "$unit" && flush "$units/multi-user.target.wants" "$units"; } ||
		fail EnableFailed "Cannot enable $unit. Make sure that $units is writable and that systemd responds."
	if [ -d "$task" ]; then
		# The previous task has a result, but its unit may still be active, in which case start would do nothing.
		systemctl stop "$unit"
	fi
	remove "$task"
	commit "$task"
	trap - EXIT
}

probe() {
	report Succeeded
}

# run ID UNIT-TEXT [NAME BASE64]... starts a task unless the host has it, and waits about three seconds for its result.
run() {
	if ! is_supported; then
		report Failed UnsupportedHost "Node tasks require systemd and flock on the host."
		return
	fi
	lock
	id=$1
	shift
	if [ "$(cat "$task/id" 2>/dev/null)" != "$id" ]; then
		yield_to_unfinished_task
		install_task "$@"
	fi
	if is_unfinished && [ -e "$task/image-file" ]; then
		offer_image_file
	fi
	await_result
}

# status ID is like run, but never installs a task.
status() {
	if is_supported && lock && [ "$(cat "$task/id" 2>/dev/null)" = "$1" ]; then
		await_result
	else
		report Absent
	fi
}

await_result() {
	if is_unfinished; then
		report Running
		start
	fi
	polls=60
	while is_unfinished; do
		[ $((polls -= 1)) -gt 0 ] || return 0
		sleep 0.05
	done
	# The unit removes the inputs just after it has written the result. This script reports the result only when they are gone.
	if [ -e "$task/inputs" ] || [ -e "$task/inputs$old" ]; then
		systemctl stop "$unit"
		remove "$task/inputs"
	fi
	# An earlier release may have installed the task, so the file has only the status, without the prefix of a report.
	result=$(cat "$task/result")
	report "$result"
}

# read_files LIMIT PATH... reports a line for each file, and then a status with the checksum of those lines. A line is "-" for a missing
# file, or "=" and the content in base64.
read_files() {
	limit=$1 size=0 lines=
	shift
	for path; do
		line=-
		if [ -e "$path" ]; then
			[ -f "$path" ] || fail NotAFile "$path is not a regular file."
			[ $((size += $(wc -c <"$path"))) -le "$limit" ] || fail TooLarge "Cannot read $path, because the files exceed $limit bytes in total."
			encoded=$(base64 <"$path") || fail ReadFailed "Cannot read $path."
			line="=$(printf %s "$encoded" | tr -d '\n')"
		fi
		lines="$lines$line
"
	done
	checksum=$(printf %s "$lines" | sha256sum)
	printf %s "$lines" | report_each file
	report Succeeded "${checksum%% *}"
}

clean() {
	if is_supported && { [ -e "$base" ] || [ -e "$units/$unit" ]; }; then
		lock
		yield_to_unfinished_task
		remove_unit
		remove "$base"
	fi
	[ ! -e "$base$old" ] || remove "$base"
	report Succeeded
}
