package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/restore"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
)

var (
	errNoServerYet = errors.New("no server has been started yet")
	errPreviousCAs = errors.New("the server uses the previous CAs")
)

// remote returns the connection to the scope's workload cluster.
func (r *Reconciler) remote(s *scope) workload.Cluster {
	key := client.ObjectKeyFromObject(s.Cluster)
	return &workload.Remote{
		Cluster: s.Cluster, Cache: r.ClusterCache, NodeWatchers: []clustercache.Watcher{r.nodeWatcher(key), r.announcementWatcher(key)},
		GetSupervisor: func() (*k3s.Supervisor, error) {
			return s.memory.Credentials.Supervisor(s.Cluster, s.credentials.Certificates, s.record, s.now)
		},
		GetProber: func() (*etcdprobe.Prober, error) {
			return s.memory.Credentials.EtcdProber(s.Cluster, s.credentials.Certificates, s.record, s.now)
		},
	}
}

// readWorkload reads the workload cluster into the scope. It returns no error, because an unreachable cluster is normal.
func (r *Reconciler) readWorkload(ctx context.Context, s *scope) {
	hasEndpoint := s.Cluster.Spec.ControlPlaneEndpoint.IsValid()
	checksRestore := s.requestedRestore() != nil || restore.InTrial(s.record)
	if hasEndpoint && checksRestore {
		r.readRestoreFacts(ctx, s)
	}
	if hasEndpoint && len(s.Machines) > 0 && !s.record.GaveUp(s.Machines[s.record.Machine]) {
		r.observe(ctx, s)
		s.readSilentEndpoint(ctx)
	} else {
		s.workload = workload.Unreachable(errNoServerYet)
	}
	s.snapshotsSeen = s.memory.snapshotsSeen
	r.searchBucket(ctx, s)
	if hasEndpoint && checksRestore {
		r.findRequestedSnapshot(ctx, s)
	}
	// After a trial, the previous servers run until their Machines are gone.
	serversRun := restore.PhaseOf(s.record) == restore.EndingTrial && len(s.Machines) > 0
	switch since := &s.memory.unreachableSince; {
	case s.workload.NodesErr == nil && membersKnown(s) == nil:
		*since = time.Time{}
	case since.IsZero(), s.restore.EndpointResponds, serversRun:
		// The restore grace period measures how long the servers have been continuously unreachable, so restart it whenever the
		// endpoint responds.
		*since = s.now
	}
	s.unreachableSince = s.memory.unreachableSince
}

func (r *Reconciler) observe(ctx context.Context, s *scope) {
	state := s.state()
	w := &s.workload
	query := s.query(state.Phase)
	*w = workload.Observe(ctx, s.remote, query)
	s.omitRetiredNodes()
	if query.ServerCA != "" && w.NodesErr == nil && !s.record.Restores() && len(s.Machines) > 1 {
		s.readServerCAs(ctx, query.ServerCA)
	}
	if !w.Ready && state.Machine != "" {
		w.NodesErr = &bootingError{state: state, late: s.now.Sub(s.record.Time.Time) >= etcd.JoinTimeout, cause: w.NodesErr}
		w.MembersErr = w.NodesErr
	}
	if w.NodesErr != nil || !s.embeddedEtcd() {
		return
	}
	if w.MembersErr == nil {
		s.readSnapshots(ctx)
	}
	if s.record.Restores() {
		var nodes []corev1.Node
		if nodes, w.NodesErr = s.remote.AllNodes(ctx); w.NodesErr == nil {
			s.restore.StaleWorkers, w.NodesErr = s.StaleWorkerNodes(ctx, r.Client, nodes)
		}
	}
}

