# Stops K3s for good on a server whose disk is kept. K3s would otherwise join etcd again at its next start, or keep accepting a
# token that the cluster has since revoked.
etcd=$TASK_DATA_DIR/server/db/etcd

# The quorum may need the member until it is removed. K3s then creates this file, and keeps running.
if [ -d "$etcd/member" ]; then
	until [ -e "$etcd/tombstone" ]; do
		sleep 1
	done
fi

systemctl disable k3s.service
flush /etc/systemd/system/multi-user.target.wants
systemctl stop --no-block k3s.service
# A graceful shutdown can wait for requests that never end. The command fails if K3s has already exited.
systemctl kill --kill-who=main -s KILL k3s.service || true
