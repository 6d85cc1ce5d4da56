#!/bin/sh
# Makes a K3s node of this machine: bootstrap.sh server|agent VERSION DATA-DIR
# What the user's commands export lasts in this shell; that is why all names here
# start with boot_.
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
# Where K3s comes from and the proxies, as the spec has them.
[ ! -e "$boot_dir/environment" ] || . "$boot_dir/environment"
[ "${INSTALL_K3S_SKIP_DOWNLOAD:-}" != true ] || boot_tries=1
# OpenRC starts cloud-init without the directories that K3s may be in.
PATH=$PATH:/usr/local/bin:/opt/bin
# A download that stands still would last for ever.
! command -v timeout >/dev/null || boot_limit="timeout 900"

boot_say() {
	echo "k3s-bootstrap: $*"
}

boot_fail() {
	boot_state=failed
	boot_say "FAILED: $*" >&2
	exit 1
}

# Whatever ends the script early, a user's exit included, is a failure.
boot_end() {
	boot_status=$?
	case $boot_state in
	running) boot_say "FAILED: ended early, with status $boot_status" >&2 ;;
	failed) ;;
	*) return ;;
	esac
	[ "$boot_status" -ne 0 ] || exit 1
}
trap boot_end EXIT

# boot_own PATH OWNER MODE: either of the last two may be empty.
boot_own() {
	[ -z "$2" ] || chown -- "$2" "$1" || boot_fail "the file $1 can't be given to $2"
	[ -z "$3" ] || chmod -- "$3" "$1" || boot_fail "the file $1 can't have the mode $3"
}

# boot_append PATH CONTENT: what is there already keeps its owner and mode. Content is added once, whatever reboots.
boot_append() {
	[ -e "$2" ] || return 0
	mkdir -p "${1%/*}/" && cat "$2" >>"$1" && rm "$2" || boot_fail "nothing can be added to the file $1"
}

