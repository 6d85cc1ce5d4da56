# These functions check the host before anything changes. The unit's command line may contain secrets, so messages never quote it.
unit=$(input unit 'k3s(-agent)?\.service')
version=$(input version 'v[0-9][A-Za-z0-9.+-]*')
rewind=$(input rewind 'true|false')
# Without this variable, K3s would look for its data directory only in config.yaml, although the unit may set it.
export K3S_DATA_DIR="$TASK_DATA_DIR"

kubeconfig=$TASK_DATA_DIR/agent/kubelet.kubeconfig
[ "$unit" != k3s.service ] || kubeconfig=$TASK_DATA_DIR/server/cred/admin.kubeconfig

unsupported() {
	fail UnsupportedHost "$1"
}

# version_of BINARY prints the version of K3s, or nothing. K3s begins its output with the name of its file.
version_of() {
	timeout 60 "$1" --version | sed -n '1s/^.* version \(v[0-9][A-Za-z0-9.+-]*\).*/\1/p'
}

# find_binary sets $binary to the file that the unit runs, and $installed to its version.
find_binary() {
	# The checks apply to the unit files as the next boot would read them.
	systemctl daemon-reload
	[ "$(unit_property "$unit" LoadState)" = loaded ] || unsupported "The host has no $unit. In-place updates require the unit of K3s' install script."
	# Replacing a wrapper script would lose its flags and variables.
	{ runs_k3s_directly "$unit" && binary=$(readlink -f "$(unit_program "$unit")") && [ -f "$binary" ]; } ||
		unsupported "$unit does not run a k3s binary directly. Set ExecStart to the absolute path of the binary."
	installed=$(version_of "$binary")
	[ -n "$installed" ] || unsupported "$binary does not report a K3s version. Run k3s --version on the host."
	[ -e "$kubeconfig" ] || unsupported "$kubeconfig does not exist. Make sure that agentConfig.dataDir matches the host."
}

# existing_ancestor PATH prints the nearest directory above PATH that exists.
existing_ancestor() {
	set -- "${1%/*}"
	until [ -d "$1/" ]; do
		set -- "${1%/*}"
	done
	echo "${1:-/}"
}

# check_replaceable PATH fails unless a rename can replace PATH, and the result survives a reboot.
check_replaceable() {
	subject=$1
	[ -e "$subject" ] || subject=$(existing_ancestor "$1")
	mount=$(findmnt --noheadings --raw --output FSTYPE,OPTIONS,TARGET --target "$subject" | tail -n 1)
	[ -n "$mount" ] || unsupported "Cannot find the file system of $1. In-place updates require findmnt."
	type=${mount%% *} options=${mount#* }
	options=,${options%% *},
	case $options in
	*,ro,*) unsupported "$1 is on a read-only file system. Update this host by replacing its Machine." ;;
	*,upperdir=*)
		# An overlay is as persistent as its upper directory, which is not always visible.
		upper=${options#*,upperdir=}
		type=$(stat -f -c %T "${upper%%,*}" 2>/dev/null) || true
		;;
	esac
	case $type in
	tmpfs | ramfs) unsupported "$1 is on a file system that does not survive a reboot. Update this host by replacing its Machine." ;;
	esac
	[ "${mount##* }" != "$1" ] || unsupported "$1 is a mount point, so it cannot be replaced. Mount its parent directory instead."
}

# check_unchanged PATH CHECKSUM-FILE fails if the checksum exists and the file does not match it.
check_unchanged() {
	[ ! -e "$2" ] || { [ -f "$1" ] && [ "$(sha256sum <"$1")" = "$(cat "$2")  -" ]; } ||
		fail FileChanged "$1 has changed on the host since the operator read it."
}

# kibibytes PATH prints the size of a file or directory.
kibibytes() {
	du -sk "$1" | cut -f 1
}

# need PATH KIBIBYTES fails unless the file system of PATH has that much free space, in addition to the earlier needs.
needs=
need() {
	place=$(existing_ancestor "$1")
	device=$(stat -c %d "$place/")
	needs="$needs $device:$2"
	total=0
	for item in $needs; do
		[ "${item%:*}" != "$device" ] || total=$((total + ${item#*:}))
	done
	free=$(($(stat -f -c '%a * %S' "$place/") / 1024))
	[ "$free" -ge "$total" ] ||
		fail NoSpace "The file system of $place has $((free / 1024)) MiB free, but the update needs at least $((total / 1024 + 1)) MiB. Free some space."
}

# need_to_unpack BINARY accounts for the programs that K3s unpacks into its data directory, about three times the binary's size.
need_to_unpack() {
	need "$TASK_DATA_DIR/data/new" $(($(kibibytes "$1") * 4))
}

check_rewindable() {
	[ -d "$directory" ] || unsupported "The database cannot be rewound, because $directory does not exist. Turn the rewind off."
	[ ! -L "$directory" ] || unsupported "The database cannot be rewound, because $directory is a symbolic link. Turn the rewind off."
	[ ! -e "$newer" ] || fail InvalidInput "$newer already exists. Each attempt needs a new ID."
	check_replaceable "$(readlink -f "$directory")"
	# The copy of an interrupted attempt does not count as used space.
	discard_copy
	need "$directory" "$(kibibytes "$directory")"
}

check_guard() {
	unit_property "$unit" ExecStartPre | grep -Fq "$state/phase.exchanging" ||
		unsupported "$unit ignores ExecStartPre in the drop-in $guard. Rename any drop-in that resets ExecStartPre so that it sorts earlier."
}

