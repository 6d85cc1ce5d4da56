package bootdata

import (
	_ "embed"
	"net"
	"net/netip"
	"strings"
)

//go:embed join.sh
var joinScript string

// joinFiles returns a script that makes a new server join through an existing server's IP address if the control plane endpoint
// is unreachable. The endpoint has no backends, for example, while all existing control plane Machines are being deleted. The
// script writes the address to a K3s drop-in file, which is removed once K3s is running.
func (m Machine) joinFiles() []File {
	if m.Role != JoiningServer || m.Config.HasDatastore() || len(m.Peers) == 0 {
		return nil
	}
	urls := make([]string, len(m.Peers))
	for i, peer := range m.Peers {
		urls[i] = quoted(m.peerURL(peer))
	}
	return []File{SecretFile(Dir+"/join.sh", []byte(strings.Replace(joinScript, "PEERS", strings.Join(urls, " "), 1)))}
}

// peerURL returns the K3s supervisor URL of another server. It assumes that all servers listen on the same port. A load balancer
// in front of the servers would make the same assumption.
func (m Machine) peerURL(peer netip.Addr) string {
	return "https://" + net.JoinHostPort(peer.String(), m.Config.Effective("https-listen-port"))
}
