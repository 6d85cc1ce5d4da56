# The operations of the infrastructure provider. Each ends with a report of the host's state.
#
# The bootstrap and the cleanup are jobs, which outlive the connection. A job's directory is in /run, so a reboot forgets it:
#
#   script   the job, until it has started
#   lock     locked while the job runs
#   log      its messages, without the output of the user's commands
#   status   its exit status, if it has failed
jobs=$run/${machine##*/}
job=

finish() {
	report status $?
	set +e
	if [ -n "$job" ]; then
		# Waiting here needs fewer connections than polling, which firewalls limit.
		[ ! -e "$job/lock" ] || timeout 10 flock "$job/lock" true 2>/dev/null
		if is_running; then
			report job running
		elif [ -s "$job/status" ]; then
			report status "$(cat "$job/status")"
			grep '^k3s-bootstrap: FAILED: ' "$job/log"
		fi
	fi
	[ ! -e "$state/machine" ] || report claim "$(head -n 1 "$state/machine")"
	[ ! -e "$state/owner" ] || report owner "$(head -n 1 "$state/owner")"
	[ ! -e "$state/addresses" ] || report_each address <"$state/addresses"
	[ ! -e /etc/cluster-api/k3s/done ] || report bootstrapped
	! has_cgroup_v1 || report cgroup 1
	report_volumes
	report name "$(uname -n)"
	exit 0
}
trap finish EXIT

# report_volumes prints more directories than a Report holds, so that an incomplete list is recognized.
report_volumes() {
	[ -n "$(kept_volumes)$(away_volume_disk)" ] || return 0
	report kept-for "$(volume_record cluster)"
	away_volume_disk | report_each kept-away
	kept_volumes | sed -n 1,257p | report_each kept
}

is_running() {
	[ -e "$job/lock" ] && ! flock -n "$job/lock" true 2>/dev/null && [ -e "$job/lock" ]
}

# inspect ARGUMENTS-OF-REQUIRE-FIT... checks a host that has no claim.
inspect() {
	[ ! -e "$state/machine" ] || return 0
	require_tools
	require_volume_disks "the host is refused"
	require_unused
	require_fit "$@"
}

# require_fit EARLIEST-TIME LATEST-TIME NODE-IP... checks that a host can run K3s, whether or not it is in use.
require_fit() {
	require_tools
	[ -d /run/systemd/system ] || command -v rc-service >/dev/null || fail "the host is refused, because it has neither systemd nor OpenRC"
	require_cgroups
	require_clock "$1"
	require_clock_before "$2"
	shift 2
	for address; do
		ip -o address show | grep -qF " $address/" || fail "the host is refused, because it does not have the address $address. Correct spec.nodeIPs"
	done
}

# claim OWNER NAMESPACE/CLUSTER CLEANUP-SCRIPT ARGUMENTS-OF-INSPECT... writes the claim, unless the host has one.
claim() {
	[ ! -e "$state/machine" ] || return 0
	(umask 077 && mkdir -p "$run")
	exec 9<"$run"
	flock 9
	[ ! -e "$state/machine" ] || return 0
	(shift 3 && inspect "$@")
	begin_claim "$3" "$2"
	echo "$1" >"$state/owner"
	# Later, the host also has the address of the endpoint.
	own_addresses >"$state/addresses"
	commit_claim
}

# store_cleanup BASE64 replaces the script that messages name. That of an earlier release would erase the data that the host keeps.
store_cleanup() {
	{ printf %s "$1" | base64 -d >"$state/cleanup.sh.new" && sync && mv "$state/cleanup.sh.new" "$state/cleanup.sh"; } || rm -f "$state/cleanup.sh"
}

# watch_job NAME selects the job to report.
watch_job() {
	job=$jobs.$1
}

# start_bootstrap BASE64 starts that job, unless it has succeeded.
start_bootstrap() {
	[ ! -e /etc/cluster-api/k3s/done ] || return 0
	! has_claim || vxlan_filter enable || fail "the service capk3s-vxlan, which limits VXLAN to the cluster's hosts, did not start"
	start_job bootstrap "$1"
}

# start_job NAME BASE64 starts a job, unless it is running or the host has a different claim.
start_job() {
	watch_job "$1"
	has_claim && ! is_running || return 0
	[ "$1" != cleanup ] || store_cleanup "$2"
	rm -rf "$job"
	(umask 077 && mkdir -p "$job" && printf %s "$2" | base64 -d >"$job/script")
	cat >"$job/start" <<-'END'
		job=${0%/*}
		exec 8>"$job/lock"
		flock 8
		if sh "$job/script" --force >"$job/log" 2>&1 8>&-; then rm -rf "${job%.*}.bootstrap" "$job"; else echo $? >"$job/status"; fi
	END
	if [ -d /run/systemd/system ]; then
		# systemd may kill the processes of a login when it ends. The job gets the login's proxy, whose password must not be an argument.
		export -p | grep -Ei '^export (HOME|(https?|no)_proxy)=' >"$job/environment" || true
		systemd-run --quiet --collect --property=KillMode=process sh -c ". $job/environment; exec sh $job/start"
	else
		setsid sh "$job/start" >/dev/null 2>&1 &
	fi
	report started
	timeout 30 sh -c "until [ -e $job/log ] || [ ! -d $job ]; do sleep 0.1; done"
}
