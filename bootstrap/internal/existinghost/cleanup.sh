# Removes K3s and the files of the bootstrap: cleanup.sh [--force]
# The claim is released last, so the host is refused until a cleanup has succeeded.
[ ! -e "$state/refused" ] || [ "${1:-}" = --force ] ||
	fail "nothing was removed, because the host has the data of Machine $machine, and was also given to Machine $(cat "$state/refused")." \
		"To delete that data, run: sh $state/cleanup.sh --force"

# A lost connection must not interrupt the cleanup.
trap '' HUP
(umask 077 && mkdir -p "$run")
exec 9<"$run"
flock -n 9 || [ ! -e "$run/pid" ] || kill "$(cat "$run/pid")" || true
flock 9
# A different cleanup may have finished meanwhile, and a new Machine may have claimed the host.
[ "$(cat "$state/machine" 2>/dev/null)" = "$machine" ] || exit 0

# A node task could start K3s again.
if [ -e "$units/capk3s-task.service" ]; then
	systemctl disable --quiet --now capk3s-task.service
	rm "$units/capk3s-task.service"
fi

# The uninstall script removes a symbolic link, but not the data behind it.
directories="$directories $(readlink -f "$data" | grep -Ex '(/[A-Za-z0-9_.-]+)+' || true)"
for script in "$bin/k3s-uninstall.sh" "$bin/k3s-agent-uninstall.sh" /opt/bin/k3s-uninstall.sh /opt/bin/k3s-agent-uninstall.sh; do
	# The script ignores most errors, so its status means nothing.
	[ ! -e "$script" ] || K3S_DATA_DIR=$data sh "$script" >"$state/uninstall.log" 2>&1 9<&- || true
done
[ -z "$(first_service)" ] || fail "K3s was not uninstalled: $(first_service) still exists. Stop and remove that service, and run: sh $state/cleanup.sh --force"

# The uninstall script kills kube-vip, which then cannot release its address.
if [ -e "$state/virtual-ip" ]; then
	endpoint_addresses | while read -r interface prefix; do
		ip address del "$prefix" dev "$interface"
	done
fi

# A file that existed before is restored, unless it was edited after the bootstrap.
for record in $(find "$state/files" -mindepth 1 -maxdepth 1 | sort -r); do
	[ -s "$record/path" ] || continue
	path=$(cat "$record/path")
	if [ ! -e "$record/previous" ]; then
		rm -f "$path"
	elif { [ ! -e "$record/written" ] && [ -e "$path" ]; } || cmp -s "$record/written" "$path"; then
		cp -p "$record/previous" "$path"
	fi
done

# A directory may be a mount point, which stays. A volume that is still mounted below it keeps its files, and fails the cleanup.
for directory in $directories /var/log/pods /var/log/containers /run/containerd/runc/k8s.io; do
	find -H "$directory" -xdev -mindepth 1 -delete 2>/dev/null || true
	rmdir "$directory" 2>/dev/null || true
done
[ -z "$(first_trace)" ] || fail "the file $(first_trace) could not be removed. Remove it, and run: sh $state/cleanup.sh --force"
rm -f "$sentinel"
sync
rm -rf "$state"
