package k3scases

import (
	"testing"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// Endpoints runs all cases against a server that is starting. They do not change the server.
func Endpoints(t *testing.T, s *Server) {
	basis.Run(t, "start", basis.Observed(basis.SuiteRun, "the supervisor, etcd, kube-apiserver and K3s become ready in this order"),
		func(t *testing.T) { startSequence(t, s.applies(t)) })
	s.WaitUp(t)

	basis.Run(t, "codes", basis.Observed(basis.SuiteRun, "each path admits one role; others get 403, a wrong password 401"),
		func(t *testing.T) { endpointCodes(t, s.applies(t)) })
	basis.Run(t, "certificates", basis.Observed(basis.SuiteRun, "the organization of a client certificate is its role"),
		func(t *testing.T) { certificateRoles(t, s.applies(t)) })
	basis.Run(t, "bodies", basis.Observed(basis.SuiteRun, "supervisor errors are Status objects without apiVersion; /db/info lists the members"),
		func(t *testing.T) { endpointBodies(t, s.applies(t)) })
	basis.Run(t, "loopback", basis.Observed(basis.SuiteRun, "only /db/info is open to 127.0.0.1, even with a wrong password"),
		func(t *testing.T) { loopback(t, s.applies(t)) })
	basis.Run(t, "bootstrap", basis.Observed(basis.SuiteRun, "server-bootstrap returns 13 files with timestamps"),
		func(t *testing.T) { bootstrapData(t, s.applies(t)) })
	basis.Run(t, "datastore", basis.Observed(basis.SuiteRun, "the bootstrap data is encrypted under /bootstrap/<hash of the token>"),
		func(t *testing.T) { storedBootstrapData(t, s.applies(t)) })
	basis.Run(t, "files", basis.Observed(basis.SuiteRun, "server/token has the full token, and cred/passwd has both users"),
		func(t *testing.T) { serverFiles(t, s.applies(t)) })
	basis.Run(t, "names", basis.Observed(basis.SuiteRun, "the serving certificate has the default names and tls-san, and no others"),
		func(t *testing.T) { serverNames(t, s.applies(t)) })
	basis.Run(t, "config", basis.Observed(basis.SuiteRun, "/v1-k3s/config returns the server's settings"),
		func(t *testing.T) { servedConfig(t, s.applies(t)) })
	basis.Run(t, "etcd", basis.Observed(basis.SuiteRun, "port 2381 reports health; 2379 and 2382 require a client certificate"),
		func(t *testing.T) { etcdListeners(t, s.applies(t)) })
	basis.Run(t, "snapshot roles", basis.Observed(basis.Probe, "/db/snapshot admits only the role k3s:server"),
		func(t *testing.T) { snapshotRoles(t, s.applies(t)) })
	basis.Run(t, "refused snapshots", basis.Observed(basis.Probe, "an unknown operation gets 400, a missing directory 500, an empty body no response"),
		func(t *testing.T) { refusedSnapshots(t, s.applies(t)) })
	basis.Run(t, "refused CAs", basis.Observed(basis.SuiteRun, "agents get 403, and CAs of a different root or with a wrong key get 500"),
		func(t *testing.T) { refusedCAs(t, s.applies(t)) })
}
