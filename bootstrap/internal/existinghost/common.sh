# The bootstrap and the cleanup share these paths and functions. The generated lines above set $machine, $data, $bin and $endpoint.
#
# The directory $state exists while a Machine has claimed the host:
#
#   machine        the Machine that has claimed the host
#   files/N        a file that the bootstrap writes: its path, and its content before (previous) and after (written)
#   written        exists once all files are written
#   virtual-ip     exists if the endpoint is not one of the host's own addresses
#   refused        the last Machine that was refused because of this claim
#   cleanup.sh     releases the host
#   bootstrap.log  the output of the last attempt
set -eu
: "${machine:?}" "${data:?}" "${bin:?}" "${endpoint?}"
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
umask 022
state=/var/lib/cluster-api-k3s
run=/run/cluster-api-k3s
sentinel=/run/cluster-api/bootstrap-success.complete
units=/etc/systemd/system
directories="/etc/rancher/k3s /etc/rancher/node /etc/cluster-api/k3s /var/lib/rancher/k3s $data /var/lib/kubelet $units/k3s.service.d $units/k3s-agent.service.d"

# The provider logs only the standard output of a command.
exec 2>&1

fail() {
	echo "k3s-bootstrap: FAILED: $*"
	exit 1
}

# first_file PATH... prints one of the files at or below the paths, or nothing.
first_file() {
	find -H "$@" ! -type d 2>/dev/null | head -n 1
}

first_service() {
	first_file "$units"/k3s*.service /etc/init.d/k3s*
}

# first_trace prints a file of a K3s or kubelet installation, or nothing.
first_trace() {
	# shellcheck disable=SC2086 # The paths have no special characters.
	first_file "$(first_service)" $directories
}

# endpoint_addresses prints the interface and the prefix of each of the host's addresses that is the endpoint.
endpoint_addresses() {
	[ -z "$endpoint" ] || ip -o address show | awk -v address="$endpoint/" 'index($4, address) == 1 { print $2, $4 }'
}
