#!/bin/sh
# Stands in for systemd's handling of K3s on the Host of NewNode, and passes other calls on. Time passes only when a script asks for
# the state: each question stands for one automatic restart. The output formats are those that test/sandbox/systemdcases records.
PATH=/usr/bin:/bin
unit=@UNIT@
drop_ins=/etc/systemd/system/$unit.d

wanted=false active=inactive pid=0 started=0 restarts=0 code=0 status=0 doomed=false
# shellcheck source=/dev/null
. /run/k3s.state
IFS=. read -r now _ </test/uptime

save() {
	echo "wanted=$wanted active=$active pid=$pid started=$started restarts=$restarts code=$code status=$status doomed=$doomed" >/run/k3s.state
}

reload() {
	cat "$drop_ins"/*.conf 2>/dev/null | while IFS= read -r line; do
		case $line in
		ExecStartPre=) : >/run/k3s.pre ;;
		ExecStartPre=*) echo "${line#*=}" >>/run/k3s.pre ;;
		esac
	done
}

# attempt starts K3s once. K3s prints what becomes of its process.
attempt() {
	active=activating pid=0 code=0 status=0 doomed=false
	[ ! -s /run/k3s.pre ] || sh -e -c "$(cat /run/k3s.pre)" >/dev/null || return 0
	started=$now
	case $(sh /var/usrlocal/bin/k3s @ROLE@) in
	notifies) active=active pid=$now ;;
	notifies-and-exits) active=active pid=$now doomed=true ;;
	hangs) pid=$now ;;
	# K3s exits with 0 if a component fails, which it finds out only after etcd has started.
	exits-slowly) pid=$now doomed=true ;;
	crashes) code=2 status=11 ;;
	*) code=1 status=1 ;;
	esac
}

advance() {
	if $doomed && [ "$now" -ge $((started + 20)) ]; then
		active=activating pid=0 code=1 status=0 doomed=false
	elif $wanted && [ "$pid" -eq 0 ]; then
		restarts=$((restarts + 1))
		attempt
	fi
}

for last; do :; done
case $1:$last in
daemon-reload:* | enable:* | disable:* | reboot:*) : >/run/k3s.pre && reload ;;
*:"$unit")
	# shellcheck source=/dev/null
	. /test/hook
	;;
esac
case $1:$2:$last in
daemon-reload:*) ;;
reboot:*)
	# K3s and the task start at the same time. K3s comes first here, which is the order that needs the guard.
	wanted=true restarts=0 && attempt && save
	[ ! -e /etc/systemd/system/multi-user.target.wants/capk3s-task.service ] || exec /test/bin/systemctl.base start capk3s-task.service
	;;
stop:*:"$unit") wanted=false active=inactive pid=0 doomed=false && save ;;
start:--no-block:"$unit") $wanted || { wanted=true restarts=0 && attempt && save; } ;;
show:--property=ActiveState,*:"$unit")
	advance && save
	printf '%s\n' "MainPID=$pid" "NRestarts=$restarts" "ExecMainCode=$code" "ExecMainStatus=$status" "ActiveState=$active"
	printf 'ExecMainStartTimestamp=Thu 2026-01-01 %02d:%02d:%02d UTC\n' $((started / 3600)) $((started / 60 % 60)) $((started % 60))
	;;
show:--value:"$unit") if [ "$3" = --property=ExecStartPre ]; then cat /run/k3s.pre; else cat "/test/properties/${3#*=}"; fi ;;
show:--value:*) [ "$3" != --property=LoadState ] || echo not-found ;;
*) exec /test/bin/systemctl.base "$@" ;;
esac
