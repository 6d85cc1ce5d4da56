#!/bin/sh
# Turns this machine into a K3s node: bootstrap.sh server|agent VERSION DATA-DIR
# Variables that the user's commands export persist in this shell, so all names here
# start with boot_.
# shellcheck source=/dev/null # The sourced files exist only on the machine.
boot_role=$1
boot_version=$2
boot_data=$3
boot_dir=${0%/*}
boot_sentinel=/run/cluster-api/bootstrap-success.complete
boot_again=/var/lib/cloud/scripts/per-boot/k3s-bootstrap
boot_service=k3s
[ "$boot_role" = server ] || boot_service=k3s-agent
boot_state=running
boot_tries=10
boot_limit=
boot_script_url=https://get.k3s.io
boot_script=
boot_script_sum=
boot_ca_file=
boot_missing=boot_fail
# The environment file holds the install and proxy settings from the spec.
[ ! -e "$boot_dir/environment" ] || . "$boot_dir/environment"
[ "${INSTALL_K3S_SKIP_DOWNLOAD:-}" != true ] || boot_tries=1
# Under OpenRC, cloud-init's PATH lacks the directories that K3s may be installed in.
PATH=$PATH:/usr/local/bin:/opt/bin
# Without a timeout, a stalled download would never end.
! command -v timeout >/dev/null || boot_limit="timeout 900"

boot_say() {
	echo "k3s-bootstrap: $*"
}

# boot_alert STEP [OUTPUT] also writes the step to the console, which can be read without a login. OUTPUT goes only to the log.
boot_alert() {
	boot_say "$@" >&2
	[ ! -w /dev/console ] || boot_say "$1" 2>/dev/null >>/dev/console || true
}

boot_fail() {
	boot_state=failed
	boot_alert "FAILED: $1" ${2:+"$2"}
	exit 1
}

# Any early exit is a failure, including an exit in one of the user's commands.
boot_end() {
	boot_status=$?
	case $boot_state in
	running) boot_alert "FAILED: ended early, with status $boot_status" ;;
	failed) ;;
	*) return ;;
	esac
	[ "$boot_status" -ne 0 ] || exit 1
}
trap boot_end EXIT

# boot_own PATH OWNER MODE sets a file's owner and mode. OWNER and MODE may be empty.
boot_own() {
	[ -z "$2" ] || chown -- "$2" "$1" || boot_fail "cannot change the owner of $1 to $2"
	[ -z "$3" ] || chmod -- "$3" "$1" || boot_fail "cannot change the mode of $1 to $3"
}

# boot_append PATH SOURCE appends to a file and keeps its owner and mode. It first records the file's size, so that an append that a
# power failure has interrupted is repeated at the same place.
boot_append() {
	[ -e "$2" ] || return 0
	# shellcheck disable=SC2015 # The failure of any step is an error.
	[ -s "$2.size" ] || { mkdir -p "${1%/*}/" && touch "$1" && wc -c <"$1" >"$2.size" && sync; } &&
		dd if="$2" of="$1" bs=1 seek="$(cat "$2.size")" 2>/dev/null && sync && rm "$2" || boot_fail "cannot append to $1"
}

# cloud-init renders missing instance data as a marker. The search ignores case, because a Jinja filter may change it.
# The brackets keep cloud-init from finding the marker in this script, and warning about it.
boot_check_rendered() {
	for boot_file in /etc/rancher/k3s/config.yaml "$boot_dir"/*K3sCommands/*; do
		! grep -qis 'CI_MISSING_JINJA_VAR[/]' "$boot_file" ||
			$boot_missing "$boot_file has an expression over instance data that this machine doesn't have: $(
				grep -aio 'CI_MISSING_JINJA_VAR[/][A-Za-z0-9_]*' "$boot_file" | head -n 1
			)"
	done
}

# Each command runs in its own shell. Only its exported variables and its working directory carry over to later commands.
# If shared.sh exists, the commands run in this shell instead.
boot_commands() {
	for boot_file in "$boot_dir/$1"/*; do
		[ -e "$boot_file" ] || continue
		boot_command=$1/${boot_file##*/}
		boot_say "running $boot_command"
		if [ -e "$boot_dir/shared.sh" ]; then
			. "$boot_dir/shared.sh"
			continue
		fi
		rm -f "$boot_dir/exports"
		(
			# Without a trap, bash would exec the last command of the file and replace this shell.
			trap : USR1
			. "$boot_file"
			boot_status=$?
			unset IFS
			umask 077
			export PWD
			export -p >"$boot_dir/exports"
			exit $boot_status
		)
		boot_status=$?
		[ $boot_status -eq 0 ] || boot_fail "$boot_command ended with status $boot_status"
		# A command that calls exit skips the step that saves its state.
		[ -e "$boot_dir/exports" ] || exit 0
		. "$boot_dir/exports"
		cd "$PWD" || cd /
	done
}

