# limit_vxlan CLUSTER-ID FILTER-SCRIPT ADDRESSES stores the filter, and starts it on a host that has a Machine. Otherwise the next bootstrap
# starts it.
limit_vxlan() {
	[ ! -e "$own/cluster" ] || grep -q "^$1 " "$own/cluster" || fail "the host belongs to a different cluster"
	command -v bridge >/dev/null || fail "the host has no program bridge. Install iproute2"
	(umask 077 && mkdir -p "$vxlan")
	[ -e "$vxlan/filter.sh" ] || report created
	[ "$(cat "$vxlan/hosts" 2>/dev/null)" = "$3" ] || write_durably hosts "$3" "$vxlan"
	if [ "$(cat "$vxlan/filter.sh" 2>/dev/null)" != "$2" ]; then
		# A running service would keep the previous script.
		vxlan_filter disable
		write_durably filter.sh "$2" "$vxlan"
	fi
	[ -e "$state/machine" ] || return 0
	vxlan_filter enable
	vxlan_filter update
}
