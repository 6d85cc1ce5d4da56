# Claims the host, writes the files and runs the bootstrap script. The provider runs this script again after any failure.

# The script has the cluster's keys, which must not stay on a host that is refused.
rm -f "$0"
[ "$(id -u)" = 0 ] || fail "the bootstrap needs root. Set useSudo, or connect as root"
for tool in awk base64 cmp find flock gzip ip timeout umount; do
	command -v $tool >/dev/null || fail "the host has no $tool. Install it"
done

# An attempt continues if its connection is lost.
exec 9<"$run"
flock 9

# claim CLEANUP-SCRIPT fails unless the host is unused, or this Machine has claimed it.
claim() {
	if [ -e "$state/machine" ]; then
		[ "$(cat "$state/machine")" != "$machine" ] || return 0
		# The provider does not tell the cleanup which Machine is being deleted, so the cleanup is no longer safe.
		echo "$machine" >"$state/refused"
		sync
		fail "the host is refused, because it has the data of Machine $(cat "$state/machine"). If that Machine was deleted, run: sh $state/cleanup.sh --force"
	fi
	trace=$(first_trace)
	[ -z "$trace" ] || fail "the host is refused, because it has the file $trace. Uninstall K3s and delete its files, or remove the host from the pool"
	check_host
	rm -rf "$state" "$sentinel"
	mkdir -m 700 "$state" "$state/files"
	printf %s "$1" | base64 -d >"$state/cleanup.sh"
	awk '{ print $2 }' /proc/self/mounts >"$state/mounts"
	[ -n "$(endpoint_addresses)" ] || : >"$state/virtual-ip"
	echo "$machine" >"$state/machine.new"
	sync
	mv "$state/machine.new" "$state/machine"
	sync
}

# write_file NUMBER PATH MODE OWNER replace|append cat|gunzip BASE64. With an empty MODE, an existing file keeps its mode.
write_file() {
	record=$state/files/$1
	[ ! -e "$state/written" ] && [ ! -e "$record/written" ] || return 0
	mkdir -p "$record" "${2%/*}/"
	if [ ! -e "$record/path" ]; then
		[ ! -e "$2" ] || cp -p "$2" "$record/previous"
		printf %s "$2" >"$record/path"
	fi
	[ -z "$3" ] || (umask 077 && : >>"$2" && chmod "$3" "$2")
	{
		[ "$5" = replace ] || [ ! -e "$record/previous" ] || cat "$record/previous"
		printf %s "$7" | base64 -d | "$6"
	} >"$2"
	[ -z "$4" ] || chown -- "$4" "$2"
	# chown clears the setuid bit.
	[ -z "$3" ] || chmod "$3" "$2"
	cp "$2" "$record/written"
}

# The provider cannot set a Node's provider ID through a proxy, and selects the host only after the bootstrap data exists. Such a host
# therefore has a file with its address in the pool, from which the kubelet gets the same ID.
set_provider_id() {
	file=/etc/pool-address
	[ -e $file ] || return 0
	address=$(tr -cd '!-~' <$file | grep -Ex '[A-Za-z0-9.:-]+:[0-9]+') || fail "$file is invalid. Write the ADDRESS:PORT of the PooledRemoteMachine into it"
	mkdir -p /etc/rancher/k3s/config.yaml.d
	echo "kubelet-arg+: [\"provider-id=remote-machine://$address\"]" >/etc/rancher/k3s/config.yaml.d/zz-provider-id.yaml
}

# bypass_proxy HOSTS adds exceptions to the host's own proxy, which K3s' install script copies into the service.
bypass_proxy() {
	own=${NO_PROXY:-${no_proxy:-}}
	if [ -n "${http_proxy:-}${https_proxy:-}${HTTP_PROXY:-}${HTTPS_PROXY:-}" ] && [ "$own" != '*' ]; then
		export NO_PROXY="${own:+$own,}$1" no_proxy="${no_proxy:-$own}${own:+,}$1"
	fi
}

# bootstrap COMMAND... runs the bootstrap script, which resumes an earlier attempt.
bootstrap() {
	[ -e "$state/written" ] || set_provider_id
	sync
	: >"$state/written"
	# A file that the bootstrap created needs no copy, which would keep a token after its rotation.
	for record in "$state"/files/*; do
		[ -e "$record/previous" ] || rm -f "$record/written"
	done
	if [ -e /etc/cluster-api/k3s/done ]; then
		mkdir -p "${sentinel%/*}"
		echo success >"$sentinel"
		return
	fi
	# The provider logs all output, and cannot delete a Machine while its command runs.
	cd /
	timeout 1800 "$@" </dev/null >"$state/bootstrap.log" 2>&1 9<&- &
	echo $! >"$run/pid"
	status=0
	wait $! || status=$?
	rm -f "$run/pid"
	[ $status = 0 ] || fail "the bootstrap ended with status $status. See $state/bootstrap.log on the host"
}
