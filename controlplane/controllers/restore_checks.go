package controllers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/snapshot"
)

// restoreFacts holds the observations that are needed only while a restore is requested or in progress.
type restoreFacts struct {
	// endpointResponds is true if any K3s server responds at the control plane endpoint. The connected field is true if the
	// cluster cache still has a connection to the workload cluster.
	endpointResponds, connected bool

	// endpointSilent is true if no server responds at the endpoint although the restored server has had time to boot. It is read only
	// while previous Machines exist.
	endpointSilent bool

	// specProblem is set if no bootstrap data can be rendered from the spec and its Secrets.
	specProblem error

	// bucket is the result of looking up the snapshot from spec.restore in S3.
	bucket snapshots.BucketEntry

	// err is a possibly transient error from validating the spec or from looking up the snapshot in S3.
	err error

	// staleWorkers lists the worker Nodes that the snapshot has brought back although their Machines no longer exist.
	staleWorkers []*corev1.Node
}

// readRestoreFacts probes the endpoint and validates the spec for a pending restore request. If the restore would delete running
// servers, it also confirms that the snapshot is still in the bucket. K3s may have pruned the snapshot, or the S3 settings may
// have changed.
func (r *Reconciler) readRestoreFacts(ctx context.Context, s *scope) {
	spec, facts := &s.ControlPlane.Spec, &s.restore
	facts.endpointResponds, facts.connected = workload.EndpointResponds(ctx, s.remote), s.remote.Connected(ctx)
	if valid := conditions.Get(s.ControlPlane, controlplanev1.SpecValidCondition); valid == nil || valid.ObservedGeneration != s.ControlPlane.Generation {
		facts.err = errors.New("the spec has not been validated yet")
		return
	}
	// The cache holds only labeled Secrets, so the user's Secrets are read from the API server.
	facts.specProblem, facts.err = rendered.CheckWithSecrets(ctx, r.APIReader, s.ControlPlane.Namespace, &spec.KThreesConfigSpec, spec.Version)
	name := s.catalog().Requested().Name
	if facts.specProblem != nil || facts.err != nil || !facts.endpointResponds || !ptr.Deref(spec.Restore.DiscardCurrentData, false) ||
		name == "" || path.IsAbs(name) || s.discardHasBegun() {
		return
	}
	bucket, err := snapshot.Bucket(ctx, r.APIReader, s.ControlPlane)
	supervisor, supervisorErr := s.remote.Supervisor()
	if facts.err = cmp.Or(err, supervisorErr); facts.err == nil && bucket != nil {
		facts.bucket.TokenHash, facts.bucket.Found, facts.err = supervisor.FindSnapshot(ctx, *bucket, name)
	}
}

// mayRestore lists the checks that must pass before a server is created from a snapshot.
var mayRestore = []check{
	tokenExists, certificatesAvailable, endpointKnown, infrastructureProvisioned, templateExists, specRenders, noRecentCreateFailure,
	topologyVersionSettled,
	func(s *scope) *refusal.Error { return s.catalog().CheckRequest() },
	func(s *scope) *refusal.Error { return s.catalog().CheckCAs(s.credentials.Certificates) },
	tokenOpensSnapshot,
}

// mayDiscardServers lists the checks that must pass before a restore deletes running servers.
var mayDiscardServers = append(slices.Clone(mayRestore), specFitsServers, snapshotOutlivesServers)

// discardHasBegun reports whether a restore has started to delete the old servers, so that it is too late to reject the request.
// A deleted Machine that still has its pre-terminate hook does not count, because its server and data are intact.
func (s *scope) discardHasBegun() bool {
	released := len(s.Deleting().Filter(collections.Not(etcd.HasHook)))
	return released == len(s.Machines) || released > 0 && s.catalog().Verified() != ""
}

