package workload

import (
	"context"
	"errors"
	"net/http"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// UnreachableReason identifies a check that has failed because the workload cluster could not be read. It is not used as a condition
// reason.
const UnreachableReason = "ClusterUnreachable"

// Query selects what [Observe] reads.
type Query struct {
	// Phase is the initialization phase of the cluster.
	Phase initialization.Phase

	// ExternalDatastore is true if the cluster has no embedded etcd, so that all etcd reads are skipped.
	ExternalDatastore bool

	// PreviousMembers lists the etcd member names from before a restore. K3s never reuses a member name, so finding one of them
	// shows that the endpoint leads to an old server.
	PreviousMembers []string

	// ServerCA is the fingerprint of the server CA that the servers should use. If it is empty, their CA is not checked.
	ServerCA string

	// CAHash is true to read the CA hash that the servers expect in a join token.
	CAHash bool

	// LeaseHolder is true to read which server holds K3s's etcd Lease. That server removes etcd members.
	LeaseHolder bool
}

// Observation is the state of a workload cluster. An unreachable cluster is normal, so errors are part of the state.
type Observation struct {
	// Ready is true if an API server was reachable and ready.
	Ready bool

	// ClusterUID is the UID of Namespace kube-system, or empty if it is unknown.
	ClusterUID types.UID

	// Nodes are the server Nodes by name. NodesErr is set if they could not be listed.
	Nodes    map[string]*corev1.Node
	NodesErr error

	// Placeholder is the temporary Node that [CreatePlaceholder] created to remove an etcd member, or nil if there is none.
	Placeholder *corev1.Node

	// Members is the etcd member list. MembersErr is set if it could not be read.
	Members    []k3s.Member
	MembersErr error

	// LeaseHolder is the host name of the server that removes etcd members, or empty if it is unknown.
	LeaseHolder string

	// PreviousServers is true during a restore if the control plane endpoint still routes to a server from before the restore.
	PreviousServers bool

	// PreviousCAs is true if the server at the control plane endpoint still uses the CAs from before a CA rotation. That is
	// detected by comparing the server's CA with Query.ServerCA. CAsErr is set if the server's CA could not be read.
	PreviousCAs bool
	CAsErr      error

	// CAHash is the CA hash that the servers expect in a join token, or empty if it is unknown.
	CAHash string

	// LacksEndpointName is true if the servers' certificates are not valid for the control plane endpoint. New servers cannot
	// join etcd in that case.
	LacksEndpointName bool
}

// RefusedByServer reports whether a running server refused the request for the etcd member list. That does not show that any server
// is down. A status from 500 on is not a refusal: K3s sends it while it starts or has no quorum.
func (o *Observation) RefusedByServer() bool {
	status, ok := errors.AsType[*k3s.StatusError](o.MembersErr)
	return ok && status.Code < http.StatusInternalServerError
}

// Unreachable returns the observation of a cluster that could not be read.
func Unreachable(cause error) Observation { return Observation{NodesErr: cause, MembersErr: cause} }

// Observe reads the state of a workload cluster. While the first server or a restored server is starting, it probes that server
// directly, because the cache may still hold the Nodes of an earlier cluster. At all other times, it contacts the cluster only if
// the cluster cache reports it as healthy.
func Observe(ctx context.Context, c Cluster, q Query) Observation {
	var o Observation
	supervisor, supervisorErr := c.Supervisor()
	if q.Phase == initialization.Starting || q.Phase == initialization.Restoring {
		err := supervisorErr
		if err == nil {
			err = probe(ctx, supervisor, q)
		}
		if err != nil {
			return Observation{NodesErr: err, MembersErr: err, PreviousServers: errors.Is(err, errPreviousServers)}
		}
		o.Ready = true
	}
	if o.NodesErr = o.readNodes(ctx, c); o.NodesErr != nil && !o.Ready {
		return Unreachable(o.NodesErr)
	}
	o.Ready = true
	if q.ServerCA != "" {
		bundle, err := c.CACerts(ctx)
		o.PreviousCAs = err == nil && certs.CertificateOf(bundle, q.ServerCA) == nil
		o.CAsErr = err
	}
	switch {
	case supervisorErr == nil:
		o.readSupervisor(ctx, supervisor, q)
	case !q.ExternalDatastore:
		o.MembersErr = supervisorErr
	}
	if q.LeaseHolder && !q.ExternalDatastore {
		// Ignore the error, because the Lease holder affects only the order in which servers are deleted.
		o.LeaseHolder, _ = c.EtcdLeaseHolder(ctx)
	}
	return o
}

var errPreviousServers = errors.New("the control plane endpoint routes to a server from before the restore")

// probe returns nil if the first server, or the server that restores a snapshot, accepts requests.
func probe(ctx context.Context, supervisor Supervisor, q Query) error {
	if q.Phase == initialization.Starting {
		if err := supervisor.HasNode(ctx); err != nil || !q.ExternalDatastore {
			return err
		}
		// An existing datastore already has Nodes. A server that cannot decrypt its Secrets does not become ready.
		return supervisor.Ready(ctx)
	}
	members, err := supervisor.Members(ctx)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(members, func(m k3s.Member) bool { return m.Started() && slices.Contains(q.PreviousMembers, m.Name) }) {
		return errPreviousServers
	}
	return supervisor.Ready(ctx)
}

func (o *Observation) readNodes(ctx context.Context, c Cluster) error {
	nodes, err := c.ServerNodes(ctx)
	if err != nil {
		return err
	}
	o.Nodes = make(map[string]*corev1.Node, len(nodes))
	for i := range nodes {
		if node := &nodes[i]; legacy.IsPlaceholderNode(node) {
			o.Placeholder = node
		} else {
			o.Nodes[node.Name] = node
		}
	}
	return nil
}

func (o *Observation) readSupervisor(ctx context.Context, supervisor Supervisor, q Query) {
	if q.CAHash {
		var err error
		if o.CAHash, err = supervisor.CAHash(ctx); err != nil {
			ctrl.LoggerFrom(ctx).Info("Failed to read the CA hash from the servers", "cause", err.Error())
		}
	}
	if !q.ExternalDatastore {
		if o.Members, o.MembersErr = supervisor.Members(ctx); o.MembersErr != nil {
			return
		}
		o.LacksEndpointName = supervisor.LacksEndpointName(ctx)
	}
	// Read the cluster UID through the supervisor, not the cluster cache. The cache can stay connected to a deleted server that
	// has left etcd and cannot serve reads. Waiting for that read would deadlock, because the server's pre-terminate hook is not
	// removed until the UID is known.
	if uid, err := supervisor.ClusterUID(ctx); err == nil {
		o.ClusterUID = uid
	}
}

// EndpointResponds reports whether any K3s server responds at the endpoint, even one without an etcd quorum.
func EndpointResponds(ctx context.Context, c Cluster) bool {
	_, err := c.CACerts(ctx)
	return err == nil
}
