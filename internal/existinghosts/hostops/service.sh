# These functions stop and start K3s, under systemd or OpenRC.

stop_unit() {
	kill_restore
	systemctl --quiet disable "$service" && systemctl stop "$service"
}

start_unit() {
	systemctl --quiet enable --now --no-block "$service"
}

stop_script() {
	rc-update del "$service" default || true
	rc-service "$service" stop
}

start_script() {
	rc-update add "$service" default && rc-service "$service" start
}

# stop_k3s CLAIM NAMESPACES stops K3s until start_k3s, and kills the Pods whose namespace matches a pattern. It deletes no data.
stop_k3s() {
	has_claim "$1" || return 0
	read_settings
	each_service stop_unit stop_script
	# After a power failure, the server would otherwise start beside its successor.
	sync
	# shellcheck disable=SC2231 # The argument is a pattern.
	for pod in /var/log/pods/$2_*; do
		[ -e "$pod" ] || continue
		# The name of a Pod's cgroup has its UID, with dashes or underscores.
		for cgroup in $(grep -ls "pod$(echo "${pod##*_}" | tr - .)" /proc/[0-9]*/cgroup || true); do
			process=${cgroup%/cgroup}
			kill -9 "${process#/proc/}" 2>/dev/null || true
		done
	done
	release_virtual_ip
}

# start_k3s CLAIM
start_k3s() {
	has_claim "$1" || return 0
	vxlan_filter enable
	each_service start_unit start_script
	sync
	# A node task that was interrupted would otherwise wait for the next boot.
	! systemctl --quiet is-enabled capk3s-task.service 2>/dev/null || systemctl start --no-block capk3s-task.service || true
}
