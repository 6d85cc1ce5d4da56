# Marks the bootstrap as started for Cluster API's Docker provider, and then runs it: docker.sh COMMAND...
# After a move or a restore of the management cluster, the provider bootstraps a machine again unless it finds the marker file.
# The provider creates that file itself only for kubeadm.
set -e
mark='mkdir -p /run/cluster-api && echo started >/run/cluster-api/capd.bootstrap.started'
sh -c "$mark"
# A restart of the container empties /run. A container from an image of this one has a different host name, and needs its bootstrap.
printf '%s\n' '[Unit]' "ConditionHost=$(uname -n)" '[Service]' Type=oneshot "ExecStart=/bin/sh -c '$mark'" \
	'[Install]' WantedBy=multi-user.target >/etc/systemd/system/k3s-bootstrap-started.service
systemctl enable --quiet k3s-bootstrap-started.service
exec "$@"
