# The steps for a KThreesSSHMachine. Its provider has claimed the host, and sets $machine and $host_settings.

# begin SETTINGS records the directories that the cleanup may erase. The provider has checked only the default ones.
begin() {
	has_claim || fail "the host has a different claim"
	[ ! -e "$state/settings" ] || return 0
	require_unused
	list_existing
	note_virtual_ip
	write_durably settings "$1"
}

# The commands of the flavor give this interface to kube-vip.
ENDPOINT_INTERFACE=$(endpoint_interface)
export ENDPOINT_INTERFACE

# On the interface of the default route, a server with kube-vip gets its node-ip later, from the bootstrap script.
# automaticAddress in package up predicts the address that this function chooses.
write_host_settings() {
	mkdir -p /etc/rancher/k3s/config.yaml.d
	file=/etc/rancher/k3s/config.yaml.d/zz-host.yaml
	printf %s "${host_settings:?}" >$file
	if [ -n "$ENDPOINT_INTERFACE" ] && ! grep -Eqr '^"?(flannel-iface|node-ip|i|vpn-auth[a-z-]*)\+?"?:' /etc/rancher/k3s/config.yaml*; then
		# K3s cannot derive the address from an interface that also has the virtual IP.
		printf 'flannel-iface: "%s"\nnode-ip: "%s"\n' "$ENDPOINT_INTERFACE" "$(ip route get "$endpoint" | sed -n 's/.* src \([^ ]*\).*/\1/p')" >>$file
	fi
}
