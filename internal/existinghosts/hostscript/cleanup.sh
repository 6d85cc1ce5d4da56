# Removes K3s and the files of the bootstrap: cleanup.sh [--force]
# The claim is released last, so the host is refused until a cleanup has succeeded.
[ ! -e "$state/refused" ] || [ "${1:-}" = --force ] ||
	fail "nothing was removed, because the host has the data of Machine $machine, and was also given to Machine $(cat "$state/refused")." \
		"To delete that data, run: sh $state/cleanup.sh --force"
# k0smotron does not say for which Machine it runs this script.
[ ! -e "$state/owner" ] || [ "${1:-}" = --force ] ||
	fail "nothing was removed, because the host has the data of KThreesSSHMachine $(cat "$state/owner"). To delete that data, run: sh $state/cleanup.sh --force"

# A lost connection must not interrupt the cleanup.
trap '' HUP
(umask 077 && mkdir -p "$run")
exec 9<"$run"
until flock -n 9; do
	has_claim || exit 0
	[ ! -e "$run/pid" ] || kill "$(cat "$run/pid")" || true
	sleep 1
done
# A different cleanup may have finished meanwhile, and a new Machine may have claimed the host.
has_claim || exit 0

release() {
	sync
	rm "$state/machine"
	sync
	rm -rf "$state"
}

if [ -e "$state/settings" ]; then
	# shellcheck source=/dev/null
	. "$state/settings"
	list_directories
elif [ -e "$state/owner" ]; then
	# The bootstrap has written nothing, so any files of K3s belong to someone else.
	release
	exit
fi

keeps_all_volumes() {
	[ "$(volume_record claim)" = "$machine" ]
}
! keeps_all_volumes || require_volume_disks "nothing was removed"

# The scripts of K3s erase the directory, the network and the firewall rules of any kubelet, so they cannot run beside a different one.
sign=$(different_kubernetes)
[ -z "$sign" ] || fail "nothing was removed, because the host has a different Kubernetes ($sign). If you need it, remove the host from its pool," \
	"delete the files of K3s by hand, and delete $state. Otherwise uninstall it"

# Up to v0.8.0, this unit had a name that makes the uninstall script keep K3s.
if [ -e "$units/k3s-agent-unlock.service" ]; then
	systemctl stop k3s-agent-unlock.service || true
	rm "$units/k3s-agent-unlock.service"
fi

# With OpenRC, the bootstrap of a worker with its own token creates this service.
if [ -e /etc/init.d/capk3s-unlock ]; then
	rc-service capk3s-unlock stop || true
	rc-update del capk3s-unlock default || true
	rm /etc/init.d/capk3s-unlock
fi >/dev/null 2>&1 9<&-

# The uninstall script removes the service first, and then the configuration. A service without the Machine's drop-in file is therefore
# a later installation.
drop_in=
if [ -e "$state/owner" ]; then
	drop_in=/etc/rancher/k3s/config.yaml.d/zz-host.yaml
