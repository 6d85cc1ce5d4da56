package workload

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

var errInjected = errors.New("injected")

// stubCluster records the requests of [Observe]. Any other request panics, because the embedded interface is nil.
type stubCluster struct {
	Cluster

	nodes   []corev1.Node
	members []k3s.Member
	bundle  []byte

	// failing is the name of the method that returns errInjected.
	failing  string
	requests []string
}

func (c *stubCluster) request(method string) error {
	c.requests = append(c.requests, method)
	if method == c.failing {
		return errInjected
	}
	return nil
}

// respond records a request, and returns value unless the request fails.
func respond[T any](c *stubCluster, method string, value T) (result T, err error) {
	if err = c.request(method); err == nil {
		result = value
	}
	return result, err
}

func (c *stubCluster) CACerts(context.Context) ([]byte, error) {
	return respond(c, "CACerts", c.bundle)
}

func (c *stubCluster) ServerNodes(context.Context) ([]corev1.Node, error) {
	return respond(c, "ServerNodes", c.nodes)
}

func (c *stubCluster) EtcdLeaseHolder(context.Context) (string, error) {
	return respond(c, "EtcdLeaseHolder", "m0")
}

func (c *stubCluster) Supervisor() (Supervisor, error) {
	if c.failing == "Supervisor" {
		return nil, errInjected
	}
	return stubSupervisor{cluster: c}, nil
}

type stubSupervisor struct {
	Supervisor
	cluster *stubCluster
}

func (s stubSupervisor) Ready(context.Context) error   { return s.cluster.request("Ready") }
func (s stubSupervisor) HasNode(context.Context) error { return s.cluster.request("HasNode") }

func (s stubSupervisor) Members(context.Context) ([]k3s.Member, error) {
	return respond(s.cluster, "Members", s.cluster.members)
}

func (s stubSupervisor) ClusterUID(context.Context) (types.UID, error) {
	return respond(s.cluster, "ClusterUID", types.UID("uid"))
}

func (s stubSupervisor) CAHash(context.Context) (string, error) {
	return respond(s.cluster, "CAHash", "hash")
}

func (s stubSupervisor) LacksEndpointName(context.Context) bool {
	return s.cluster.request("LacksEndpointName") != nil
}

