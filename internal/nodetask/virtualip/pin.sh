# pin_node_ip DATA-DIR writes $node_ip_file for the next start of K3s, if the server needs it. It always succeeds, because the restart
# that follows may be more urgent.
pin_node_ip() {
	node_ip=$(node_ip_settings "$1")
	[ -z "$node_ip" ] || (make_directory "${node_ip_file%/*}" && write "$node_ip_file" "$node_ip") 3>&2 || true
}
