#!/bin/sh
# Admits VXLAN only from the cluster's hosts: filter.sh enable|disable|run|update|remove
#
# "clusterctl k3s up" has written this script, and the addresses in the file "hosts" beside it. The filter also admits each peer that
# Flannel knows, so a list that is out of date cuts no node off. Its service repeats the update, which also follows a reload of a firewall.
# The rules are in the table mangle, so they neither depend on the order of a firewall's rules, nor admit what a firewall drops.
set -u
directory=${0%/*}
claim=/var/lib/cluster-api-k3s
name=capk3s-vxlan
unit=/etc/systemd/system/$name.service
init_script=/etc/init.d/$name
chain=CAPK3S-VXLAN
jump="INPUT -p udp --dport 8472 -j $chain"
system_path=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin
PATH=$system_path

# find_iptables selects the programs that K3s uses: the host's, or else its own, which exist from its first start on.
find_iptables() {
	data=/var/lib/rancher/k3s
	# shellcheck source=/dev/null
	[ ! -e $claim/settings ] || . $claim/settings
	PATH=$system_path:$data/data/current/bin:$data/data/current/bin/aux
}

# is_wanted fails without a Machine, or if a different program has the port, because that program's peers are unknown.
is_wanted() {
	[ -e $claim/machine ] && ! ip -d -o link show type vxlan | grep ' dstport 8472 ' | grep -Eqv '^[0-9]+: flannel(-v6)?\.[0-9]+[:@]'
}

# wanted_rules IPTABLES PATTERN prints the rules for the addresses that match. It prints nothing unless the cluster has that family.
wanted_rules() {
	grep -q "$2" "$directory/hosts" && command -v "$1" >/dev/null || return 0
	[ "$1" = iptables ] || [ -e /proc/net/if_inet6 ] || return 0
	{
		printf '%s\n' "$peers" | awk '$3 ~ /^flannel/ && $4 == "dst" { print $5 }'
		# The user writes this file, for example for a router that masquerades a node.
		grep -Exs '[0-9a-fA-F.:]+(/[0-9]+)?' "$directory/admit"
	} | sort -u - "$directory/hosts" | sed -n "/$2/s|.*|-A $chain -s & -j RETURN|p"
	echo "-A $chain -j DROP"
}

current_rules() {
	for tables in iptables ip6tables; do
		$tables -w -t mangle -S 2>/dev/null | grep -F $chain
	done
}

# set_rules IPTABLES RULES replaces the chain in one step, or removes it if there are no rules.
set_rules() {
	# shellcheck disable=SC2086 # The variable is a list.
	if [ -n "$2" ]; then
		printf '%s\n' '*mangle' ":$chain - [0:0]" "$2" COMMIT | "$1-restore" -w --noflush || return
		"$1" -w -t mangle -C $jump 2>/dev/null || "$1" -w -t mangle -I $jump
	elif "$1" -w -t mangle -S $chain >/dev/null 2>&1; then
		while "$1" -w -t mangle -D $jump 2>/dev/null; do :; done
		"$1" -w -t mangle -F $chain && "$1" -w -t mangle -X $chain
	fi
}

# update writes the rules if the wanted or the current ones have changed since its last call.
applied=none
update() {
	find_iptables
	rules4='' rules6=''
	# K3s has a CNI plugin with the name bridge.
	if is_wanted && peers=$(PATH=$system_path bridge fdb show); then
		rules4=$(wanted_rules iptables '^[^:]*$')
		rules6=$(wanted_rules ip6tables :)
	fi
	[ "$applied" != "$rules4 $rules6 $(current_rules)" ] || return 0
	applied=none
	set_rules iptables "$rules4" && set_rules ip6tables "$rules6" || return
	applied="$rules4 $rules6 $(current_rules || true)"
}

remove_rules() {
	find_iptables
	set_rules iptables '' && set_rules ip6tables ''
}

# write_service PATH MODE writes the standard input. After a power failure, the file is complete or missing.
write_service() {
	cat >"$1.new" && chmod "$2" "$1.new" && sync && mv "$1.new" "$1"
}

enable_unit() {
	! { systemctl --quiet is-enabled $name && systemctl --quiet is-active $name; } 2>/dev/null || return 0
	write_service $unit 644 <<-END || return
		[Unit]
		Description=Admit VXLAN only from the hosts of the K3s cluster
		Before=k3s.service k3s-agent.service

		[Service]
		ExecStart=/bin/sh $directory/filter.sh run
		ExecStopPost=-/bin/sh $directory/filter.sh remove
		Restart=on-failure
		RestartSec=2

		[Install]
		WantedBy=multi-user.target
	END
	systemctl --quiet enable --now $name && sync
}

enable_init_script() {
	[ -e $init_script ] || write_service $init_script 755 <<-END || return
		#!/sbin/openrc-run
		description="Admit VXLAN only from the hosts of the K3s cluster"
		supervisor=supervise-daemon
		command=/bin/sh
		command_args="$directory/filter.sh run"
		depend() { need localmount; before k3s k3s-agent; }
		stop_post() { sh $directory/filter.sh remove || true; }
	END
	rc-update --quiet add $name default && rc-service --quiet $name start && sync
}

remove_service() {
	rm -f $unit $unit.new "${unit%/*}"/*.wants/$name.service $init_script $init_script.new /etc/runlevels/*/$name
	[ ! -d /run/systemd/system ] || systemctl daemon-reload
	remove_rules
}

case $1 in
enable) if [ -d /run/systemd/system ]; then enable_unit; else enable_init_script; fi ;;
disable)
	[ ! -e $unit ] || systemctl stop $name
	[ ! -e $init_script ] || rc-service $name stop
	remove_service
	;;
run)
	# The directory is deleted when the host leaves the cluster.
	while [ -e "$directory/hosts" ]; do
		update
		sleep 2
	done
	remove_service
	;;
update) update ;;
remove) remove_rules ;;
*) exit 2 ;;
esac