// previousServersGone returns an error until the servers that a restore replaces have been unreachable for the restore grace
// period.
func previousServersGone(s *scope) *refusal.Error {
	if !s.restore.connected && s.now.Sub(s.unreachableSince) >= s.grace.restore {
		return nil
	}
	return refusal.New(previousServersReason, "Waiting for the restore grace period to end. The servers that the restore "+
		"replaces must be unreachable for %s, so that all connections to them have closed", s.grace.restore)
}

// tokenExists fails if the cluster has no join token. Unlike tokenAvailable, it passes if the token exists but could not be
// verified against a server.
func tokenExists(s *scope) *refusal.Error {
	if refused := refusal.In(s.credentials.TokenErr); refused != nil && refused.Reason == controlplanev1.TokenUnverifiedReason {
		return nil
	}
	return tokenIntact(s)
}

// tokenOpensSnapshot returns an error if the snapshot to restore was encrypted with a token other than the cluster's.
//
// While all servers are down, the token in the Secret may be unverified. The scope has such a token only once the restore has
// started, and the check passes without one. It must therefore run again before the restored server is created.
func tokenOpensSnapshot(s *scope) *refusal.Error {
	if s.requestedRestore() == nil && s.record.Restore != nil {
		return s.catalog().CheckToken(s.record.Restore.Snapshot)
	}
	return s.catalog().CheckToken(s.ControlPlane.Spec.Restore.Snapshot)
}

// specRenders checks that bootstrap data can be rendered from the spec, before a restore creates its server.
func specRenders(s *scope) *refusal.Error {
	switch invalid := specAccepted(s); {
	case invalid != nil:
		return invalid
	case s.restore.specProblem != nil:
		return refusal.New(controlplanev1.SpecInvalidReason, "Cannot render bootstrap data from spec.kthreesConfigSpec: %v", s.restore.specProblem)
	case s.restore.err != nil:
		// [Reconciler.readRestoreFacts] could not validate the spec, or could not look up the requested snapshot in S3. The error
		// may be transient.
		return refusal.New(restoreUnverifiedReason, "The restore could not be verified: %v", s.restore.err)
	}
	return nil
}

// snapshotOutlivesServers checks that the requested snapshot will still be available after the servers are deleted. It fails
// unless the snapshot is in the S3 bucket and belongs to this cluster.
func snapshotOutlivesServers(s *scope) *refusal.Error {
	if s.restore.specProblem != nil || s.restore.err != nil {
		return s.catalog().CheckOutlivesServers(nil)
	}
	return s.catalog().CheckOutlivesServers(&s.restore.bucket)
}

// servedCAsKnown returns an error if the CA bundle could not be fetched from the server that restored the snapshot.
func servedCAsKnown(s *scope) *refusal.Error {
	if s.workload.CAsErr == nil {
		return nil
	}
	return refusal.New(unreachableReason, "Failed to read the CAs of the restored server: %v", s.workload.CAsErr)
}

// hasBootstrapData fails if the bootstrap provider reports that it cannot render a Machine's data yet.
func hasBootstrapData(s *scope, machine string) *refusal.Error {
	if config := s.Configs[machine]; config != nil {
		if c := conditions.Get(config, bootstrapv1.DataSecretAvailableCondition); c != nil && c.Status == metav1.ConditionFalse {
			return refusal.New(serverNotReadyReason, "Waiting for the bootstrap data of Machine %s: %s", machine, c.Message)
		}
	}
	return nil
}

// silentEndpointDelay is how long after the start of the restored server's boot a silent endpoint is reported.
const silentEndpointDelay = 2 * time.Minute

// previousMachines returns the Machines that a restore keeps until the restored server is ready.
func (s *scope) previousMachines() collections.Machines {
	return s.Machines.Filter(func(m *clusterv1.Machine) bool {
		return m.Name != s.record.Machine && (m.DeletionTimestamp.IsZero() || etcd.HasHook(m))
	})
}

