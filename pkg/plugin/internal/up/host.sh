# The operations of "up" and "down" that the provider does not have. Each is safe to repeat, and ends with the line "k3s-up: done".
#
# The directory $own is not cleaned with a Machine:
#
#   images/TAG.tar.gz   the providers' image from "make up"
#   import.sh           links the images into K3s' data directory; each bootstrap runs it
#   snapshot-SUM        during a recovery: the snapshot from the user's computer
#   previous, attempts  during a recovery: see previous.sh in package hostops
#   cluster, keys       see membership.sh in package hostops
#   given-up            the claim of a previous server that a recovery has left to the provider to erase
#   copy-NUMBER         a link to a snapshot, while the user's computer downloads it
set -eu
exec 2>&1
trap 'exit 0' EXIT
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
own=/var/lib/cluster-api-k3s-up
state=/var/lib/cluster-api-k3s

report() {
	echo "k3s-up: $*"
}

read_settings() {
	data=/var/lib/rancher/k3s bin=/usr/local/bin endpoint=
	# shellcheck source=/dev/null
	[ ! -e "$state/settings" ] || . "$state/settings"
	PATH=$bin:$PATH:/opt/bin
}

has_claim() {
	[ "$(head -n 1 "$state/machine" 2>/dev/null)" = "$1" ]
}

# describe RECOVERY-DROP-IN
describe() {
	read_settings
	report architecture "$(uname -m)"
	for file in "$data/agent/server-ca.crt" "$data/server/tls/server-ca.crt" "$own/previous/ca.crt"; do
		[ ! -e "$file" ] || report ca "$(base64 <"$file" | tr -d '\n')"
	done
	[ ! -e "$state/settings" ] || report version "$(timeout 20 k3s --version 2>/dev/null | sed -n 's/^k3s version \([^ ]*\).*/\1/p')"
	! command -v systemctl >/dev/null || report systemd
	! ls "$own"/images/*.tar.gz >/dev/null 2>&1 || report image
	[ ! -e "$own/previous" ] || report previous "$(cat "$own/previous/machine" 2>/dev/null)"
	[ ! -e "$own/previous/moved" ] || [ -e "$own/previous/restoring" ] || report moved
	[ ! -e "$own/given-up" ] || report given-up "$(cat "$own/given-up")"
	[ ! -e "$own/attempts" ] || sed 's/^/k3s-up: attempt /' "$own/attempts"
	# The first server of a recovery by v0.9.0 has only the drop-in file.
	[ ! -e "$1" ] || [ -e "$own/attempts" ] || report attempt "$(head -n 1 "$state/machine")"
}

# is_ready KUBECTL-FLAG... reports whether the API server can use its datastore.
is_ready() {
	NO_PROXY='*' timeout 20 k3s kubectl --kubeconfig "$data/server/cred/admin.kubeconfig" --request-timeout=10s "$@" get --raw /readyz >/dev/null 2>&1
}

is_running() {
	if command -v systemctl >/dev/null; then
		systemctl is-active k3s | grep -q '^activ'
	else
		rc-service k3s status >/dev/null
	fi
}

# diagnose ENDPOINT-URL reports the state of a server, up to the first step that fails.
diagnose() {
	read_settings
	[ ! -d "$data/server/db/etcd/member" ] || report database
	is_running || return 0
	report running
	is_ready || return 0
	report ready
	! is_ready --server="$1" || report endpoint
}

# snapshot_command PORT ARGUMENT... uses the long flags of the server's configuration, because K3s refuses two forms of one flag.
snapshot_command() {
	port=$1
	shift
	NO_PROXY='*' k3s etcd-snapshot "$@" --etcd-server="https://127.0.0.1:$port" --etcd-s3=false --etcd-snapshot-compress=false
}

# save_snapshot CLAIM PORT NAME saves a snapshot on the server's disk, and keeps only the newest of that name.
save_snapshot() {
	has_claim "$1" || {
		echo "the host has a different claim"
		return 1
	}
	read_settings
	printed=$(snapshot_command "$2" save --name="$3" 2>&1) || true
	name=$(printf '%s\n' "$printed" | sed -n 's/.*Snapshot \([^ ]*\) saved.*/\1/p')
	[ -n "$name" ] || {
		printf '%s\n' "$printed" | tail -n 1
		return 1
	}
	snapshot_command "$2" prune --name="$3" --etcd-snapshot-retention=1 >/dev/null 2>&1 || true
	path=$(snapshot_command "$2" list 2>/dev/null | sed -n "s|^$name  *file://\(.*/$name\) .*|\1|p")
	[ -f "$path" ] || {
		echo "K3s does not list the snapshot $name"
		return 1
	}
	(umask 077 && mkdir -p "$own")
	find "$own" -maxdepth 1 -name 'copy-*' -mmin +60 -exec rm -f {} +
	ln -sf "$path" "$own/copy-$$"
	report path "$own/copy-$$"
	report token-hash "$(sed 's/^K10[0-9a-f]*::[^:]*://' "$data/server/token" | tr -d '\n' | sha256sum | cut -c 1-12)"
}

