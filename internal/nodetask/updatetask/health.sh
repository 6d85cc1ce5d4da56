# These functions decide whether K3s is healthy. They describe a problem in $problem. Only last_error quotes K3s' output, which may be secret.
node=$(input node '[a-z0-9][a-z0-9.-]*')
timeout=$(input timeout '[0-9]+')
# A healthy K3s must keep its process for this many seconds, because a component with a bad setting ends K3s after it became ready.
stable_seconds=30
# This many failed starts are a crash loop, however long each takes. Their exit status means nothing, because K3s often exits with 0.
crash_loop_restarts=5

# read_clock sets $now to the seconds since the boot. The wall clock of a host without a battery jumps after a power cut.
read_clock() {
	IFS=. read -r now _ </proc/uptime
}

# get PATH prints a response of the API. A server's kubeconfig points to its own API server. An agent may read its Node and its Lease.
get() {
	timeout 30 "$binary" kubectl --kubeconfig "$kubeconfig" --request-timeout=10s get --raw "$1" 2>/dev/null
}

# field NAME JSON prints the value of a string field.
field() {
	printf '%s\n' "$2" | sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p"
}

# is_recent TIME reports whether a time of the API is not before the start of K3s' process. The host's clock produced both.
is_recent() {
	[ -n "$1" ] && [ "$(printf %s "$1" | tr -cd 0-9 | cut -c 1-14)" -ge "$(printf %s "$started" | tr -cd 0-9)" ]
}

# read_unit sets $active, $pid, $started and $restarts, and keeps the last exit of K3s in $last_exit.
read_unit() {
	active='' pid=0 started='' restarts=0 exit_code=0 exit_status=0
	properties=$(TZ=UTC systemctl show --property=ActiveState,MainPID,ExecMainStartTimestamp,NRestarts,ExecMainCode,ExecMainStatus "$unit") || true
	# A here-document would need a temporary file in some shells.
	IFS='
'
	for line in $properties; do
		case $line in
		ActiveState=*) active=${line#*=} ;;
		MainPID=*) pid=${line#*=} ;;
		ExecMainStartTimestamp=*) started=${line#*=} ;;
		NRestarts=*) restarts=${line#*=} ;;
		ExecMainCode=*) exit_code=${line#*=} ;;
		ExecMainStatus=*) exit_status=${line#*=} ;;
		esac
	done
	unset IFS
	case $exit_code in
	1) last_exit="exit status $exit_status" ;;
	2 | 3) last_exit="signal $exit_status" ;;
	esac
}

# is_serving reports whether the unit is active, and the API server and the Node are ready. It sets $object and $ready.
is_serving() {
	problem="$unit is not active"
	[ "$active" = active ] || return
	problem="the API server is not ready"
	[ "$unit" != k3s.service ] || get /readyz >/dev/null || return
	problem="Node $node cannot be read from the API"
	object=$(get "/api/v1/nodes/$node") || return
	problem="Node $node is not ready"
	ready=$(ready_condition "$object") && [ "$(field status "$ready")" = True ]
}

# ready_condition JSON prints the condition Ready of a Node or a Pod.
ready_condition() {
	printf %s "$1" | tr -d '\n' | tr '{' '\n' | grep '"type": *"Ready"'
}

# pods_are_ready reports whether the static Pods that the update has written are ready. It sets $containers to their container IDs.
pods_are_ready() {
	containers=
	[ "$(phase)" = trying-next ] || return 0
	for file in "$state"/files/*/pod; do
		[ -e "$file" ] || continue
		pod=$(cat "$file")
		problem="the static Pod $pod is not ready"
		mirror=$(get "/api/v1/namespaces/${pod%/*}/pods/${pod#*/}-$node") && [ "$(field status "$(ready_condition "$mirror")")" = True ] || return
		containers=$containers$(field containerID "$(printf %s "$mirror" | tr ',' '\n')")
	done
}

# is_healthy VERSION also requires that the kubelet of this process has reported that version. A kubelet that finds its status unchanged
# may only renew its Lease.
is_healthy() {
	is_serving || return
	problem="Node $node does not report version $1"
	[ "$(field kubeletVersion "$object")" = "$1" ] || return
	pods_are_ready || return
	problem="the kubelet has not reported since the start"
	is_recent "$(field lastHeartbeatTime "$ready")" ||
		is_recent "$(field renewTime "$(get "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/$node")")"
}

# unhealthy TEXT fails with a description, and with the error that last ended K3s.
unhealthy() {
	error=$(last_error "$log_begin") || error=
	fail Unhealthy "$1${error:+. Its last error was \"$error\"}"
}

# await_health VERSION IMPATIENT starts K3s, and fails unless it becomes healthy within the timeout and stays so. If IMPATIENT is true, a
# crash loop fails at once.
await_health() {
	read_clock
	begin=$now log_begin=$(date +%s) healthy_process='' healthy_since=0 first_restarts='' last_exit=''
	while true; do
		# This command does nothing unless the unit is inactive. It is repeated in case systemd did not respond.
		case ${active:-inactive} in
		inactive | failed) systemctl start --no-block "$unit" || true ;;
		esac
		sleep 1
		read_unit
		read_clock
		restarted=$((restarts - ${first_restarts:=$restarts}))
		if [ "$active $pid $started" != "$healthy_process" ]; then
			healthy_process=
			if [ $((now - begin)) -le "$timeout" ] || [ "$healthy_since" -eq 0 ]; then
				if is_healthy "$1"; then
					read_clock
					healthy_process="$active $pid $started" healthy_since=$now healthy_containers=$containers
					continue
				fi
			else
				problem="it did not keep running for $stable_seconds seconds"
			fi
		elif [ $((now - healthy_since)) -lt "$stable_seconds" ]; then
			continue
		elif is_healthy "$1"; then
			[ "$containers" != "$healthy_containers" ] || return 0
			# A Pod in a crash loop is ready for a moment after each start.
			problem="a static Pod did not keep running for $stable_seconds seconds"
			healthy_since=$now healthy_containers=$containers
		fi
		if $2 && [ "$restarted" -ge "$crash_loop_restarts" ]; then
			unhealthy "exited $restarted times in a row${last_exit:+ ($last_exit)}"
		fi
		[ $((now - begin)) -ge "$timeout" ] || continue
		if [ -n "$last_exit" ]; then
			problem="$problem, and it last ended with $last_exit"
		elif [ "$(phase)" = trying-next ]; then
			problem="$problem. K3s did not exit. If the host is only slow, raise timeoutSeconds"
		fi
		unhealthy "was not healthy after $timeout seconds: $problem"
	done
}

