package bootdata

import (
	_ "embed"
	"net"
	"net/netip"
	"strings"
)

//go:embed join.sh
var joinScript string

// joinFiles returns a script that lets a server join through its peers if the endpoint fails. A load balancer has no backend while
// all server Machines are being deleted. The script writes a drop-in file, which is removed once K3s is up.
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

// peerURL returns the supervisor URL of a peer. Like a load balancer, it assumes that all servers listen on the same port.
func (m Machine) peerURL(peer netip.Addr) string {
	return "https://" + net.JoinHostPort(peer.String(), m.Config.Effective("https-listen-port"))
}
