package restore

import (
	"path"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/pkg/certs"
)

// Facts holds the observations that are needed only while a restore is requested or in progress.
type Facts struct {
	// EndpointResponds is true if any K3s server responds at the control plane endpoint.
	EndpointResponds bool

	// Connected is true if the cluster cache still has a connection to the workload cluster.
	Connected bool

	// EndpointSilent is true if no server responds at the endpoint although [State.ExpectsRestoredServer] is true.
	EndpointSilent bool

	// SpecProblem is set if no bootstrap data can be rendered from the spec and its Secrets.
	SpecProblem error

	// Bucket is the result of looking up [State.SnapshotToFind] in S3.
	Bucket snapshots.BucketEntry

	// VerifyErr is a possibly transient error from validating the spec or from looking up the snapshot in S3.
	VerifyErr error

	// StaleWorkers lists the worker Nodes that the snapshot has brought back although their Machines no longer exist.
	StaleWorkers []*corev1.Node
}

// State is the part of the [Input] that determines which [Facts] the caller must read.
type State struct {
	*machines.Group
	Facts

	Now time.Time

	// Record is the initialization record. It is never nil, and is not modified.
	Record *initialization.Record

	Catalog  *snapshots.Catalog
	Workload *workload.Observation
}

// Input is the input of [Decide].
type Input struct {
	State

	// Requested is spec.restore, or nil if there is no request or it was already processed.
	Requested *controlplanev1.RestoreSpec

	Checks Checks
	Etcd   *etcd.View

	// UnreachableSince is when the workload cluster became unreachable, or zero if the last read succeeded. GracePeriod is how long
	// it must be unreachable before a restore starts.
	UnreachableSince time.Time
	GracePeriod      time.Duration

	// Joined holds the Machines whose servers are known to have been part of the cluster.
	Joined collections.Machines

	// Held holds the deleted Machines whose servers the pre-terminate hook keeps running. It is empty unless the cluster is
	// unreachable and has no other servers.
	Held collections.Machines

	// DataDir is K3s' data directory on a new server.
	DataDir string

	// BootMessage describes the wait for the restored server.
	BootMessage string

	// Certificates holds the cluster's CAs, or is nil if they are not available.
	Certificates *certs.Set

	// These fields are the current values for the fields with the same names in a new initialization record.
	FirstTime metav1.Time
	Network   clusternetwork.Network
	Tolerated []string
}

// SnapshotToFind returns the name of the snapshot that the caller must look up in the bucket, or "". Before a restore deletes running
// servers, it confirms that the snapshot still exists: K3s may have pruned it, or the S3 settings may have changed.
func (s *State) SnapshotToFind() string {
	name := s.Catalog.Requested().Name
	specVerified := s.SpecProblem == nil && s.VerifyErr == nil
	discardsRunningServers := s.EndpointResponds && ptr.Deref(s.ControlPlane.Spec.Restore.DiscardCurrentData, false)
	if !specVerified || !discardsRunningServers || path.IsAbs(name) || s.discardHasBegun() {
		return ""
	}
	return name
}

// silentEndpointDelay is how long after the start of the restored server's boot a silent endpoint is reported.
const silentEndpointDelay = 2 * time.Minute

// ExpectsRestoredServer reports whether the restored server is not ready although it has had time to boot, and a previous Machine
// could be the cause. The caller must then probe the endpoint.
func (s *State) ExpectsRestoredServer() bool {
	server := s.Machines[s.Record.Machine]
	if !s.Record.Restores() || s.Record.Served || s.Workload.Ready || server == nil || len(s.PreviousMachines()) == 0 {
		return false
	}
	start := s.BootStart(server)
	return !start.IsZero() && s.Now.Sub(start) > silentEndpointDelay
}
