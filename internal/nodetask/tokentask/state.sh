# The selector and the tasks share these paths and functions.
#
# A candidate is a set of tokens with which K3s can be started. The candidate "config" is the configuration without the override.
# Every other candidate is named by its hash, and becomes current when the selector copies it to the override.
config=/etc/rancher/k3s/config.yaml
override=$config.d/95-token.yaml
state=/etc/rancher/k3s/token-rotation
# The first line of a candidate's file is this text and the hash.
header='# Managed by capk3s. Token hash: '

# current prints the name of the current candidate.
current() {
	first_line=
	[ ! -e "$override" ] || read -r first_line <"$override" || true
	case $first_line in
	"$header"*) echo "${first_line#"$header"}" ;;
	*) echo config ;;
	esac
}

# staged prints the hashes of the staged candidates, most recent first.
staged() {
	[ -e "$state/order" ] || return 0
	while read -r name; do
		[ ! -e "$state/$name.yaml" ] || echo "$name"
	done <"$state/order"
}

# lock keeps the selector and a task from changing files at the same time.
lock() {
	exec 9<"${config%/*}"
	timeout 30 flock 9 || fail Locked "A different process has locked ${config%/*} for 30 seconds."
}