remove_file() {
	rm -f "$1"
}

# look_for PATH prepares the upload of a file, unless it exists.
look_for() {
	(umask 077 && mkdir -p "$own/images")
	[ -e "$1" ] || report missing
}

# accept PATH SUM completes an upload.
accept() {
	if [ "$(sha256sum <"$1.part" | cut -d ' ' -f 1)" != "$2" ]; then
		rm -f "$1.part"
		echo "the copy of the file is damaged. Check the free space in $own"
		return 1
	fi
	sync
	mv "$1.part" "$1"
}

# K3s imports the files in agent/images at each start and when they change, and pins the images, so the kubelet does not collect them.
install_import() {
	cat >"$own/import.new" <<-END
		set -e
		. $state/settings
		mkdir -p "\$data/agent/images"
		for image in $own/images/*.tar.gz; do
			link=\$data/agent/images/capk3s-\${image##*/}
			[ ! -e "\$link" ] || continue
			ln "\$image" "\$link" 2>/dev/null || { cp "\$image" "\$data/agent/image.part" && sync && mv "\$data/agent/image.part" "\$link"; }
		done
	END
	sync
	mv "$own/import.new" "$own/import.sh"
	# A bootstrap that is still running may have passed its own import.
	[ -z "$(ls -A /etc/cluster-api/k3s 2>/dev/null)" ] || [ ! -e "$state/settings" ] || sh "$own/import.sh"
	sync
}

# find_image PATH reports whether K3s has an image, or gets it with the next bootstrap. It changes nothing.
find_image() {
	read_settings
	[ -e "$1" ] && [ -e "$own/import.sh" ] || return 0
	[ ! -e /etc/cluster-api/k3s/done ] || [ -e "$data/agent/images/capk3s-${1##*/}" ] || return 0
	report found
}

# each_service SYSTEMD-FUNCTION OPENRC-FUNCTION accepts a service that a running cleanup removes meanwhile.
each_service() {
	for service in k3s k3s-agent; do
		unit=/etc/systemd/system/$service.service script=/etc/init.d/$service
		[ ! -e "$unit" ] || "$1" || [ ! -e "$unit" ]
		[ ! -e "$script" ] || "$2" || [ ! -e "$script" ]
	done
}

stop_unit() {
	# The K3s that restores a snapshot would outlive the service.
	[ ! -e /etc/cluster-api/k3s/restore.sh ] || [ -e "$data/restored" ] || systemctl kill --signal=KILL "$service" || true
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
	# A killed kube-vip cannot release its address.
	[ -e "$state/virtual-ip" ] && [ -n "$endpoint" ] || return 0
	ip -o address show | awk -v address="$endpoint/" 'index($4, address) == 1 { print $2, $4 }' | while read -r interface prefix; do
		ip address del "$prefix" dev "$interface"
	done
}

# start_k3s CLAIM
start_k3s() {
	has_claim "$1" || return 0
	each_service start_unit start_script
	sync
	# A node task that was interrupted would otherwise wait for the next boot.
	! systemctl --quiet is-enabled capk3s-task.service 2>/dev/null || systemctl start --no-block capk3s-task.service || true
}

# give_up CLAIM records that a restored server has replaced this one.
give_up() {
	(umask 077 && mkdir -p "$own")
	echo "$1" >"$own/given-up"
	sync
}

# check_restore_host KIBIBYTES reports what a host lacks to restore a snapshot beside its previous data.
check_restore_host() {
	read_settings
	command -v curl >/dev/null || command -v wget >/dev/null || report missing curl
	[ ! -e "$state/settings" ] || command -v unshare >/dev/null || report missing unshare
	for directory in "$data" "$own"; do
		nearest=$directory
		until [ -d "$nearest/" ]; do nearest=${nearest%/*}; done
		df -Pk "$nearest/" | awk -v needed="$1" 'END { exit $(NF - 2) < needed }' || report full "$directory"
	done
}

# check_restore does not report the log's text, which may have secrets.
check_restore() {
	! grep -qs 'level=fatal' /run/k3s-restore.log || report failed
}

# end_recovery DROP-IN
end_recovery() {
	rm -f "$1" "$own"/snapshot-*
	sync
}