boot_download() {
	if command -v curl >/dev/null; then
		curl -sSfL --connect-timeout 15 --max-time 120 "$boot_script_url"
	else
		# GNU wget tries 20 times by default. Some builds of BusyBox wget crash on -T.
		${boot_limit:+timeout 120} wget -q -t 1 -O - "$boot_script_url"
	fi
}

# The install script is downloaded completely before it runs, because an empty script would succeed without installing K3s.
boot_fetch() {
	[ -z "$boot_script" ] || return 0
	# shellcheck disable=SC2015 # The failure of any step is an error.
	boot_download >"$boot_dir/install.sh" && [ -s "$boot_dir/install.sh" ] || {
		boot_say "cannot download the install script from $boot_script_url" >&2
		return 1
	}
}

boot_check() {
	[ -s "$1" ] || {
		boot_say "there is no install script at $1" >&2
		return 1
	}
	[ -n "$boot_script_sum" ] || return 0
	boot_sum=$(sha256sum "$1")
	[ "${boot_sum%% *}" = "$boot_script_sum" ] || {
		boot_say "the install script $1 has the checksum ${boot_sum%% *}, not $boot_script_sum" >&2
		return 1
	}
}

boot_install() {
	boot_fetch && boot_check "${boot_script:-$boot_dir/install.sh}" &&
		INSTALL_K3S_VERSION=$boot_version INSTALL_K3S_SKIP_START=true $boot_limit sh "${boot_script:-$boot_dir/install.sh}" "$boot_role"
}

# An air-gapped installation downloads nothing, so the installed K3s may have the wrong version.
boot_check_version() {
	[ "${INSTALL_K3S_SKIP_DOWNLOAD:-}" = true ] || return 0
	boot_found=$(boot_k3s --version) || boot_fail "the k3s binary is missing or cannot run"
	case "$boot_found " in
	*"k3s version $boot_version "*) ;;
	*) boot_fail "the k3s binary is not $boot_version:" "it reports $boot_found" ;;
	esac
}

boot_k3s() {
	"${INSTALL_K3S_BIN_DIR:+$INSTALL_K3S_BIN_DIR/}k3s" "$@"
}

boot_has_systemd() {
	command -v systemctl >/dev/null
}

# The start does not block, because systemctl would fail on the first failed attempt although K3s keeps retrying.
boot_start() {
	if boot_has_systemd; then
		systemctl start --no-block "$boot_service"
	else
		[ ! -e "$boot_dir/unlock.sh" ] || sh "$boot_dir/unlock.sh" || return
		rc-service "$boot_service" start
	fi
}

