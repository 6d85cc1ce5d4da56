package k3scases

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// startSequence polls a starting server on its loopback interface, and checks the order in which its paths become ready.
func startSequence(t *testing.T, s *Server) {
	probes := []struct {
		path string
		who  Caller
		// before are the status codes that may precede the last one.
		before []int
		last   int
	}{
		{"/ping", s.anonymous(), []int{503}, 200},
		{"/cacerts", s.anonymous(), []int{503}, 200},
		{"/v1-k3s/server-bootstrap", s.asServer(), []int{503}, 200},
		{"/v1-k3s/config", s.asNode(), []int{503}, 200},
		{"/db/info", s.asServer(), []int{503, 500}, 200},
		{"/readyz", s.anonymous(), []int{503}, 401},
		{"/v1-k3s/readyz", s.asNode(), []int{503}, 200},
	}
	// reached records the round in which each path became ready. A round probes the paths in reverse order, so the
	// prerequisites of a path are ready in the same round at the latest.
	reached := map[string]int{}
	deadline := time.Now().Add(s.Patience)
	for round := 1; len(reached) < len(probes); round++ {
		require.True(t, time.Now().Before(deadline), "only these came up: %v", reached)
		for _, probe := range slices.Backward(probes) {
			if _, done := reached[probe.path]; done {
				continue
			}
			probe.who.Dial = s.DialLocal
			got, err := probe.who.Request(http.MethodGet, local(probe.path), nil)
			if err != nil {
				continue
			}
			if got.Code == probe.last {
				reached[probe.path] = round
				continue
			}
			require.Contains(t, probe.before, got.Code, "%s: %s", probe.path, got.Body)
			if got.Code == 500 {
				assert.Contains(t, got.Body, "failed to get etcd MemberList")
			}
		}
		time.Sleep(50 * time.Millisecond)
	}
	assert.GreaterOrEqual(t, reached["/db/info"], reached["/ping"], "etcd is up before the supervisor answers")
	assert.GreaterOrEqual(t, reached["/readyz"], reached["/db/info"], "kube-apiserver is up before etcd")
	assert.GreaterOrEqual(t, reached["/v1-k3s/readyz"], reached["/readyz"], "K3s is ready before kube-apiserver")
}