elif grep -qs /zz-machine.yaml "$state"/files/*/path; then
	drop_in=/etc/rancher/k3s/config.yaml.d/zz-machine.yaml
fi
[ -z "$drop_in" ] || [ -e "$drop_in" ] || [ -z "$(first_service)" ] ||
	fail "nothing was removed, because the host has a K3s without the Machine's file $drop_in. If you need that K3s, remove the host" \
		"from its pool, and delete $state. Otherwise run its uninstall script"

# A node task could start K3s again.
if [ -e "$units/capk3s-task.service" ]; then
	systemctl disable --quiet --now capk3s-task.service
	rm "$units/capk3s-task.service"
fi
remove_task_files

# The scripts of K3s delete these directories too, and descend into any mount below them.
cleaned="$directories $shared_directories"

# machine_mounts prints the mounts to detach: all but the host's own, which predate the claim or are in /etc/fstab.
machine_mounts() {
	mounts_below "$cleaned" | while read -r point; do
		! is_kept_volumes "$(unescape "$point")" || continue
		case $point in
		# The killall script unmounts or deletes these, so they cannot stay.
		/run/* | /var/lib/cni/* | /var/lib/kubelet/pods* | /var/lib/kubelet/plugins*) ;;
		*) ! { cat "$state/mounts" || true; awk '$1 !~ /^#/ { print $2 }' /etc/fstab; } 2>/dev/null | grep -qxF "$point" || continue ;;
		esac
		printf '%s\n' "$point"
	done
}

# A lazy unmount also succeeds while a process has a file open.
detach_mounts() {
	machine_mounts | while read -r point; do
		umount -l "$(unescape "$point")" 2>/dev/null || true
	done
}

require_detached() {
	# One mount can hide a different one from the first pass.
	detach_mounts
	detach_mounts
	remaining=$(machine_mounts | sed -n 1p)
	[ -z "$remaining" ] || fail "K3s was not uninstalled, because $remaining could not be unmounted. Unmount it, and run: sh $state/cleanup.sh --force"
}

# hide_mounts SCRIPT MOUNT-POINT... runs shell commands in a mount namespace in which the mounts look empty.
hide_mounts() {
	if [ $# = 1 ]; then
		sh -c "$1"
	else
		# shellcheck disable=SC2016 # The inner shell expands the variables.
		unshare -m sh -c 'for point; do [ ! -d "$point" ] || mount -t tmpfs tmpfs "$point" || exit; done; sh -c "$0"' "$@"
	fi
}

# The uninstall script deletes a directory that is a symbolic link. The next Machine would then use the root disk.
restore_links() {
	{ cat "$state/links" && volume_record links; } | while read -r link target; do
		mkdir -p "$target" "${link%/*}/"
		[ -e "$link" ] || ln -s "$target" "$link"
	done
}

touch "$state/links"
for directory in $cleaned; do
	[ ! -L "$directory" ] || [ ! -d "$directory" ] || add_durably links "$directory $(readlink -f "$directory")" "$state"
done
restore_links

# A claim from before v0.9.0 has no list.
[ -e "$state/existing" ] || write_durably existing "$(shared_files ! -newer "$state/machine")"
save_existing_files

# A K3s that restores a snapshot would keep its ports, and write into the next data directory.
kill_restore >/dev/null 2>&1 9<&-

# The kubelet would mount the volumes again.
for service in k3s k3s-agent; do
	systemctl stop $service || rc-service $service stop || true
done >"$state/uninstall.log" 2>&1 9<&-
# From now on, the time of that log distinguishes the files of this kubelet from those of a later one.
touch "$state/uninstall.log"
sync
remove_docker_containers >>"$state/uninstall.log" 2>&1 9<&-
# This may need the iptables of K3s.
vxlan_filter disable >>"$state/uninstall.log" 2>&1 || fail "the filter for VXLAN was not removed. See $state/uninstall.log, and run: sh $state/cleanup.sh --force"
for name in k3s-killall.sh k3s-uninstall.sh k3s-agent-uninstall.sh; do
	require_detached
	# K3s' scripts can cut a host off its network while these exist. The CNI's Pod may create them again until it is killed.
	remove_cni >>"$state/uninstall.log" 2>&1 9<&-
	for script in "$bin/$name" "/opt/bin/$name"; do
		# The scripts ignore most errors, so their status means nothing.
		# shellcheck disable=SC2016 # The inner shell expands the variable.
		[ ! -e "$script" ] || (export script K3S_DATA_DIR="$data" && with_mounts "$cleaned" hide_mounts 'sh "$script"') >>"$state/uninstall.log" 2>&1 9<&- || true
		restore_links
	done
done
remove_unfinished_installation
[ -z "$(first_service)" ] || fail "K3s was not uninstalled: $(first_service) still exists. Stop and remove that service, and run: sh $state/cleanup.sh --force"

# The uninstall script has killed kube-vip.
release_virtual_ip

# A file that existed before is restored, unless it was edited after the bootstrap.
for record in $(find "$state/files" -mindepth 1 -maxdepth 1 | sort -r); do
	[ -s "$record/path" ] || continue
	path=$(cat "$record/path")
	if [ ! -e "$record/previous" ]; then
		rm -f "$path"
	elif [ ! -e "$path" ]; then
		continue
	elif [ ! -e "$record/written" ] || cmp -s "$record/written" "$path" || has_lost_write "$path" "$record"; then
		cp -p "$record/previous" "$path"
	fi
done

# No Pod is running any more, so the volumes are final.
if keeps_all_volumes; then
	write_durably list "$(present_volumes)" "$volumes"
else
	erasable_volumes | while IFS= read -r volume; do
		grep -qxF "$volume" "$volumes/list" || rm -rf "$volume" || fail "the volume $volume could not be erased. Delete it"
	done
fi
[ ! -e "$volumes" ] || [ -n "$(kept_volumes)$(away_volume_disk)" ] || forget_volumes

# A directory that is a mount point or a link is emptied, and stays.
with_mounts "$cleaned" hide_mounts "find -H $cleaned -xdev -mindepth 1 ! -type d -exec rm -f {} +
find -H $cleaned -xdev -mindepth 1 -depth -type d -exec rmdir {} +; rmdir $cleaned" 2>/dev/null || true
restore_links
restore_existing_files
remove_pod_logs
[ -z "$(first_trace)" ] || fail "the file $(first_trace) is on a mounted volume, or could not be removed. Remove it, and run: sh $state/cleanup.sh --force"
rm -f "$sentinel" /run/k3s-restore.log
release
