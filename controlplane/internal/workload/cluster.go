// Package workload reads and changes a workload cluster. It does not depend on how the servers are provisioned, and uses no
// Machine type.
package workload

import (
	"context"
	"net/netip"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Cluster is the low-level interface to a workload cluster. [Remote] implements it for real clusters, and the controller's tests
// implement it for simulated ones.
type Cluster interface {
	// CACerts fetches the server CA bundle from the endpoint without verifying the server.
	CACerts(ctx context.Context) ([]byte, error)

	// Connected reports whether the cluster cache has a connection, which can outlive the servers by about a minute.
	Connected(ctx context.Context) bool

	// Supervisor returns a client for the K3s supervisor. It fails if the CAs or the endpoint are not available.
	Supervisor() (Supervisor, error)

	// Server returns a client for the supervisor of one server, which is reached through the endpoint. It sends no request.
	Server(address netip.AddrPort) (Server, error)

	// ProbeMembers reads the health of each voter from that member, as [etcdprobe.Prober.Probe] does.
	ProbeMembers(ctx context.Context, members []k3s.Member, supervisors map[string]string) etcdprobe.Results

	// Tasks returns a runner for node tasks.
	Tasks(ctx context.Context) (nodetask.Runner, error)

	// ServerNodes lists the server Nodes from the cache. It fails at once if the cluster is known to be unreachable.
	ServerNodes(ctx context.Context) ([]corev1.Node, error)

	// AllNodes lists all Nodes from the API server.
	AllNodes(ctx context.Context) ([]corev1.Node, error)

	// LocalVolumes lists the bound volumes on the Nodes' disks from the API server.
	LocalVolumes(ctx context.Context) ([]localvolume.Volume, error)

	CreateNode(ctx context.Context, node *corev1.Node) error

	// PatchNode patches a Node with the changes between the two given versions. It uses an optimistic lock, so it returns a
	// conflict error if the Node has changed in the meantime.
	PatchNode(ctx context.Context, before, after *corev1.Node) error

	// DeleteNode deletes a Node. A missing Node is not an error.
	DeleteNode(ctx context.Context, node *corev1.Node) error

	// EtcdLeaseHolder returns the host name of the server that removes etcd members.
	EtcdLeaseHolder(ctx context.Context) (string, error)

	// Snapshots lists the cluster's etcd snapshots in the storage locations that the control plane's spec configures.
	Snapshots(ctx context.Context, controlPlane *controlplanev1.KThreesControlPlane) ([]snapshot.Snapshot, error)

	// NewestSnapshot searches the cluster's bucket, as [snapshot.Search.Newest] does. It needs no server.
	NewestSnapshot(ctx context.Context, search snapshot.Search) (*snapshot.Snapshot, error)

	// DeleteEtcdProxy deletes the etcd proxy that the servers of cluster-api-k3s deploy, if it exists.
	DeleteEtcdProxy(ctx context.Context) error
}

// Supervisor is the subset of [k3s.Supervisor] methods that the controller calls on a running cluster.
type Supervisor interface {
	Ready(ctx context.Context) error
	HasNode(ctx context.Context) error
	Members(ctx context.Context) ([]k3s.Member, error)
	ClusterUID(ctx context.Context) (types.UID, error)
	LacksEndpointName(ctx context.Context) bool
	CAHash(ctx context.Context) (string, error)
	ReplaceCAs(ctx context.Context, authorities k3s.Bootstrap) error
	FindSnapshot(ctx context.Context, bucket k3s.SnapshotBucket, name string) (tokenHash string, found bool, err error)
	SaveSnapshotWith(ctx context.Context, name string, settings k3s.SnapshotSettings) (string, error)
}

// Server is the subset of [k3s.Supervisor] methods that the controller calls on one server. The caller must close it.
type Server interface {
	Ready(ctx context.Context) error
	AcceptsToken(ctx context.Context, user, token string) (bool, error)
	CABundle(ctx context.Context) ([]byte, error)
	RotateToken(ctx context.Context, password string) error
	SaveSnapshotWith(ctx context.Context, name string, settings k3s.SnapshotSettings) (string, error)
	Close()
}
