# These functions examine a host while the command makes no progress. They change nothing.

# A part that fails must not hide the others.
set +e
export LC_ALL=C
read_settings

# report_lines KEY is like report_each, but shortens a long line. Its last word is dropped, because a part of a secret is not redacted.
report_lines() {
	cut -c 1-2000 | awk 'length($0) >= 2000 { sub(/[^ ]*$/, "...") } { print }' | report_each "$1"
}

# report_size KEY FILE... reports the bytes of the newest file.
report_size() {
	key=$1
	shift
	stat -c '%Y %s' "$@" 2>/dev/null | sort -n | tail -n 1 | cut -d ' ' -f 2 | report_lines "$key"
}

# examine_bootstrap reports only the beginnings of known lines. The log also has the output of the user's commands, which may be secret.
examine_bootstrap() {
	[ ! -e /etc/cluster-api/k3s/done ] || report bootstrapped
	[ ! -e /etc/cluster-api/k3s/install.sh ] || report fetching
	own_lines='running (pre|post)K3sCommands/[0-9]{3}|waiting for k3s|attempt [0-9]{1,2} of|(cannot download the|there is no|the) install script|FAILED'
	steps='Downloading|Verifying binary download|Installing k3s|Skipping k3s download|Finding available k3s-selinux'
	failures='Download failed|Download sha256 does not match'
	tail -c 1000000 "$state/bootstrap.log" 2>/dev/null | tr -d '\000' |
		grep -Eo "^(k3s-bootstrap: ($own_lines)|\[INFO]  ($steps)|\[ERROR]  ($failures)|curl: \([0-9]{1,2}\))" | tail -n 20 | report_lines step
	report_size downloaded /tmp/k3s-install.*/k3s.bin
}

examine_unit() {
	report service "$service"
	report state "$(systemctl show --value --property=ActiveState "$service")"
	report restarts "$(systemctl show --value --property=NRestarts "$service")"
	# The journal also has the K3s of the host's earlier claims.
	since=$(stat -c %Y "$state/machine" 2>/dev/null)
	timeout 15 journalctl --no-pager --output=cat --unit="$service" --since="@${since:-0}" --lines=5000 2>/dev/null | examine_log
}

examine_script() {
	report service "$service"
	report openrc
	report state "$(rc-service "$service" status 2>&1 | sed -n 's/.*status: //p')"
	report restarts "$(cat "/run/openrc/options/$service/start_count" 2>/dev/null)"
	tail -n 5000 "/var/log/$service.log" 2>/dev/null | examine_log
}

# examine_log reports K3s' first and last exits, and its last other error. Errors about a canceled context only follow the cause of a shutdown.
examine_log() {
	errors=$(tr -d '\000' | grep -v 'context canceled' |
		grep -E '^time="[^"]*" level=(error|fatal|info msg="(Waiting (to retrieve|for other members)|Failed to))|^F[0-9]{4} |^panic: |Exec format error')
	exits='^time="[^"]*" level=(fatal|error msg="Shutdown request received)|^F[0-9]{4} |^panic: |Failed to execute .*Exec format error'
	printf '%s\n' "$errors" | grep -E "$exits" | sed -n 1p | report_lines first-exit
	printf '%s\n' "$errors" | grep -E "$exits" | tail -n 3 | report_lines exit
	printf '%s\n' "$errors" | grep -Ev "$exits" | grep '^time=' | tail -n 1 | report_lines error
}

examine_host() {
	report_size uploaded "$own"/images/*.part "$own"/snapshot-*.part
	examine_bootstrap
	each_service examine_unit examine_script
	timeout 15 du -sk "$data/agent/containerd/io.containerd.content.v1.content" 2>/dev/null | cut -f 1 | report_lines images
}

# read_list PATH reports a list from the server's own API as one line of JSON.
read_list() {
	report list "$(server_kubectl get --raw "$1" | head -c 4000000 | tr -d '\n')"
}

# read_log NAMESPACE POD CONTAINER true|false reports the last lines of a container, or with true, those of its previous run.
read_log() {
	server_kubectl logs --namespace="$1" --container="$3" --previous="$4" --tail=20 -- "$2" | report_lines line
}