func TestObserve_SendsOnlyTheRequestsThatTheQueryNeeds(t *testing.T) {
	const served, starting, restoring = initialization.Served, initialization.Starting, initialization.Restoring
	ca := authority.New(t, nil, authority.ECDSA(t), time.Now().Add(time.Hour))
	fingerprint, err := certs.Fingerprint(ca.Cert)
	require.NoError(t, err)
	node, members := corev1.Node{Name: "m0"}, []k3s.Member{{Name: "m0-64d24546"}}
	unreachable := func(o *Observation) { *o = Observation{NodesErr: errInjected, MembersErr: errInjected} }
	for name, tc := range map[string]struct {
		query    Query
		failing  string
		requests string
		// want changes the observation of a healthy cluster into the expected one.
		want func(*Observation)
	}{
		"a running cluster": {query: Query{Phase: served}, requests: "ServerNodes Members LacksEndpointName ClusterUID"},
		"all optional reads": {
			query:    Query{Phase: served, ServerCA: fingerprint, CAHash: true, LeaseHolder: true},
			requests: "ServerNodes CACerts CAHash Members LacksEndpointName ClusterUID EtcdLeaseHolder",
			want:     func(o *Observation) { o.CAHash, o.LeaseHolder = "hash", "m0" },
		},
		"an external datastore": {
			query: Query{Phase: served, ExternalDatastore: true, LeaseHolder: true}, requests: "ServerNodes ClusterUID",
			want: func(o *Observation) { o.Members = nil },
		},
		"the Nodes cannot be listed": {
			query: Query{Phase: served, ServerCA: fingerprint, CAHash: true, LeaseHolder: true}, failing: "ServerNodes", requests: "ServerNodes",
			want: unreachable,
		},
		"the UID stays unknown after a failed member list": {
			query: Query{Phase: served}, failing: "Members", requests: "ServerNodes Members",
			want: func(o *Observation) { o.Members, o.MembersErr, o.ClusterUID = nil, errInjected, "" },
		},
		"no supervisor client": {
			query: Query{Phase: served}, failing: "Supervisor", requests: "ServerNodes",
			want: func(o *Observation) { o.Members, o.MembersErr, o.ClusterUID = nil, errInjected, "" },
		},
		"no supervisor client with an external datastore": {
			query: Query{Phase: served, ExternalDatastore: true}, failing: "Supervisor", requests: "ServerNodes",
			want: func(o *Observation) { o.Members, o.ClusterUID = nil, "" },
		},
		"the CA hash cannot be read": {
			query: Query{Phase: served, CAHash: true}, failing: "CAHash", requests: "ServerNodes CAHash Members LacksEndpointName ClusterUID",
		},
		"the Lease cannot be read": {
			query: Query{Phase: served, LeaseHolder: true}, failing: "EtcdLeaseHolder", requests: "ServerNodes Members LacksEndpointName ClusterUID EtcdLeaseHolder",
		},
		"the certificates lack the endpoint": {
			query: Query{Phase: served}, failing: "LacksEndpointName", requests: "ServerNodes Members LacksEndpointName ClusterUID",
			want: func(o *Observation) { o.LacksEndpointName = true },
		},
		"the server uses a different CA": {
			query: Query{Phase: served, ServerCA: "different"}, requests: "ServerNodes CACerts Members LacksEndpointName ClusterUID",
			want: func(o *Observation) { o.PreviousCAs = true },
		},
		"the CA bundle cannot be read": {
			query: Query{Phase: served, ServerCA: fingerprint}, failing: "CACerts", requests: "ServerNodes CACerts Members LacksEndpointName ClusterUID",
			want: func(o *Observation) { o.CAsErr = errInjected },
		},
		"the first server is ready":     {query: Query{Phase: starting}, requests: "HasNode ServerNodes Members LacksEndpointName ClusterUID"},
		"the first server is not ready": {query: Query{Phase: starting}, failing: "HasNode", requests: "HasNode", want: unreachable},
		"the first server is ready before the cluster cache connects": {
			query: Query{Phase: starting}, failing: "ServerNodes", requests: "HasNode ServerNodes Members LacksEndpointName ClusterUID",
			want: func(o *Observation) { o.Nodes, o.NodesErr = nil, errInjected },
		},
		"the first server cannot read an existing datastore": {
			query: Query{Phase: starting, ExternalDatastore: true}, failing: "Ready", requests: "HasNode Ready", want: unreachable,
		},
		"no supervisor client for the first server": {query: Query{Phase: starting}, failing: "Supervisor", want: unreachable},
		"the restored server is ready":              {query: Query{Phase: restoring}, requests: "Members Ready ServerNodes Members LacksEndpointName ClusterUID"},
		"the restored server is not ready":          {query: Query{Phase: restoring}, failing: "Ready", requests: "Members Ready", want: unreachable},
		"the restored server lists no members":      {query: Query{Phase: restoring}, failing: "Members", requests: "Members", want: unreachable},
	} {
		t.Run(name, func(t *testing.T) {
			c := &stubCluster{nodes: []corev1.Node{node}, members: members, bundle: ca.Cert, failing: tc.failing}
			want := Observation{Ready: true, ClusterUID: "uid", Nodes: map[string]*corev1.Node{"m0": &node}, Members: members}
			if tc.want != nil {
				tc.want(&want)
			}
			assert.Equal(t, want, Observe(t.Context(), c, tc.query))
			assert.Equal(t, tc.requests, strings.Join(c.requests, " "))
		})
	}
}

func TestObserve_DetectsThePreviousServersDuringARestore(t *testing.T) {
	// A member without a name has not started, so it must not match even an empty entry.
	query := Query{Phase: initialization.Restoring, PreviousMembers: []string{"m0-64d24546", "m1-64d24546", "m2-64d24546", ""}}
	for member, want := range map[string]bool{"m0-64d24546": true, "restored-64d24546": false, "": false, "unknown-0": false} {
		c := &stubCluster{members: []k3s.Member{{Name: member}}}
		o := Observe(t.Context(), c, query)
		assert.Equal(t, want, o.PreviousServers, member)
		assert.Equal(t, !want, o.Ready, member)
		assert.Equal(t, !want, slices.Contains(c.requests, "ServerNodes"), member)
	}
}

func TestObserve_SeparatesThePlaceholderFromServerNodes(t *testing.T) {
	placeholder, node := PlaceholderNode(&k3s.Member{Name: "orphan-0"}), corev1.Node{Name: "m0"}
	o := Observe(t.Context(), &stubCluster{nodes: []corev1.Node{*placeholder, node}}, Query{Phase: initialization.Served})
	assert.Equal(t, placeholder, o.Placeholder)
	assert.Equal(t, map[string]*corev1.Node{"m0": &node}, o.Nodes)
}