// readSilentEndpoint finds out whether no server responds at the endpoint although the restored server has had time to boot. It sends
// a request only if a previous Machine could be the cause.
func (s *scope) readSilentEndpoint(ctx context.Context) {
	server := s.Machines[s.record.Machine]
	if !s.record.Restores() || s.record.Served || s.workload.Ready || server == nil || len(s.previousMachines()) == 0 {
		return
	}
	start := s.BootStart(server)
	s.restore.endpointSilent = !start.IsZero() && s.now.Sub(start) > silentEndpointDelay && !workload.EndpointResponds(ctx, s.remote)
}

// endpointForwards returns an error if the previous Machines may keep the endpoint from forwarding to the restored server. Some
// infrastructure providers cannot configure their load balancer while a stopped machine is one of its backends.
//
// The operator cannot distinguish that from a slow boot, and the previous disks may hold the last copy of the data. The user must
// therefore check the restored server, and decide.
func endpointForwards(s *scope, server *clusterv1.Machine) *refusal.Error {
	if !s.restore.endpointSilent {
		return nil
	}
	previous, evidence := s.previousMachines(), ""
	for _, name := range machines.Names(previous) {
		c := conditions.Get(previous[name], clusterv1.MachineInfrastructureReadyCondition)
		if c != nil && c.Status == metav1.ConditionFalse {
			detail := strings.Join(strings.Fields(cmp.Or(c.Message, c.Reason)), " ")
			evidence = fmt.Sprintf(" The infrastructure of Machine %s is not ready (%s).", name, text.Truncate(detail, 200))
			break
		}
	}
	var actions []string
	if held := previous.Filter(collections.HasDeletionTimestamp); len(held) > 0 {
		actions = append(actions, fmt.Sprintf("remove the annotation %s from %s", controlplanev1.PreTerminateHookAnnotation, text.Machines(held)))
	}
	if active := previous.Filter(collections.ActiveMachines); len(active) > 0 {
		actions = append(actions, fmt.Sprintf("run kubectl delete machine -n %s %s", s.Cluster.Namespace, strings.Join(machines.Names(active), " ")))
	}
	return refusal.New(silentEndpointReason, "No server responds at the control plane endpoint %s. Its load balancer may not forward to the "+
		"restored server while it still lists the lost %s.%s If K3s is running on Machine %s, repair the load balancer, or delete the lost "+
		"servers and the data on their disks: %s", k3s.EndpointOf(s.Cluster), text.Machines(previous), evidence, server.Name, strings.Join(actions, ", and "))
}

// heldServersGivenUp returns an error while a replacement may still recover a cluster of held servers with all its data.
func heldServersGivenUp(s *scope) *refusal.Error {
	replacement := s.Active().Oldest()
	if !s.onlyHeldServers() || s.discardsHeldServers() || initialization.ReinitAllowed(s.ControlPlane) ||
		replacement != nil && s.isOverdue(replacement, replacement.CreationTimestamp.Time) {
		return nil
	}
	return refusal.New(heldServerReason, "Waiting for a replacement to join the deleted %s, which may still be running with the current data. To restore "+
		"now and lose all data written since the snapshot, set spec.restore.discardCurrentData to true and spec.restore.requestedAt to the "+
		"current time", text.Machines(s.unreachableHeld()))
}

// heldServersDown returns an error if the restored server exists, and may be waiting for held servers to stop.
func heldServersDown(s *scope) *refusal.Error {
	held, config := s.previousMachines().Filter(collections.HasDeletionTimestamp, s.hasJoined), s.Configs[s.record.Machine]
	if len(held) == 0 || s.Machines[s.record.Machine] == nil || config != nil && config.Annotations[bootstrapv1.RestoreDiscardsAnnotation] == "true" {
		return nil
	}
	return refusal.New(heldServerReason, "The restored server also does not start while K3s is running on the deleted %s. To keep the data "+
		"of a running server, remove spec.restore", text.Machines(held))
}
