# The steps for k0smotron's RemoteMachine.

# claim CLEANUP-SCRIPT fails unless the host is unused, or this Machine has claimed it.
claim() {
	if [ -e "$state/machine" ]; then
		! has_claim || return 0
		# The provider does not tell the cleanup which Machine is being deleted, so the cleanup is no longer safe.
		echo "$machine" >"$state/refused"
		sync
		fail "the host is refused, because it has the data of Machine $(cat "$state/machine"). If that Machine was deleted, run: sh $state/cleanup.sh --force"
	fi
	require_unused
	check_host
	begin_claim "$1"
	note_virtual_ip
	commit_claim
}

# The provider cannot set a Node's provider ID through a proxy, and selects the host only after the bootstrap data exists. Such a host
# therefore has a file with its address in the pool, from which the kubelet gets the same ID.
write_host_settings() {
	file=/etc/pool-address
	[ -e $file ] || return 0
	address=$(tr -cd '!-~' <$file | grep -Ex '[A-Za-z0-9.:-]+:[0-9]+') || fail "$file is invalid. Write the ADDRESS:PORT of the PooledRemoteMachine into it"
	mkdir -p /etc/rancher/k3s/config.yaml.d
	echo "kubelet-arg+: [\"provider-id=remote-machine://$address\"]" >/etc/rancher/k3s/config.yaml.d/zz-provider-id.yaml
}
