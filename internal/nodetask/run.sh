# The unit runs this script until the task has a result: run.sh DATA-DIR
task=${0%/*}

fail() {
	echo "$2" >&2
	exit 1
}

if [ ! -e "$task/result" ]; then
	echo "Running task $(cat "$task/id")"
	status=0
	{ report=$(TASK_DATA_DIR=$1 TASK_INPUTS=$task/inputs /bin/sh "$task/script" 3>&1 >&4 4>&-) || status=$?; } 4>&1
	if [ "$status" -eq 0 ]; then
		result=Succeeded
	elif [ "$status" -gt 128 ] || [ "$(systemctl is-system-running 2>/dev/null)" = stopping ]; then
		fail Interrupted "The task was interrupted and will run again."
	else
		: "${report:=ScriptFailed The script exited with status $status. For details, run journalctl -u capk3s-task on the host.}"
		result="Failed $(printf %s "$report" | tr '\n' ' ')"
	fi
	write "$task/result" "$result"
	printf '%s\n' "$result"
fi
# The inputs are removed last, because a task without a result needs them to resume.
remove "$task/inputs"