# With OpenRC, or with a log file, the service is active before K3s is ready.
boot_is_up() {
	if boot_has_systemd; then
		systemctl is-active --quiet "$boot_service" || return
		grep -Eqrs '^"?(l|log)"?: *"?[^" ]' /etc/rancher/k3s/config.yaml* || return 0
	fi
	boot_kubeconfig=$boot_data/server/cred/admin.kubeconfig
	boot_path=/readyz
	# A worker can read /readyz as soon as it has a certificate, which is before it has a Node.
	if [ "$boot_role" = agent ]; then
		boot_kubeconfig=$boot_data/agent/kubelet.kubeconfig
		boot_user=$(boot_k3s kubectl --kubeconfig "$boot_kubeconfig" auth whoami -o 'jsonpath={.status.userInfo.username}' 2>/dev/null) || return
		boot_path=/api/v1/nodes/${boot_user#system:node:}
	fi
	boot_k3s kubectl --kubeconfig "$boot_kubeconfig" get --raw "$boot_path" >/dev/null 2>&1
}

boot_show_log() {
	if boot_has_systemd; then
		journalctl --no-pager -n 30 -u "$boot_service"
	else
		tail -n 30 "/var/log/$boot_service.log"
	fi
}

# wget has no environment variable for the CA file, so it gets a configuration file.
if [ -n "$boot_ca_file" ]; then
	export WGETRC="$boot_dir/wgetrc"
	echo "ca_certificate=$boot_ca_file" >"$WGETRC"
fi

# cloud-init runs this script only once, even if a reboot interrupts it. A per-boot script resumes the bootstrap.
if [ -d "${boot_again%/*}" ]; then
	printf '#!/bin/sh\nexec sh %s\n' "$0 $boot_role $boot_version $boot_data" >"$boot_again" && chmod 700 "$boot_again"
	sync
fi

boot_prepare() {
	boot_check_rendered
	# OpenRC has no pre-start hook that could keep K3s from starting with an empty datastore.
	[ ! -e "$boot_dir/restore.sh" ] || boot_has_systemd || boot_fail "a snapshot can be restored only on a machine with systemd"
	# The generated file calls boot_own and boot_append.
	[ ! -e "$boot_dir/files" ] || . "$boot_dir/files"
	# The image may start its own K3s. After the installation, a running K3s is ours, and may have joined before a reboot.
	if [ ! -e "$boot_dir/disabled" ]; then
		for boot_unit in k3s k3s-agent; do
			! boot_has_systemd || systemctl disable --now "$boot_unit" 2>/dev/null
		done
		: >"$boot_dir/disabled"
	fi
	[ ! -e "$boot_dir/first.sh" ] || . "$boot_dir/first.sh"
	boot_commands preK3sCommands
	[ ! -e "$boot_dir/check.sh" ] || sh "$boot_dir/check.sh" || boot_fail "the host is unfit"

	if [ -e /etc/sysctl.d/90-k3s-cis.conf ]; then
		sysctl -p /etc/sysctl.d/90-k3s-cis.conf || boot_fail "cannot apply the kernel settings in /etc/sysctl.d/90-k3s-cis.conf"
		# shellcheck disable=SC2174 # Only the logs need that mode.
		[ "$boot_role" = agent ] || mkdir -p -m 700 "$boot_data/server/logs"
	fi

	# BusyBox wget ignores WGETRC, so it cannot use the CA file.
	[ -z "$boot_ca_file" ] || [ "${INSTALL_K3S_SKIP_DOWNLOAD:-}" = true ] || command -v curl >/dev/null ||
		wget --version 2>&1 | grep -q '^GNU Wget ' || boot_fail "install.caFile needs curl. Install it in the image or in preK3sCommands"

	# This step must precede the installation, after which K3s starts at every boot.
	boot_check_version
	boot_try=1
	until boot_install; do
		[ "$boot_try" -lt "$boot_tries" ] || boot_fail "K3s $boot_version could not be installed in $boot_try attempts"
		boot_say "attempt $boot_try of $boot_tries to install K3s $boot_version failed; retrying in 15 s" >&2
		boot_try=$((boot_try + 1))
		sleep 15
	done
	# This step follows the installation, because the service may have flags that set the address.
	[ ! -e "$boot_dir/node-ip.sh" ] || sh "$boot_dir/node-ip.sh" "$boot_data" || boot_fail "node-ip could not be written"
	# If this variable is set, the K3s binary keeps the SELinux label of the temporary directory, and systemd cannot run it.
	[ "${INSTALL_K3S_SKIP_SELINUX_RPM:-}" != true ] || ! command -v restorecon >/dev/null ||
		restorecon "$(command -v "${INSTALL_K3S_BIN_DIR:+$INSTALL_K3S_BIN_DIR/}k3s")" || true

	# K3s would create the node's password without a sync, and never replaces an empty one.
	boot_file=/etc/rancher/node/password
	[ -s $boot_file ] || (mkdir -p ${boot_file%/*} && umask 077 && cat /proc/sys/kernel/random/uuid >$boot_file) || rm -f $boot_file
}

# K3s does not sync the programs that it unpacks, and unpacks them again only if their directory is missing.
boot_repair_programs() {
	command -v sha256sum >/dev/null || return 0
	boot_file=$(readlink "$boot_data/data/current") || return 0
	boot_file=$boot_data/data/${boot_file##*/}
	[ -e "$boot_file/bin/.sha256sums" ] || return 0
	! (cd "$boot_file/bin" && sha256sum -c .sha256sums) >/dev/null 2>&1 || return 0
	boot_stop
	rm -rf "$boot_file"
}

# boot_repair_data deletes the files that a power failure has damaged during K3s' first start. K3s creates them again if they are missing.
boot_repair_data() {
	[ -z "$(boot_find_empty)" ] || {
		boot_stop
		boot_find_empty -exec rm {} +
	}
	! boot_has_unusable_etcd || {
		boot_stop
		! boot_has_unusable_etcd || rm -rf "$boot_data/server/db/etcd/member"
	}
}

# K3s cannot start with an etcd that it has created, but in which it has not stored the cluster's keys. It stores them before it serves
# any client, so that etcd has no data. Only a first server that has never been ready can have one.
boot_has_unusable_etcd() {
	[ -e "$boot_dir/first.sh" ] && [ ! -e /etc/rancher/k3s/config.yaml.d/90-join.yaml ] && [ -d "$boot_data/server/db/etcd/member/wal" ] || return
	grep -qs /bootstrap/ "$boot_data/server/db/etcd/member/snap/db"
	[ $? = 1 ]
}

boot_find_empty() {
	find "$boot_data/server/tls" "$boot_data/server/cred" "$boot_data/server/db/etcd/name" "$boot_data"/agent/*.key "$boot_data"/agent/*.crt \
		/etc/rancher/node/id -type f -size 0 "$@" 2>/dev/null
}

boot_stop() {
	if boot_has_systemd; then
		systemctl stop "$boot_service"
	else
		rc-service "$boot_service" stop
	fi
}

boot_repair_programs
# The installation is not repeated after a reboot once K3s has started, because a server then has data. The installed files
# are synced first, so that they survive a power failure.
if [ ! -e "$boot_dir/started" ]; then
	boot_prepare
	sync
	: >"$boot_dir/started"
	sync
else
	boot_repair_data
fi
boot_start || boot_fail "$boot_service could not be started"
boot_try=0
until boot_is_up; do
	[ ! -e "$boot_dir/join.sh" ] || sh "$boot_dir/join.sh" $boot_try
	[ "$boot_try" -lt 300 ] || {
		boot_show_log >&2
		[ "$boot_role" = agent ] || boot_fail "$boot_service is not ready after 15 minutes; the service keeps retrying"
		# A worker keeps waiting. It may only be unable to reach the cluster, and would later join without running postK3sCommands.
		boot_alert "$boot_service is not ready after 15 minutes"
		boot_try=0
	}
	[ $((boot_try % 20)) -ne 0 ] || boot_say "waiting for $boot_service to become ready"
	boot_try=$((boot_try + 1))
	sleep 3
done
boot_say "$boot_service is up"
# If this machine later loses its data disk, it must join the existing servers.
rm -f "$boot_dir/restore.sh" /etc/rancher/k3s/config.yaml.d/80-peer.yaml

# The first server now switches to joining. Otherwise it would initialize a second cluster if its disk were empty.
if [ -e "$boot_dir/90-join.yaml" ]; then
	# shellcheck disable=SC2015 # The failure of any step is an error.
	mkdir -p /etc/rancher/k3s/config.yaml.d && cp "$boot_dir/90-join.yaml" /etc/rancher/k3s/config.yaml.d/ ||
		boot_fail "/etc/rancher/k3s/config.yaml.d/90-join.yaml could not be written"
fi

boot_commands postK3sCommands

# shellcheck disable=SC2015 # The failure of any step is an error.
mkdir -p "${boot_sentinel%/*}" && echo success >"$boot_sentinel" || boot_fail "$boot_sentinel could not be written"
# Until the per-boot script is replaced and the marker "done" exists, a power failure must leave the files with which the bootstrap resumes.
sync
# The KubeVirt provider also checks the sentinel file after a reboot. A machine cloned from this one must not get the file.
boot_instance=/var/lib/cloud/data/instance-id
if [ -e "$boot_again" ]; then
	# shellcheck disable=SC2016 # The per-boot script expands the command.
	printf '#!/bin/sh\n[ "$(cat %s)" != "%s" ] || { mkdir -p %s && echo success >%s; }\n' \
		"$boot_instance" "$(cat "$boot_instance")" "${boot_sentinel%/*}" "$boot_sentinel" >"$boot_again"
fi
: >"$boot_dir/done"
# shellcheck disable=SC1010 # "done" is the name of a file.
find "$boot_dir" -mindepth 1 -maxdepth 1 ! -name done -exec rm -rf {} +
sync
# shellcheck disable=SC1010 # "done" is a value.
boot_state=done
boot_say "this machine is a K3s $boot_role"
