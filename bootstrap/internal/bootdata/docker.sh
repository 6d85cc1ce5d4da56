# Runs the bootstrap for Cluster API's Docker provider: docker.sh sh SCRIPT ROLE VERSION DATA_DIR
#
# After a move or a restore of the management cluster, the provider bootstraps a machine again unless it finds the marker file.
# The provider creates that file itself only for kubeadm.
set -e
mark='mkdir -p /run/cluster-api && echo started >/run/cluster-api/capd.bootstrap.started'
sh -c "$mark"
# A restart of the container empties /run. A container from an image of this one has a different host name, and needs its bootstrap.
printf '%s\n' '[Unit]' "ConditionHost=$(uname -n)" '[Service]' Type=oneshot "ExecStart=/bin/sh -c '$mark'" \
	'[Install]' WantedBy=multi-user.target >/etc/systemd/system/k3s-bootstrap-started.service
systemctl enable --quiet k3s-bootstrap-started.service
"$@"

# The provider sets the Node's provider ID when this script ends. If the Node is still missing, it retries after a back-off that grew
# during the bootstrap, and can reach 16 minutes. K3s is up before its kubelet has registered, so wait for the Node.
kubeconfig=$5/agent/kubelet.kubeconfig
[ -e "$kubeconfig" ] || exit 0
# shellcheck source=/dev/null # The file exists only on the machine.
[ ! -e "${0%/*}/environment" ] || . "${0%/*}/environment"
PATH=${INSTALL_K3S_BIN_DIR:+$INSTALL_K3S_BIN_DIR:}$PATH:/usr/local/bin:/opt/bin
for _ in $(seq 30); do
	! k3s kubectl --kubeconfig "$kubeconfig" --request-timeout=2s get --raw "/api/v1/nodes/$(uname -n)" >/dev/null 2>&1 || break
	sleep 1
done
