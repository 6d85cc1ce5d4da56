# The bootstrap and the cleanup share these paths and functions. The generated lines above set $machine, $data, $bin and $endpoint.
#
# The directory $state exists while a Machine has claimed the host:
#
#   machine        the Machine that has claimed the host
#   owner          for a KThreesSSHMachine, whose claim is its provider ID: its name
#   addresses      for a KThreesSSHMachine: the host's addresses before the claim
#   settings       for a KThreesSSHMachine: $data, $bin and $endpoint, once the bootstrap has begun
#   files/N        a file that the bootstrap writes: its path and, if it existed, its content before (previous) and after (written)
#   written        exists once all files are written
#   mounts         the mounts that the host had before the claim
#   existing       the files that the host had before the claim, in the places that it shares with K3s
#   saved          during the cleanup: copies of those files
#   unfit          why the checks before the installation failed
#   links          the cleaned directories that are symbolic links, and their targets
#   virtual-ip     exists if the endpoint is not one of the host's own addresses
#   refused        the last Machine that was refused because of this claim
#   adopted        exists if a recovery has claimed the data of a reinstalled system
#   stopped        the recovery that has stopped K3s
#   stopped-task   exists while an enabled node task is disabled with K3s
#   cleanup.sh     releases the host
#   bootstrap.log  the output of the last attempt
set -eu
machine=${machine:?} data=${data:?} bin=${bin:?} endpoint=${endpoint?}
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
umask 022
state=/var/lib/cluster-api-k3s
run=/run/cluster-api-k3s
sentinel=/run/cluster-api/bootstrap-success.complete
units=/etc/systemd/system

# This directory belongs to "clusterctl k3s up". During a recovery, it has the previous server, and the claims of the servers that were
# to replace it. $vxlan exists if the host must admit VXLAN only from the cluster's hosts.
own=/var/lib/cluster-api-k3s-up
previous=$own/previous
attempts=$own/attempts
vxlan=$own/vxlan

# This directory exists while the host keeps local volumes for a cluster, whose restore has given the host a new claim or none. Each file
# has one value in a line:
#
#   cluster   the cluster, as NAMESPACE/NAME; the other files count only while this one exists
#   claim     the claim whose cleanup keeps all volumes; any other cleanup keeps only those of the list
#   list      the directories of the kept volumes, as their PersistentVolumes name them
#   earlier   the list from before that claim, for a canceled recovery
#   storage   the directories that contain volumes
#   erasable  those of them that the cleanup would empty
#   hidden    the places that the cleanup must skip for them, escaped as in /etc/fstab
#   links     those of them that are symbolic links, and their targets
#   disks     their mount points, escaped
#   static    further directories in the data directory, each of which counts as one volume
volumes=/var/lib/cluster-api-k3s-volumes

list_directories() {
	directories="/etc/rancher/k3s /etc/rancher/node /etc/cluster-api/k3s /var/lib/rancher/k3s $data /var/lib/kubelet $units/k3s.service.d $units/k3s-agent.service.d"
}
list_directories

# The host's own programs may have files in these places too. K3s' scripts erase the first two groups, and the kubelet writes to the third.
shared_directories="/run/containerd/runc/k8s.io /run/k3s /run/flannel /var/lib/cni"
shared_programs="k3s kubectl crictl ctr"
log_directories="/var/log/pods /var/log/containers"

# shared_files TEST... prints the files, links and Pod directories in those places that pass the tests of find.
shared_files() {
	for directory in $shared_directories; do
		find -H "$directory" -xdev \( -type f -o -type l \) "$@" -print || true
	done
	for name in $shared_programs; do
		find "$bin/$name" "/opt/bin/$name" -maxdepth 0 "$@" -print || true
	done
	# shellcheck disable=SC2086 # The variable is a list.
	find -H $log_directories -mindepth 1 -maxdepth 1 "$@" -print || true
} 2>/dev/null

# The providers read only the standard output of a command.
exec 2>&1

fail() {
	echo "k3s-bootstrap: FAILED: $*"
	exit 1
}

# has_claim [CLAIM] reports whether the host has a claim, by default that of $machine. An empty CLAIM matches a host without one.
has_claim() {
	[ "$(cat "$state/machine" 2>/dev/null)" = "${1-$machine}" ]
}

