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

# stop_task disables the node task until start_k3s, because it would start K3s again, also after a reboot.
stop_task() {
	[ -e "$units/capk3s-task.service" ] || return 0
	[ ! -d "$state" ] || ! systemctl --quiet is-enabled capk3s-task.service || write_durably stopped-task ""
	systemctl --quiet disable --now capk3s-task.service || [ ! -e "$units/capk3s-task.service" ]
}

# stop_k3s CLAIM NAMESPACES RECOVERY stops K3s until start_k3s, and kills the Pods whose namespace matches a pattern. It deletes no data.
# It ends by recording the recovery, unless that is empty.
stop_k3s() {
	has_claim "$1" || return 0
	read_settings
	stop_task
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
	[ -z "$3" ] || write_durably stopped "$3"
}

# start_k3s CLAIM
start_k3s() {
	has_claim "$1" || return 0
	rm -f "$state/stopped"
	vxlan_filter enable
	each_service start_unit start_script
	[ ! -e "$state/stopped-task" ] || [ ! -e "$units/capk3s-task.service" ] || systemctl --quiet enable capk3s-task.service
	rm -f "$state/stopped-task"
	sync
	# A node task that was interrupted would otherwise wait for the next boot.
	! systemctl --quiet is-enabled capk3s-task.service 2>/dev/null || systemctl start --no-block capk3s-task.service || true
}
