package taskhost

import (
	"os"
	"os/exec"

	"github.com/stretchr/testify/require"
)

const (
	// KubeVIP is the path of kube-vip's static Pod.
	KubeVIP = DataDir + "/agent/pod-manifests/kube-vip.yaml"

	// KubeVIPPod is an excerpt of its manifest.
	KubeVIPPod = "name: kube-vip\nenv:\n- {name: address, value: \"192.0.2.10\"}\n- {name: bgp_routerid, value: 192.0.2.11}\n"

	// EtcdConfig is the file that K3s writes when it starts etcd.
	EtcdConfig = DataDir + "/server/db/etcd/config"

	// NodeIPFile is the drop-in with the address of a server with kube-vip.
	NodeIPFile = Config + ".d/zz-node-ip.yaml"

	// OwnNodeIP is its setting after [Host.HoldVirtualIP].
	OwnNodeIP = `node-ip: "192.0.2.11"`
)

// HoldVirtualIP turns the host into an etcd member with kube-vip and without node-ip. A stand-in for ip lists the virtual IP first.
func (h *Host) HoldVirtualIP() {
	h.t.Helper()
	h.Write(KubeVIP, KubeVIPPod)
	h.Write(EtcdConfig, "listen-peer-urls: https://127.0.0.1:2380,https://192.0.2.11:2380\n")
	h.Write("/test/bin/ip", "#!/bin/sh\nprintf '2: eth0 inet %s scope global eth0\\n' 192.0.2.10/32 192.0.2.11/24\n")
	require.NoError(h.t, os.Chmod(h.Path("/test/bin/ip"), 0o755))
	busybox, err := exec.LookPath("busybox")
	require.NoError(h.t, err)
	h.Remove("/test/bin/awk")
	require.NoError(h.t, os.Symlink(busybox, h.Path("/test/bin/awk")))
}
