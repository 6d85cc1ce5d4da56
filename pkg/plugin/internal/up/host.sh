# The operations of "up" and "down" that the provider does not have. Each is safe to repeat, and ends with the line "k3s-up: done".
#
# The directory $own is not cleaned with a Machine:
#
#   images/TAG.tar.gz   the providers' image from "make up"
#   import.sh           links the images into K3s' data directory; each bootstrap runs it
#   snapshot-SUM        during a recovery: the snapshot from the user's computer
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
	data=/var/lib/rancher/k3s endpoint=
	# shellcheck source=/dev/null
	[ ! -e "$state/settings" ] || . "$state/settings"
}

has_claim() {
	[ "$(head -n 1 "$state/machine" 2>/dev/null)" = "$1" ]
}

describe() {
	read_settings
	report architecture "$(uname -m)"
	for file in "$data/agent/server-ca.crt" "$data/server/tls/server-ca.crt"; do
		[ ! -e "$file" ] || report ca "$(base64 <"$file" | tr -d '\n')"
	done
}

# authorize KEY COMMENT runs as the login's user.
authorize() {
	file=~/.ssh/authorized_keys
	! grep -qsF "$1" "$file" || return 0
	umask 077
	mkdir -p ~/.ssh
	[ -z "$(tail -c 1 "$file" 2>/dev/null)" ] || echo >>"$file"
	echo "no-agent-forwarding,no-port-forwarding,no-pty,no-X11-forwarding $1 $2" >>"$file"
	report changed
}

# revoke KEY runs as the login's user. The file is replaced in one step, because a partial one would lock the user out.
revoke() {
	grep -qsF "$1" ~/.ssh/authorized_keys || return 0
	file=$(readlink -f ~/.ssh/authorized_keys)
	cp -p "$file" "$file.capk3s"
	grep -vF "$1" "$file" >"$file.capk3s" || [ $? = 1 ]
	sync
	mv "$file.capk3s" "$file"
	report changed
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
			ln "\$image" "\$link" 2>/dev/null || { cp "\$image" "\$data/agent/image.part" && mv "\$data/agent/image.part" "\$link"; }
		done
	END
	mv "$own/import.new" "$own/import.sh"
	[ ! -e /etc/cluster-api/k3s/done ] || [ ! -e "$state/settings" ] || sh "$own/import.sh"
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
	! has_claim "$1" || each_service start_unit start_script
}

# check_restore does not report the log's text, which may have secrets.
check_restore() {
	! grep -qs 'level=fatal' /run/k3s-restore.log || report failed
}

# end_recovery DROP-IN
end_recovery() {
	rm -f "$1" "$own"/snapshot-*
}

remove_files() {
	rm -rf "$own"
}
