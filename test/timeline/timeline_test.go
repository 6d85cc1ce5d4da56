//go:build linux

package timeline

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestWait_AttributesUnexplainedTimeToTheOperator(t *testing.T) {
	drain := func(s *Server) { s.Deleting, s.Drained = true, true }
	for name, tc := range map[string]struct {
		change func(*State, *Server)
		want   Party
	}{
		"nothing is pending":       {func(s *State, _ *Server) { s.Message = "Waiting for K3s" }, Operator},
		"the endpoint is down":     {func(s *State, _ *Server) { s.Forwards = false }, Infrastructure},
		"K3s starts":               {func(s *State, server *Server) { s.Forwards, server.Serving = false, false }, K3s},
		"a task beside that start": {func(s *State, server *Server) { server.Serving, s.Servers[1].Task = false, "token-stage" }, Operator},
		"the drain":                {func(_ *State, server *Server) { server.Deleting = true }, ClusterAPI},
		"no removal is requested":  {func(_ *State, server *Server) { drain(server) }, Operator},
		"the removal":              {func(_ *State, server *Server) { drain(server); server.RemovalRequested = true }, K3s},
		"the member is gone":       {func(_ *State, server *Server) { drain(server); server.RemovalRequested, server.Member = true, false }, Operator},
		"the grace period":         {func(s *State, _ *Server) { s.Servers = []Server{{HasNodeRef: true}} }, Safety},
		"after the grace period":   {func(s *State, _ *Server) { s.Servers, s.Elapsed = []Server{{HasNodeRef: true}}, time.Minute }, Operator},
	} {
		healthy := Server{
			ConfigOwned: true, Rendered: true, HasData: true, InfraProvisioned: true, HasNodeRef: true, NodeHealthy: true, Hooked: true,
			Running: true, Booting: true, Installing: true, Serving: true, Bootstrapped: true, HasNode: true, NodeReady: true, Voter: true, Member: true,
		}
		s := &State{Provisioned: true, Owned: true, Initialized: true, ClusterInitialized: true, Forwards: true, Servers: []Server{healthy, healthy}}
		tc.change(s, &s.Servers[0])
		assert.Equal(t, tc.want, s.Wait().Party, name)
	}
}

func TestReport_HasMediansAndSeparatesTheHealthCheck(t *testing.T) {
	var report Report
	for _, own := range []time.Duration{time.Minute, time.Second, 10 * time.Second} {
		var run Timeline
		run.Add(trial, 20*time.Second)
		run.Add(trial, 20*time.Second)
		run.Add(Wait{Party: Operator}, own)
		report.Add("update", run)
	}
	assert.Contains(t, report.String(), "| update | 3 | 50 s | 10.0 s | 0.0 s | 0.0 s | 30.0 s | 10.0 s | 20.0% |\n")
}