// query returns the options that determine what this reconcile reads from the workload cluster.
func (s *scope) query(phase initialization.Phase) workload.Query {
	deletesNext := len(s.Active()) > s.Replicas() || s.deletesBeforeCreating()
	q := workload.Query{
		Phase:             phase,
		ExternalDatastore: !s.embeddedEtcd(),
		// The CA hash has not been recorded yet after an operator upgrade or a migration from cluster-api-k3s. Fetch it from a
		// running server, because the user may have changed the CA Secret since the servers started.
		CAHash:      s.record.Certificates[certs.CAHashKey] == "",
		LeaseHolder: !s.mayReachRemovedServer() && deletesNext,
	}
	for name, machine := range s.Machines {
		if member := machine.Annotations[controlplanev1.EtcdMemberAnnotation]; name != s.record.Machine && member != "" {
			q.PreviousMembers = append(q.PreviousMembers, member)
		}
	}
	// The servers may be using old CAs in two cases, so check their server CA:
	//   - During a restore, because the snapshot may contain the CAs from before a rotation.
	//   - At the end of a rotation, because a server may still have the old CAs if it joined while the datastore was unavailable.
	rotationEnds := len(s.record.FormerCAs) > 0 && len(s.withPreviousCAs()) == 0
	mayUsePreviousCAs := s.record.Restores() || rotationEnds
	if set := s.credentials.Certificates; set != nil && mayUsePreviousCAs {
		q.ServerCA = set.Fingerprints()[string(certs.ServerCA)]
	}
	return q
}

// removedServerLifetime exceeds the time for which K3s keeps running after its etcd member was removed.
const removedServerLifetime = 15 * time.Second

// mayReachRemovedServer reports whether the cluster cache may be connected to a server that has just left etcd. Reads from that server
// hang, so optional ones would delay the removal of its pre-terminate hook.
func (s *scope) mayReachRemovedServer() bool {
	return s.now.Sub(s.memory.lastRemoval) < removedServerLifetime && len(s.Deleting()) > 0
}

// readServerCAs finds the servers that use the previous CAs although they were created during a CA rotation. The check at the
// endpoint reaches only one server.
func (s *scope) readServerCAs(ctx context.Context, serverCA string) {
	if !s.reachesEachServer() {
		return
	}
	servers := s.rotationServers()
	rotation.Probe(ctx, s.remote, servers, func(_ *rotation.Server, client workload.Server) error {
		bundle, err := client.CABundle(ctx)
		if err == nil && certs.CertificateOf(bundle, serverCA) == nil {
			return errPreviousCAs
		}
		return err
	})
	// Replacing the servers helps only if the datastore has the new CAs, which a server that uses them proves.
	anyCurrent := slices.ContainsFunc(servers, func(server rotation.Server) bool { return server.Err == nil })
	for _, server := range servers {
		switch isStale := errors.Is(server.Err, errPreviousCAs); {
		case isStale && anyCurrent:
			s.staleCAs = append(s.staleCAs, server.Name)
		case !isStale && server.Err != nil && !server.Leaving && s.unconfirmedCAs == nil:
			s.unconfirmedCAs = fmt.Errorf("probing Machine %s: %w", server.Name, server.Err)
		}
	}
	if s.unconfirmedCAs == nil || s.memory.unconfirmedSince.IsZero() {
		s.memory.unconfirmedSince = s.now
	}
}

// confirmationTimeout limits the wait for a server at the end of a CA rotation. The tunnel to a healthy server can fail permanently,
// for a cause that the spec does not show.
const confirmationTimeout = 10 * time.Minute

func (s *scope) awaitsCAConfirmation() bool {
	return s.unconfirmedCAs != nil && s.now.Sub(s.memory.unconfirmedSince) < confirmationTimeout
}

// reportEndOfCARotation warns if the CAs of a server were not checked.
func (r *Reconciler) reportEndOfCARotation(s *scope) {
	s.memory.unconfirmedSince = time.Time{}
	r.reportUnchecked(s, "each server uses the new CAs")
	if s.unconfirmedCAs != nil {
		r.event(s, corev1.EventTypeWarning, "ServersNotChecked", "Probe",
			"Could not check that each server uses the new CAs: %v. If that server has the previous CAs, restart its K3s", s.unconfirmedCAs)
	}
}