# begin_claim CLEANUP-SCRIPT [NAMESPACE/CLUSTER] prepares the state of a new claim.
begin_claim() {
	require_volume_disks "the host is refused"
	[ -z "$(kept_volumes)" ] || [ "$(volume_record cluster)" = "${2:-}" ] ||
		fail "the host is refused, because it keeps local volumes for cluster $(volume_record cluster), such as $(kept_volumes | sed -n 1p)." \
			"Use the host for that cluster, or delete the directories that $volumes/list names"
	rm -rf "$state" "$sentinel"
	mkdir -m 700 "$state" "$state/files"
	printf %s "$1" | base64 -d >"$state/cleanup.sh"
	awk '{ print $2 }' /proc/self/mounts >"$state/mounts"
	list_existing
}

list_existing() {
	shared_files -name '*' >"$state/existing"
}

commit_claim() {
	write_durably machine "$machine"
}

# write_durably NAME TEXT [DIRECTORY] creates a file, by default of the state. After a power failure, it exists only if all earlier
# writes do.
write_durably() {
	printf '%s\n' "$2" >"${3:-$state}/$1.new"
	sync
	mv "${3:-$state}/$1.new" "${3:-$state}/$1"
	sync
}

# add_durably NAME LINE DIRECTORY adds a line to a file, unless it is there. After a power failure, an appended line can consist of zeros.
add_durably() {
	grep -qsxF "$2" "$3/$1" || write_durably "$1" "$(cat "$3/$1" 2>/dev/null || true; printf '%s\n' "$2")" "$3"
}

# has_lost_write PATH RECORD reports whether a file is empty, or has only its previous content and zeros, as a power failure can leave it.
has_lost_write() {
	[ ! -s "$1" ] || [ "$(tr -d '\000' <"$1" | cksum)" = "$({ [ ! -e "$2/previous" ] || tr -d '\000' <"$2/previous"; } | cksum)" ]
}

# first_file PATH... prints one of the files at or below the paths, or nothing.
first_file() {
	find -H "$@" ! -type d 2>/dev/null | head -n 1
}

first_service() {
	first_file "$units"/k3s*.service /etc/init.d/k3s*
}

# mounts_below DIRECTORIES prints the mount points below a list of directories, children first. It omits those directories themselves.
# The paths are escaped as in /etc/fstab.
mounts_below() {
	for directory in $1; do
		readlink -f "$directory" || echo "$directory"
	done | sed 's/\\/\\134/g; s/ /\\040/g' | awk '
		NR == FNR { roots[$0]; next }
		!($2 in roots) { for (root in roots) if (index($2, root "/") == 1) { print $2; next } }
	' - /proc/self/mounts | LC_ALL=C sort -r
}

escape() {
	printf '%s\n' "$1" | sed 's/\\/\\134/g; s/ /\\040/g'
}

unescape() {
	printf %b "$(printf %s "$1" | sed 's/\\/\\0/g')"
}

# with_mounts DIRECTORIES COMMAND... runs a command, and appends the mount points below the directories to its arguments. The data of
# a previous server and kept volumes count as mounted, so that no cleanup erases them.
with_mounts() {
	escaped=$(cat "$previous/kept" 2>/dev/null || true; volume_record hidden; mounts_below "$1")
	shift
	set -f
	for point in $escaped; do
		set -- "$@" "$(unescape "$point")"
	done
	set +f
	"$@"
}

# volume_record NAME prints a file of $volumes, without empty lines. It prints nothing unless the host keeps volumes.
volume_record() {
	[ ! -e "$volumes/cluster" ] || [ ! -e "$volumes/$1" ] || sed '/^$/d' "$volumes/$1"
}

# kept_volumes prints the directories of the list that exist.
kept_volumes() {
	volume_record list | while IFS= read -r volume; do
		[ ! -d "$volume" ] || printf '%s\n' "$volume"
	done
}

# is_kept_volumes PATH reports whether a path must stay in place because of kept volumes: it is their storage directory, or is above or
# below it. The directories that lead to PATH must not be symbolic links.
is_kept_volumes() {
	volume_record hidden | candidate=$(escape "$1")/ awk '
		index($0 "/", ENVIRON["candidate"]) == 1 || index(ENVIRON["candidate"], $0 "/") == 1 { found = 1 }
		END { exit !found }'
}

