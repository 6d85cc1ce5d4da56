package bootdata

import (
	_ "embed"

	"github.com/capk3s/capk3s/internal/nodetask/k3sunit"
)

const (
	// etcdOnlyPath is outside [Dir], because the kubelet and the controllers can exit after the bootstrap has ended.
	etcdOnlyPath = "/etc/systemd/system/k3s.service.d/etcd-only.sh"

	// etcdOnlyDropInPath sorts after the operator's other drop-ins, whose commands must precede every start of K3s.
	etcdOnlyDropInPath = "/etc/systemd/system/k3s.service.d/99-etcd-only.conf"
)

//go:embed etcd_only.sh
var etcdOnlySource string

var etcdOnlyScript = compact([]byte(k3sunit.Functions + etcdOnlySource))

// etcdOnlyFiles returns the script and the systemd drop-in that keep a joining server's etcd member running if K3s keeps exiting.
//
// K3s joins etcd before it starts the components that reject a bad setting. The only other server would then have no quorum, and
// could not remove the member. A trial start before the join cannot replace this: it would have to run the kubelet, and so kube-vip.
func (m Machine) etcdOnlyFiles() []File {
	if m.Role != JoiningServer || !m.hasEtcd() {
		return nil
	}
	// The script deletes itself once K3s has worked.
	run := "test ! -e " + etcdOnlyPath + " || exec sh " + etcdOnlyPath + " " + m.Config.DataDir()
	return []File{
		{Path: etcdOnlyDropInPath, Content: []byte("[Service]\nExecStartPre=/bin/sh -c '" + run + "'\n")},
		{Path: etcdOnlyPath, Content: etcdOnlyScript},
	}
}
