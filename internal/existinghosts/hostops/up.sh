# The operations of "up" and "down" that the provider does not have share these functions. An operation has failed unless "done" is reported.
#
# The directory $own is not cleaned with a Machine:
#
#   images/TAG.tar.gz   the providers' image from "make up"
#   import.sh           links the images into K3s' data directory; each bootstrap runs it
#   snapshot-SUM        during a recovery: the snapshot from the user's computer
#   previous, attempts  during a recovery: see previous.sh
#   cluster, keys       see membership.sh
#   given-up            the claim of a previous server that a recovery of v0.10.0 has left to the provider to erase
#   copy-NUMBER         a link to a snapshot, while the user's computer downloads it
trap 'exit 0' EXIT

# read_settings replaces the defaults of $data, $bin and $endpoint with the values of the host's bootstrap.
read_settings() {
	# shellcheck source=/dev/null
	[ ! -e "$state/settings" ] || . "$state/settings"
	PATH=$bin:$PATH:/opt/bin
}

# server_kubectl ARGUMENT... runs kubectl against the server's own API. Its cache is disabled, because no cleanup would remove it from root's home.
server_kubectl() {
	NO_PROXY='*' timeout 20 k3s kubectl --kubeconfig "$data/server/cred/admin.kubeconfig" --cache-dir=/dev/null --request-timeout=10s "$@" 2>/dev/null
}

# token_hash prints the label that K3s gives the snapshots of this server.
token_hash() {
	sed 's/^K10[0-9a-f]*::[^:]*://' "$data/server/token" | tr -d '\n' | sha256sum | cut -c 1-12
}

# each_service SYSTEMD-FUNCTION OPENRC-FUNCTION accepts a service that a running cleanup removes meanwhile.
each_service() {
	for service in k3s k3s-agent; do
		unit=/etc/systemd/system/$service.service script=/etc/init.d/$service
		[ ! -e "$unit" ] || "$1" || [ ! -e "$unit" ]
		[ ! -e "$script" ] || "$2" || [ ! -e "$script" ]
	done
}