func (s *scope) reachesEachServer() bool {
	return operation.ReachesEachServer(s.Replicas(), s.serverConfig(""))
}

// reportUnchecked warns that an operation has omitted its check of each server, unless [scope.reachesEachServer].
func (r *Reconciler) reportUnchecked(s *scope, check string) {
	if len(s.Machines) > 1 && !s.reachesEachServer() {
		r.event(s, corev1.EventTypeWarning, "ServersNotChecked", "Probe",
			"Could not check that %s, because the K3s setting egress-selector-mode is pod. Check it on the servers", check)
	}
}

// serverConfig returns the K3s settings of a Machine's server, as far as they are known. If the Machine has no
// KThreesConfig, it returns the settings in the control plane's spec.
func (s *scope) serverConfig(machine string) k3s.Config {
	spec := &s.ControlPlane.Spec.KThreesConfigSpec
	if config := s.Configs[machine]; config != nil {
		spec = &config.Spec
	}
	return s.dropIns.ServerSettings(s.Cluster, spec)
}

// readSnapshots reads the list of etcd snapshots from K3s. If the list is unchanged, cannot be read or belongs to an emptied
// cluster, the scope keeps the snapshots from the snapshots annotation.
func (s *scope) readSnapshots(ctx context.Context) {
	if !s.servesRealData() {
		return
	}
	catalog := s.catalog()
	saves := s.memory.snapshotSaves.Load()
	current := catalog.Listing(s.workload.Nodes, s.ControlPlane.Annotations[controlplanev1.SnapshotsAnnotation], saves)
	upToDate := s.memory.snapshotListing.Covers(current) && !s.needsAllSnapshots()
	if upToDate {
		s.memory.snapshotsSeen = s.now
	}
	if s.mayReachRemovedServer() || upToDate {
		return
	}
	listed, err := s.remote.Snapshots(ctx, s.ControlPlane)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to list the etcd snapshots", "cause", err.Error())
		return
	}
	s.memory.snapshotDigest.Store(snapshots.Digest(listed))
	s.snapshots = s.withoutMislabeled(catalog.Merge(listed, s.etcd()))
	s.snapshotsListed = true
	s.memory.snapshotsSeen = s.now
	// The listing includes the annotation that this reconcile will save, so the snapshots are listed again if that write is lost.
	if annotation, err := snapshot.Annotation(s.snapshots); err == nil {
		s.memory.snapshotListing = catalog.Listing(s.workload.Nodes, annotation, saves)
	}
}

// needsAllSnapshots reports whether an operation may look for a snapshot that is too old to be in the snapshots annotation.
func (s *scope) needsAllSnapshots() bool {
	return s.requestedRestore() != nil || s.record.Restores() || s.rotation.record.Active() || s.inPlace.record.Active() || len(s.memory.waiting) > 0
}

// bootingError indicates that the server that initializes or restores the cluster does not accept requests yet. Its message can
// be used in a condition as is.
type bootingError struct {
	state initialization.State
	// late is true if the server has exceeded its expected startup time. Only then does the message include the underlying error,
	// which changes constantly during a normal boot.
	late  bool
	cause error
}

func (e *bootingError) Error() string {
	if e.late {
		return fmt.Sprintf("%s. The server is still unreachable: %v", bootingMessage(e.state), e.cause)
	}
	return bootingMessage(e.state)
}

// Unwrap returns the error of the last probe.
func (e *bootingError) Unwrap() error { return e.cause }

func bootingMessage(state initialization.State) string {
	if state.Phase == initialization.Restoring {
		return fmt.Sprintf("Waiting for Machine %s to restore the cluster from the snapshot", state.Machine)
	}
	return fmt.Sprintf("Waiting for the first server, Machine %s, to start", state.Machine)
}

// inGracePeriod reports whether the workload cluster became unreachable so recently that conditions keep their last known state.
func (s *scope) inGracePeriod() bool {
	return !s.unreachableSince.IsZero() && s.now.Sub(s.unreachableSince) < s.grace.remoteConditions
}
