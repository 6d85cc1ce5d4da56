package rotation

import (
	"context"
	"fmt"
	"net/http"
	"net/netip"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// scriptedCluster gives prepared responses. It identifies a server by the port of its address.
type scriptedCluster struct {
	workload.Cluster

	// accepts is the token that every server accepts.
	accepts *token.Token

	// responses are the results of the next token rotations, and requests logs those rotations. Further rotations succeed.
	responses []error
	requests  []string
}

func (c *scriptedCluster) Server(address netip.AddrPort) (workload.Server, error) {
	return scriptedServer{c, address.Port()}, nil
}

type scriptedServer struct {
	*scriptedCluster
	port uint16
}

func (scriptedServer) CABundle(context.Context) ([]byte, error) { return nil, errDown }

func (scriptedServer) Ready(context.Context) error { return nil }
func (scriptedServer) Close()                      {}

func (s scriptedServer) AcceptsToken(_ context.Context, user, password string) (bool, error) {
	return s.accepts.Of(user) == password, nil
}

func (s scriptedServer) RotateToken(_ context.Context, password string) (err error) {
	s.requests = append(s.requests, fmt.Sprintf("%d:%s", s.port, password))
	if len(s.responses) > 0 {
		err, s.responses = s.responses[0], s.responses[1:]
	}
	return err
}

func TestObserve_RequiresBothNewTokens(t *testing.T) {
	for name, tc := range map[string]struct {
		accepts                *token.Token
		usesPrevious, usesNext bool
	}{
		"the previous tokens":       {accepts: previous, usesPrevious: true},
		"the new tokens":            {accepts: next, usesNext: true},
		"only the new server token": {accepts: &token.Token{Server: next.Server, Agent: previous.Agent}},
		"only the new agent token":  {accepts: &token.Token{Server: previous.Server, Agent: next.Agent}},
		"a different agent token":   {accepts: &token.Token{Server: next.Server, Agent: older.Agent}},
		"different tokens":          {accepts: older},
	} {
		in, servers := inputIn(restarting), []Server{{}, {Err: errDown}}
		Observe(t.Context(), &scriptedCluster{accepts: tc.accepts}, servers, in.Record, in.Secrets)
		assert.Equal(t, []Server{{UsesPrevious: tc.usesPrevious, UsesNext: tc.usesNext}, {Err: errDown}}, servers, name)
	}
}

func TestReencryption_SendsThePreviousTokenOnlyIfEveryServerKeepsFailing(t *testing.T) {
	failure := &k3s.StatusError{Code: http.StatusInternalServerError}
	for name, tc := range map[string]struct {
		responses []error
		noRepair  bool
		requests  string
		fails     bool
	}{
		"success":                  {requests: "[1:new 2:new]"},
		"a lost response":          {responses: []error{errDown}, requests: "[1:new 2:new]", fails: true},
		"one server failed once":   {responses: []error{failure}, requests: "[1:new 2:new 1:new 2:new]"},
		"one server keeps failing": {responses: []error{failure, nil, failure}, requests: "[1:new 2:new 1:new 2:new]", fails: true},
		"all servers keep failing": {responses: []error{failure, failure, failure, failure}, requests: "[1:new 2:new 1:new 2:new 1:old 1:new 2:new]"},
		"after the restarts":       {responses: []error{failure, failure, failure, failure}, noRepair: true, requests: "[1:new 2:new 1:new 2:new]", fails: true},
	} {
		e := &Reencryption{Next: &token.Token{Server: "new"}, Servers: []Server{
			{Address: netip.MustParseAddrPort("192.0.2.1:1")}, {Address: netip.MustParseAddrPort("192.0.2.1:2")},
		}}
		if !tc.noRepair {
			e.Previous = &token.Token{Server: "old"}
		}
		cluster, results := &scriptedCluster{responses: tc.responses}, Results{}
		results.Run(t.Context(), cluster, []Step{{ID: "step", Reencrypt: e}}, now)
		assert.Equal(t, tc.requests, fmt.Sprint(cluster.requests), name)
		assert.Equal(t, tc.fails, results["step"].Err != nil, name)
		assert.Equal(t, tc.fails, results["step"].State == "", name)
	}
}
