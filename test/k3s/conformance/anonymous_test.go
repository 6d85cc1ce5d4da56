//go:build conformance

package conformance

import (
	"errors"
	"net/http"
	"os"
	"testing"

	"github.com/capk3s/capk3s/test/k3scases"
)

// TestAnonymousAuth runs the cases that are shared with the fake on a server with K3s' default, and on one with the argument that
// the docker, Azure and GCP templates set.
func TestAnonymousAuth(t *testing.T) {
	besideOthers(t)
	k3scases.AnonymousAuth(t, func(t *testing.T, enabled bool) *k3scases.Server {
		number, config := 131, settings{"cluster-init": true, "token": password}
		if enabled {
			number, config["kube-apiserver-arg"] = 132, []string{"anonymous-auth=true"}
		}
		m := newMachine(t, "a", number)
		m.configure(t, config)
		m.start(t, "server").waitUp(t)
		// K3s logs that it is running before its controllers have started. Until then, /v1-k3s/encrypt/status responds with 500.
		eventually(t, func() error {
			if got := asNode.Get(t, m.url("/v1-k3s/readyz")); got.Code != http.StatusOK {
				return errors.New(got.Body)
			}
			return nil
		})
		return &k3scases.Server{Name: m.name, IP: m.ip, Files: os.DirFS(m.server())}
	})
}
