//go:build conformance

package conformance

import (
	"os"
	"testing"

	"github.com/capk3s/capk3s/test/k3scases"
)

// TestAnonymousAuth runs the cases that are shared with the fake on a server with K3s' default, and on one with the argument that
// the docker, Azure and GCP templates set.
func TestAnonymousAuth(t *testing.T) {
	besideOthers(t)
	k3scases.AnonymousAuth(t, func(t *testing.T, enabled bool) *k3scases.Server {
		number, config := 121, settings{"cluster-init": true, "token": password}
		if enabled {
			number, config["kube-apiserver-arg"] = 122, []string{"anonymous-auth=true"}
		}
		m := newMachine(t, "a", number)
		m.configure(t, config)
		m.start(t, "server").waitUp(t)
		return &k3scases.Server{Name: m.name, IP: m.ip, Files: os.DirFS(m.server())}
	})
}
