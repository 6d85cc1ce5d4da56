package bootdata

import "path"

// These units end K3s on a server that was removed from etcd. Their names must not begin with "k3s", because K3s' uninstall script
// would take them for a second installation.
const (
	removalWatch       = "capk3s-removed.path"
	removalWatchPath   = "/etc/systemd/system/" + removalWatch
	removalServicePath = "/etc/systemd/system/capk3s-removed.service"
)

// tombstone returns the file that K3s creates when its etcd member has been removed.
func (m Machine) tombstone() string { return path.Join(m.Config.DataDir(), "server/db/etcd/tombstone") }

// removalFiles returns systemd units that kill K3s as soon as its etcd member has been removed.
//
// K3s would keep its connections open without responding. Clients would then wait until the host is deleted, which never happens if
// Cluster API runs in this cluster and is one of them. It gets SIGKILL, because a graceful shutdown can wait for those requests. Only the main
// process is killed, because K3s' uninstall script finds the containers through the other processes.
func (m Machine) removalFiles() []File {
	if !m.hasEtcd() {
		return nil
	}
	return []File{
		{Path: removalWatchPath, Content: []byte("[Unit]\nPartOf=k3s.service\n[Path]\nPathChanged=" + m.tombstone() + "\n")},
		{Path: removalServicePath, Content: []byte("[Service]\nExecStart=/bin/systemctl kill --kill-who=main -s KILL k3s\n")},
	}
}

// hasEtcd reports whether the machine runs a member of the embedded etcd.
func (m Machine) hasEtcd() bool { return m.Role != Worker && !m.Config.HasDatastore() }
