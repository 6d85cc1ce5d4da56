# fail REASON MESSAGE ends the task. The runner reads file descriptor 3.
fail() {
	printf '%s %s\n' "$1" "$2" >&3
	exit 1
}
