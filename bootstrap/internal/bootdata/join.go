package bootdata

import (
	_ "embed"
	"net"
	"net/netip"
	"path"
	"slices"
	"strings"
)

//go:embed join.sh
var joinScript string

// trustFiles returns the server CA's bundle for a server that joins through the endpoint. K3s then trusts only this file. Without it, K3s
// downloads the bundle, and many releases accept one to which an intercepting host has added its own CA.
//
// The bundle may be older or newer than the servers' during a CA rotation. Both have the same root, and K3s replaces the file when
// it has joined. A server with an external datastore sends its token to no server.
func (m Machine) trustFiles() []File {
	at := path.Join(m.Config.DataDir(), "server/tls/server-ca.crt")
	supplied := slices.ContainsFunc(m.Files, func(file File) bool { return path.Clean(file.Path) == at })
	if m.Role != JoiningServer || m.Config.HasDatastore() || len(m.ServerCA) == 0 || supplied {
		return nil
	}
	return []File{{Path: at, Content: m.ServerCA}}
}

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