# cloud-init writes the mark in the place of instance data that the machine doesn't have; a filter may change its case.
boot_check_rendered() {
	for boot_file in /etc/rancher/k3s/config.yaml "$boot_dir"/*K3sCommands/*; do
		! grep -qis CI_MISSING_JINJA_VAR/ "$boot_file" ||
			$boot_missing "$boot_file has an expression over instance data that this machine doesn't have: $(
				grep -aio 'CI_MISSING_JINJA_VAR/[A-Za-z0-9_]*' "$boot_file" | head -n 1
			)"
	done
}

# Each command has a shell of its own, whose settings end with it: only what it exports and where it goes lasts.
# shared.sh exists if the commands share this shell instead.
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
			# Without a trap, bash replaces this shell by the last program that the file runs.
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
		# A command that exits doesn't come that far.
		[ -e "$boot_dir/exports" ] || exit 0
		. "$boot_dir/exports"
		cd "$PWD" || cd /
	done
}

boot_download() {
	if command -v curl >/dev/null; then
		curl -sSfL --connect-timeout 15 --max-time 120 "$boot_script_url"
	else
		# By itself GNU's tries 20 times; with -T, some of BusyBox crash.
		${boot_limit:+timeout 120} wget -q -t 1 -O - "$boot_script_url"
	fi
}

# The script is run only once it is complete: an empty one would do nothing, with success.
boot_fetch() {
	[ -z "$boot_script" ] || return 0
	boot_download >"$boot_dir/install.sh" && [ -s "$boot_dir/install.sh" ] || {
		boot_say "the install script at $boot_script_url can't be downloaded" >&2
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

# Nothing is downloaded, so the K3s that is here may be another one.
boot_check_version() {
	[ "${INSTALL_K3S_SKIP_DOWNLOAD:-}" = true ] || return 0
	boot_found=$(boot_k3s --version) || boot_fail "there is no k3s on this machine that can be run"
	case "$boot_found " in
	*"k3s version $boot_version "*) ;;
	*) boot_fail "the k3s on this machine isn't $boot_version: it says $boot_found" ;;
	esac
}

boot_k3s() {
	"${INSTALL_K3S_BIN_DIR:+$INSTALL_K3S_BIN_DIR/}k3s" "$@"
}

boot_has_systemd() {
	command -v systemctl >/dev/null
}

# Doesn't wait, since systemd would give up on the first attempt that fails while K3s tries again.
boot_start() {
	if boot_has_systemd; then
		systemctl start --no-block "$boot_service"
	else
		rc-service "$boot_service" start
	fi
}

# With OpenRC, or with a log file, the service is active before K3s is ready.
boot_is_up() {
	if boot_has_systemd; then
		systemctl is-active --quiet "$boot_service" || return
		grep -Eqrs '^"?(l|log)"?: *"?[^" ]' /etc/rancher/k3s/config.yaml* || return 0
	fi
	boot_kubeconfig=$boot_data/agent/kubelet.kubeconfig
	[ "$boot_role" = agent ] || boot_kubeconfig=$boot_data/server/cred/admin.kubeconfig
	boot_k3s kubectl --kubeconfig "$boot_kubeconfig" get --raw /readyz >/dev/null 2>&1
}

boot_show_log() {
	if boot_has_systemd; then
		journalctl --no-pager -n 30 -u "$boot_service"
	else
		tail -n 30 "/var/log/$boot_service.log"
	fi
}

# wget has no variable for it.
if [ -n "$boot_ca_file" ]; then
	export WGETRC="$boot_dir/wgetrc"
	echo "ca_certificate=$boot_ca_file" >"$WGETRC"
fi

# cloud-init starts this script only once, even if a reboot ends it; it runs what is in this directory at each boot.
if [ -d "${boot_again%/*}" ]; then
	printf '#!/bin/sh\nexec sh %s\n' "$0 $boot_role $boot_version $boot_data" >"$boot_again" && chmod 700 "$boot_again"
	sync
fi

# Whether a server answers at the endpoint that 90-join.yaml names. A load balancer may lead to this machine itself, or to a dead
# one, so that it is asked several times.
boot_cluster_runs() {
	boot_url=$(sed -n 's/^server: "\(.*\)"$/\1/p' "$boot_dir/90-join.yaml")/ping
	for boot_try in 1 2 3 4 5; do
		if command -v curl >/dev/null; then
			curl -sfk --connect-timeout 5 --max-time 10 "$boot_url"
		else
			${boot_limit:+timeout 10} wget -q -t 1 -O - --no-check-certificate "$boot_url"
		fi
	done 2>/dev/null | grep -q pong
}

boot_prepare() {
	boot_check_rendered
	# OpenRC runs nothing before a service that could keep K3s from starting with an empty datastore.
	[ ! -e "$boot_dir/restore.sh" ] || boot_has_systemd || boot_fail "a snapshot can be restored only on a machine with systemd"
	# It calls boot_own and boot_append.
	[ ! -e "$boot_dir/files" ] || . "$boot_dir/files"
	# The machine's image may start a K3s of its own. Later it is ours, which may have joined the others before a reboot.
	if [ ! -e "$boot_dir/disabled" ]; then
		for boot_unit in k3s k3s-agent; do
			! boot_has_systemd || systemctl disable --now "$boot_unit" 2>/dev/null
		done
		: >"$boot_dir/disabled"
	fi
	# Some infrastructure providers make a lost machine anew from the same data. After a power failure it may be the first that is up
	# again, so that it has to remember the answer.
	if [ -e "$boot_dir/90-join.yaml" ] && [ ! -e "$boot_data/server/db/etcd/name" ] && { [ -e "$boot_dir/refused" ] || boot_cluster_runs; }; then
		: >"$boot_dir/refused"
		boot_fail "the cluster runs already, and this machine would begin another one with its keys: delete the Machine"
	fi
	boot_commands preK3sCommands

	if [ -e /etc/sysctl.d/90-k3s-cis.conf ]; then
		sysctl -p /etc/sysctl.d/90-k3s-cis.conf || boot_fail "the kernel doesn't take /etc/sysctl.d/90-k3s-cis.conf"
		[ "$boot_role" = agent ] || mkdir -p -m 700 "$boot_data/server/logs"
	fi

	# BusyBox's wget reads no WGETRC.
	[ -z "$boot_ca_file" ] || [ "${INSTALL_K3S_SKIP_DOWNLOAD:-}" = true ] || command -v curl >/dev/null ||
		wget --version 2>&1 | grep -q '^GNU Wget ' || boot_fail "install.caFile needs curl, which this machine doesn't have: install it"

	# Before the installation, after which K3s starts whenever the machine boots.
	boot_check_version
	boot_try=1
	until boot_install; do
		[ "$boot_try" -lt "$boot_tries" ] || boot_fail "K3s $boot_version couldn't be installed in $boot_try attempts"
		boot_say "attempt $boot_try of $boot_tries to install K3s $boot_version failed; the next one is in 15 s" >&2
		boot_try=$((boot_try + 1))
		sleep 15
	done
	# With this variable, the install script leaves K3s with the label of the temporary directory, which systemd may not run.
	[ "${INSTALL_K3S_SKIP_SELINUX_RPM:-}" != true ] || ! command -v restorecon >/dev/null ||
		restorecon "$(command -v "${INSTALL_K3S_BIN_DIR:+$INSTALL_K3S_BIN_DIR/}k3s")" || true
}

# Nothing of that is repeated after a reboot once K3s was started: a server has data then. What was installed has to be on the
# disk by then, even if the power fails.
if [ ! -e "$boot_dir/started" ]; then
	boot_prepare
	sync
	: >"$boot_dir/started"
fi
boot_start || boot_fail "$boot_service couldn't be started"
boot_try=0
until boot_is_up; do
	[ ! -e "$boot_dir/join.sh" ] || sh "$boot_dir/join.sh" $boot_try
	[ "$boot_try" -lt 300 ] || {
		boot_show_log >&2
		[ "$boot_role" = agent ] || boot_fail "$boot_service didn't come up within 15 minutes; it goes on trying"
		# It may just not reach the cluster, and would be a Node one day that lacks the postK3sCommands.
		boot_say "$boot_service didn't come up within 15 minutes" >&2
		boot_try=0
	}
	[ $((boot_try % 20)) -ne 0 ] || boot_say "waiting for $boot_service to come up"
	boot_try=$((boot_try + 1))
	sleep 3
done
boot_say "$boot_service is up"
# Should this machine lose its disk one day, it joins the others.
rm -f "$boot_dir/restore.sh" /etc/rancher/k3s/config.yaml.d/80-peer.yaml

# From now on the server that initialized the cluster is one that joins it: with an empty disk it would initialize another.
if [ -e "$boot_dir/90-join.yaml" ]; then
	mkdir -p /etc/rancher/k3s/config.yaml.d && cp "$boot_dir/90-join.yaml" /etc/rancher/k3s/config.yaml.d/ ||
		boot_fail "/etc/rancher/k3s/config.yaml.d/90-join.yaml couldn't be written"
fi

boot_commands postK3sCommands

mkdir -p "${boot_sentinel%/*}" && echo success >"$boot_sentinel" || boot_fail "$boot_sentinel couldn't be written"
# KubeVirt's provider looks for that file after a reboot, too. A machine that is made from an image of this one isn't finished.
boot_instance=/var/lib/cloud/data/instance-id
if [ -e "$boot_again" ]; then
	printf '#!/bin/sh\n[ "$(cat %s)" != "%s" ] || { mkdir -p %s && echo success >%s; }\n' \
		"$boot_instance" "$(cat "$boot_instance")" "${boot_sentinel%/*}" "$boot_sentinel" >"$boot_again"
fi
rm -rf "${boot_dir:?}"/*
: >"$boot_dir/done"
boot_state=done
boot_say "this machine is a K3s $boot_role"
