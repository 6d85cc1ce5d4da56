# Writes the files and runs the bootstrap script. The provider runs this script again after any failure.

# The script has the cluster's keys, which must not stay on a host that is refused.
rm -f "$0"
require_tools

# An attempt continues if its connection is lost.
exec 9<"$run"
flock 9

note_virtual_ip() {
	[ -n "$(endpoint_addresses)" ] || : >"$state/virtual-ip"
}

# write_file NUMBER PATH MODE OWNER replace|append cat|gunzip BASE64. With an empty MODE, an existing file keeps its mode.
# A file's record reaches the disk before the file changes. Until all files have reached it, each attempt writes them again.
write_file() {
	record=$state/files/$1
	[ ! -e "$state/written" ] || return 0
	mkdir -p "$record" "${2%/*}/" || true
	[ -w "$2" ] || [ -w "${2%/*}/" ] || fail "the file $2 cannot be written. Make its directory writable, or correct the path in the spec"
	if [ ! -s "$record/path" ]; then
		if [ -e "$2" ]; then
			cp -p "$2" "$record/previous"
			file_content "$5" "$6" "$7" >"$record/written"
			sync "$record/previous" "$record/written"
		fi
		printf %s "$2" >"$record/path"
		sync "$record/path"
	fi
	[ -z "$3" ] || (umask 077 && : >>"$2" && chmod "$3" "$2")
	if [ "$5" = replace ]; then
		file_content "$5" "$6" "$7" >"$2"
	elif has_lost_write "$2" "$record"; then
		# A file with different content already has the text, and may have been edited since. An append does not truncate the
		# file, because the host may need it to boot.
		file_content "$5" "$6" "$7" 1<>"$2"
	fi
	[ -z "$4" ] || chown -- "$4" "$2"
	# chown clears the setuid bit.
	[ -z "$3" ] || chmod "$3" "$2"
}

# file_content replace|append cat|gunzip BASE64 prints the complete file of $record.
file_content() {
	[ "$1" = replace ] || [ ! -e "$record/previous" ] || cat "$record/previous"
	printf %s "$3" | base64 -d | "$2"
}

# bypass_proxy HOSTS adds exceptions to the host's own proxy, which K3s' install script copies into the service.
bypass_proxy() {
	bypassed=${NO_PROXY:-${no_proxy:-}}
	if [ -n "${http_proxy:-}${https_proxy:-}${HTTP_PROXY:-}${HTTPS_PROXY:-}" ] && [ "$bypassed" != '*' ]; then
		export NO_PROXY="${bypassed:+$bypassed,}$1" no_proxy="${no_proxy:-$bypassed}${bypassed:+,}$1"
	fi
}

# failed_step prints the start of a known failure. The rest of the log may have secrets that a command has printed.
failed_step() {
	steps="(pre|post)K3sCommands/[0-9]{3} ended with status [0-9]{1,3}|K3s v[0-9.+rcks-]{1,20} could not be installed|k3s(-agent)? (is not ready|could not be started)"
	sed -En "s#^k3s-bootstrap: FAILED: ($steps|the cluster is already running).*#: \\1#p" "$state/bootstrap.log" | tail -n 1
}

# bootstrap COMMAND... runs the bootstrap script, which resumes an earlier attempt.
bootstrap() {
	[ -e "$state/written" ] || write_host_settings
	sync
	: >"$state/written"
	if [ -e /etc/cluster-api/k3s/done ]; then
		mkdir -p "${sentinel%/*}"
		echo success >"$sentinel"
		return
	fi
	# The provider logs all output, and cannot delete a Machine while its command runs.
	cd /
	rm -f "$state/unfit"
	timeout 1800 "$@" </dev/null >"$state/bootstrap.log" 2>&1 9<&- &
	echo $! >"$run/pid"
	status=0
	wait $! || status=$?
	rm -f "$run/pid"
	[ $status = 0 ] || ! grep -s '^k3s-bootstrap: FAILED: ' "$state/unfit" || exit 1
	[ $status = 0 ] || fail "the bootstrap ended with status $status$(failed_step). See $state/bootstrap.log on the host"
}