# mount_points prints the escaped mount points. It omits an automount whose disk is not mounted.
mount_points() {
	awk '$3 != "autofs" { print $2 }' /proc/self/mounts
}

# away_volume_disk prints the mount point of a disk with kept volumes that is not mounted, or nothing.
away_volume_disk() {
	volume_record disks | while read -r disk; do
		# This triggers an automount.
		[ -d "$(unescape "$disk")/." ] || true
		mount_points | grep -qxF "$disk" || printf '%s\n' "$disk"
	done | sed -n 1p
}

# require_volume_disks CONSEQUENCE
require_volume_disks() {
	[ -z "$(away_volume_disk)" ] || fail "$1, because the disk at $(away_volume_disk) has local volumes of cluster $(volume_record cluster)," \
		"and is not mounted. Mount it. If it is lost, delete $volumes"
}

# present_volumes prints the directories of all volumes. A directory that the cleanup does not empty may have other files too.
present_volumes() {
	volume_record static
	volume_record storage | while IFS= read -r storage; do
		prefix=pvc-
		! volume_record erasable | grep -qxF "$storage" || prefix=
		for volume in "$storage/$prefix"*; do
			[ ! -d "$volume" ] || [ "${volume##*/}" = lost+found ] || printf '%s\n' "$volume"
		done
	done
}

# erasable_volumes prints the directories of the volumes that a cleanup would erase if none were kept.
erasable_volumes() {
	volume_record static | while IFS= read -r volume; do
		[ ! -d "$volume" ] || [ -n "$(mounts_below "$volume")" ] || printf '%s\n' "$volume"
	done
	volume_record erasable | while IFS= read -r storage; do
		for volume in "$storage"/*; do
			# A name with a newline would be read as two paths.
			case $volume in *[[:cntrl:]]* | */lost+found) continue ;; esac
			[ -d "$volume" ] || continue
			mount_points | sed 's|$|/|' | grep -qF "$(escape "$(readlink -f "$volume")")/" || printf '%s\n' "$volume"
		done
	done
}

# forget_volumes ends the protection of the kept volumes, and deletes none of them.
forget_volumes() {
	rm -f "$volumes/cluster"
	sync
	rm -rf "$volumes"
}

# files_outside MOUNT-POINT... prints a file of each directory of K3s, and skips the mounts.
files_outside() {
	for point; do
		shift
		set -- "$@" -path "$point" -prune -o
	done
	for directory in $directories; do
		find "$(readlink -f "$directory")" "$@" ! -type d -print 2>/dev/null | head -n 1
	done
}

# first_trace prints a file of a K3s or kubelet installation, or nothing. A mount may have any files but the state of K3s.
first_trace() {
	{
		first_file "$(first_service)" "$data/server/db/etcd" "$data/server/db/state.db" "$data/server/token" "$data/server/tls" "$data/agent/client-kubelet.key"
		with_mounts "$directories" files_outside
	} | sed -n 1p
}

# endpoint_addresses prints the interface and the prefix of each of the host's addresses that is the endpoint.
endpoint_addresses() {
	[ -z "$endpoint" ] || ip -o address show | awk -v address="$endpoint/" 'index($4, address) == 1 { print $2, $4 }'
}

# release_virtual_ip deletes the endpoint's address, which a killed kube-vip cannot release.
release_virtual_ip() {
	[ -e "$state/virtual-ip" ] || return 0
	endpoint_addresses | while read -r interface prefix; do
		ip address del "$prefix" dev "$interface"
	done
}

# vxlan_filter enable|update|disable does nothing unless "up" has given the host that filter.
vxlan_filter() {
	[ ! -e "$vxlan/filter.sh" ] || sh "$vxlan/filter.sh" "$1" 9<&-
}

# kill_restore kills a K3s that is restoring a snapshot. Stopping the service would end only the script that has started it.
kill_restore() {
	[ ! -e /etc/cluster-api/k3s/restore.sh ] || [ -e "$data/restored" ] || systemctl kill --signal=KILL k3s || true
}
