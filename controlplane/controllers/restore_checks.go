package controllers

import (
	"cmp"
	"context"
	"errors"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/k0smotron"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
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
	spec := &s.ControlPlane.Spec
	facts := &s.restore
	facts.endpointResponds = workload.EndpointResponds(ctx, s.remote)
	facts.connected = s.remote.Connected(ctx)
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
	tokenOpensSnapshot, snapshotSurvivesCleanup,
}

// mayDiscardServers lists the checks that must pass before a restore deletes running servers.
var mayDiscardServers = append(slices.Clone(mayRestore), specFitsServers, snapshotOutlivesServers, restoredDataFits)

// discardHasBegun reports whether a restore has started to delete the old servers, so that it is too late to reject the request.
// A deleted Machine that still has its pre-terminate hook does not count, because its server and data are intact.
func (s *scope) discardHasBegun() bool {
	released := len(s.Deleting().Filter(collections.Not(etcd.HasHook)))
	allReleased := released == len(s.Machines)
	releasedByRestore := released > 0 && s.catalog().Verified() != ""
	return allReleased || releasedByRestore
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
	return refusal.New(workload.UnreachableReason, "Failed to read the CAs of the restored server: %v", s.workload.CAsErr)
}

// hasBootstrapData fails if the bootstrap provider reports that it cannot render a Machine's data yet.
func hasBootstrapData(s *scope, machine string) *refusal.Error {
	if config := s.Configs[machine]; config != nil {
		if c := conditions.Get(config, bootstrapv1.DataSecretAvailableCondition); c != nil && c.Status == metav1.ConditionFalse {
			return refusal.New(machines.ServerNotReadyReason, "Waiting for the bootstrap data of Machine %s: %s", machine, c.Message)
		}
	}
	return nil
}

// snapshotSurvivesCleanup fails for a file in the data directory of an existing host. The restored server can get only a host whose
// cleanup has deleted that directory.
func snapshotSurvivesCleanup(s *scope) *refusal.Error {
	spec := &s.ControlPlane.Spec
	dataDir := s.serverConfig("").DataDir()
	kind := spec.MachineTemplate.Spec.InfrastructureRef.Kind
	existingHosts := kind == infrav1.MachineTemplateKind || kind == k0smotron.Kind+"Template"
	if !existingHosts || !strings.HasPrefix(path.Clean(spec.Restore.Snapshot), dataDir+"/") || len(s.Machines) == 0 {
		return nil
	}
	return refusal.New(snapshots.UnavailableReason, "Snapshot %s is in %s, which the cleanup of a host deletes. Copy the file to a different "+
		"directory, and request the restore with that path. %s", spec.Restore.Snapshot, dataDir, saveFirst)
}
