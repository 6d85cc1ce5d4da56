#!/bin/sh
# Stands in for systemd and K3s. It runs units synchronously, so that tests are deterministic and fast. Its output formats are
# those that test/sandbox/systemdcases records.
PATH=/usr/bin:/bin
units=/etc/systemd/system
wants=$units/multi-user.target.wants

# run_lines KEY FILE runs the commands of a unit. Like systemd, it passes on neither its caller's descriptors nor its output.
run_lines() {
	sed -n "s/^$1=-\{0,1\}//p" "$2" | while IFS= read -r line; do
		(eval "$line") </dev/null >>/test/journal 2>&1 3>&- 9<&-
	done
}

reload() {
	cat "$units"/k3s.service.d/*.conf >/run/k3s.service 2>/dev/null || true
}

# start_k3s makes one attempt. K3s reads the last token of its files, and exits unless that token decrypts the datastore.
start_k3s() {
	: >/run/k3s.state
	run_lines ExecStartPre /run/k3s.service
	token=$(sed -sn 's/^token: "\{0,1\}\([^"]*\)"\{0,1\}$/\1/p' /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.yaml 2>/dev/null | tail -n 1)
	echo "${token##*:}" >>/test/starts
	[ "${token##*:}" = "$(cat /test/datastore)" ] || return 1
	echo "K10abc::server:${token##*:}" >/var/lib/rancher/k3s/server/token
	run_lines ExecStartPost /run/k3s.service
	echo active >/run/k3s.state
}

start_task() {
	[ -e /test/hold ] || [ ! -e "$(sed -n 's/^ConditionPathExists=//p' "$units/$1")" ] || run_lines ExecStart "$units/$1" || true
}

verb=$1
for unit; do :; done
case $verb:$unit in
show:*)
	property=${3#--property=}
	if [ "$property" = DropInPaths ]; then echo "$units"/k3s.service.d/*.conf; else cat "/test/properties/$property"; fi
	;;
show-environment:*) cat /test/properties/manager ;;
is-system-running:*) cat /test/properties/system ;;
daemon-reload:*) reload ;;
enable:*) mkdir -p "$wants" && ln -sf "$units/$unit" "$wants/" && reload ;;
disable:*) rm -f "$wants/$unit" && reload ;;
restart:k3s.service) start_k3s ;;
# Time passes only when a script asks for the state. Each question then stands for one automatic restart.
is-active:k3s.service) [ -s /run/k3s.state ] || start_k3s ;;
start:k3s.service | stop:*) ;;
start:*) start_task "$unit" ;;
reboot:*)
	reload
	tries=10
	until start_k3s; do [ $((tries -= 1)) -gt 0 ] || exit 1; done
	for link in "$wants"/*; do [ ! -e "$link" ] || start_task "${link##*/}"; done
	;;
*) echo "unexpected: systemctl $*" >&2 && exit 1 ;;
esac
