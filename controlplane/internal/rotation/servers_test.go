package rotation

import (
	"context"
	"fmt"
	"net/http"
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// scriptedCluster gives prepared responses. It identifies a server by the port of its address.
type scriptedCluster struct {
	workload.Cluster

	// notReady is the result of each readiness check.
	notReady error

	// accepts is the token that every server accepts.
	accepts *token.Token

	// rejection replaces the result for a wrong token, unless it is nil.
	rejection func(user string) (bool, error)

	// checks counts the token checks by port.
	checks [3]atomic.Int32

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

func (scriptedServer) SaveSnapshotWith(context.Context, string, k3s.SnapshotSettings) (string, error) {
	return "", errDown
}

func (scriptedServer) CABundle(context.Context) ([]byte, error) { return nil, errDown }

func (s scriptedServer) Ready(context.Context) error { return s.notReady }
func (scriptedServer) Close()                        {}

func (s scriptedServer) AcceptsToken(_ context.Context, user, password string) (bool, error) {
	s.checks[s.port].Add(1)
	if s.rejection != nil && s.accepts.Of(user) != password {
		return s.rejection(user)
	}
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
		for _, in := range []Input{inputIn(staging, staged), inputIn(restarting)} {
			servers := []Server{{Name: "a"}, {Name: "b", Err: errDown}}
			Observe(t.Context(), &scriptedCluster{accepts: tc.accepts}, servers, in.Record, in.Secrets, in.Results)
			want := Server{Name: "a", UsesPrevious: tc.usesPrevious && in.Record.Phase == staging, UsesNext: tc.usesNext}
			assert.Equal(t, []Server{want, {Name: "b", Err: errDown}}, servers, "%s in phase %s", name, in.Record.Phase)
		}
	}
}

func TestObserve_RequiresTheRejectionOfBothPreviousTokens(t *testing.T) {
	for _, stillAccepted := range token.Users {
		in, servers := inputIn(restarting), []Server{{}}
		cluster := &scriptedCluster{accepts: next, rejection: func(user string) (bool, error) { return user == stillAccepted, nil }}
		Observe(t.Context(), cluster, servers, in.Record, in.Secrets, in.Results)
		assert.Equal(t, []Server{{}}, servers, stillAccepted)
	}
}

func TestObserve_ChecksTokensOnlyForTheNextDecision(t *testing.T) {
	restartOfB := func(in *Input) { in.Record.Restarting = "b" }
	for name, tc := range map[string]struct {
		in      Input
		accepts *token.Token
		checks  [3]int32
	}{
		"a stage task runs":        {inputIn(staging, succeeded("stage/a", "stage/b")), previous, [3]int32{}},
		"the other server leaves":  {inputIn(staging, succeeded("stage/a", "stage/b"), leaving("c")), previous, [3]int32{4, 4, 4}},
		"before the re-encryption": {inputIn(reencrypting), previous, [3]int32{1, 1, 1}},
		"after the re-encryption":  {inputIn(reencrypting, succeeded("reencrypt")), previous, [3]int32{}},
		"a restart has not ended":  {inputIn(restarting, restartOfB), previous, [3]int32{0, 1, 0}},
		"its server leaves":        {inputIn(restarting, restartOfB, leaving("b")), previous, [3]int32{1, 1, 1}},
		"a restart has ended":      {inputIn(restarting, restartOfB), next, [3]int32{4, 4, 4}},
		"the cleanup":              {inputIn(cleaningUp), next, [3]int32{}},
	} {
		in, cluster := tc.in, &scriptedCluster{accepts: tc.accepts}
		for i := range in.Servers {
			in.Servers[i].Address = netip.AddrPortFrom(netip.IPv4Unspecified(), uint16(i))
		}
		Observe(t.Context(), cluster, in.Servers, in.Record, in.Secrets, in.Results)
		for i, want := range tc.checks {
			assert.Equal(t, want, cluster.checks[i].Load(), "%s: server %s", name, in.Servers[i].Name)
		}
	}
}

// decideWith observes the servers of a cluster, and returns the resulting plan.
func decideWith(t *testing.T, cluster *scriptedCluster, in Input) Plan {
	t.Helper()
	Observe(t.Context(), cluster, in.Servers, in.Record, in.Secrets, in.Results)
	return Decide(in)
}

func TestDecide_ChangesTheDatastoreOnlyIfARejectedTokenIsRecognized(t *testing.T) {
	for name, rejection := range map[string]func(string) (bool, error){
		"an unknown status":              func(string) (bool, error) { return false, &k3s.StatusError{Code: http.StatusNotFound} },
		"every server token is accepted": func(user string) (bool, error) { return user == k3s.ServerUser, nil },
		"every agent token is accepted":  func(user string) (bool, error) { return user == k3s.NodeUser, nil },
	} {
		for _, phase := range []controlplanev1.TokenRotationPhase{pending, staging} {
			plan := decideWith(t, &scriptedCluster{accepts: previous, rejection: rejection}, inputIn(phase, staged))
			assert.Nil(t, plan.Record, "%s in phase %s", name, phase)
			assert.Contains(t, plan.Wait, "Machine a to respond to a token check", "%s in phase %s", name, phase)
			assert.NotNil(t, decideWith(t, &scriptedCluster{accepts: previous}, inputIn(phase, staged)).Record, phase)
		}
	}
}

func TestDecide_ReportsAStartingAPIServerAsARestart(t *testing.T) {
	in := inputIn(restarting)
	in.Record.Restarting = "a"
	plan := decideWith(t, &scriptedCluster{notReady: &k3s.StatusError{Code: http.StatusInternalServerError}}, in)
	assert.Equal(t, "Waiting for Machine a to restart K3s", plan.Wait)
}

func TestDecide_AdvisesNoDeletionOfAServerThatMayBeHealthy(t *testing.T) {
	for _, err := range []error{errDown, &k3s.StatusError{Code: http.StatusNotFound}, &k3s.StatusError{Code: http.StatusServiceUnavailable}} {
		for _, phase := range []controlplanev1.TokenRotationPhase{reencrypting, restarting, committing, cleaningUp} {
			cluster := &scriptedCluster{accepts: next, rejection: func(string) (bool, error) { return false, err }}
			if phase == cleaningUp {
				cluster.notReady = err // This phase checks no token.
			}
			plan := decideWith(t, cluster, inputIn(phase, after(time.Hour)))
			assert.Contains(t, plan.Wait, err.Error(), phase)
			assert.NotRegexp(t, "(?i)delete|restart", plan.Wait, phase)
		}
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
