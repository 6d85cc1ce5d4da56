package controllers

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/hostpool"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/records"
	"github.com/capk3s/capk3s/controlplane/internal/restore"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// scope holds everything that one reconcile has read. It is fully populated before the planning functions run.
type scope struct {
	machines.Group

	now   time.Time
	grace gracePeriods

	// These fields are only for code that performs I/O. Planning functions must be pure and must not use them.
	memory     *clusterState
	remote     workload.Cluster
	probeTurns *isolation.Turns

	// expiring maps each server and worker whose recorded certificates expire soon to whether it renews them by itself.
	expiring map[string]bool

	// records saves the control plane's state annotations and backs them up to a Secret. It is nil until loadRecords has run.
	records *records.Store

	// These fields hold the decoded initialization record annotation. The record field is never nil: it is empty if the
	// annotation is missing or invalid. Treat it as read-only, and use draftRecord to get a copy.
	parsed initialization.Parsed
	record *initialization.Record

	// liveFacts holds the Cluster, the control plane and the Machines as read from the API server, bypassing the cache.
	// [Reconciler.confirmNotStarted] reads them only if the cached objects show that initialization has not started. Otherwise
	// liveFacts is nil.
	liveFacts *initialization.Facts

	// dropIns holds the K3s config drop-in files whose content comes from Secrets.
	dropIns speccheck.DropIns

	// datastoreChanged is true if the running servers use embedded etcd and the spec selects an external datastore, or vice
	// versa.
	datastoreChanged bool

	// These fields are copied from [clusterState] at the start of the reconcile.
	retries        map[string]backoff.Retry
	savingSnapshot bool
	removalBase    string
	lastTaskEnds   map[lastTaskKey]time.Time

	credentials credentials.Result

	// tokenSupplied is true if a cluster that appears to be new has an external datastore, and a token that may open data in it.
	tokenSupplied bool

	// proxy is the value of spec.proxyURLFrom.
	proxy    credentials.Proxy
	workload workload.Observation
	restore  restore.Facts
	rotation rotationFacts
	inPlace  inPlaceFacts

	rendering rendering
	dataSize  dataSize

	// hosts is nil unless the servers use existing hosts, and a rollout or a restore is about to delete one.
	hosts *hostpool.Pool

	// volumes is empty unless a rollout, a scale-down or a restore may delete a server whose local volumes are protected.
	volumes localVolumes

	// retiredNodes holds the Nodes of the retired servers, by the name of the Machine.
	retiredNodes map[string]*corev1.Node

	// probes holds the health that the etcd members reported. probesInterruptedSince is copied from [clusterState].
	probes                 etcdprobe.Results
	probesInterruptedSince time.Time

	// staleCAs lists the Machines that were created during a CA rotation but use the previous CAs. It is read only when the
	// rotation has replaced all older Machines.
	staleCAs []string

	// unconfirmedCAs says why the CAs of a server could not be read at that time. It is nil if all servers have responded.
	unconfirmedCAs error

	// unreachableSince is when the workload cluster became unreachable, or zero if the last read succeeded.
	unreachableSince time.Time

	// snapshots lists the known etcd snapshots, newest first. If snapshotsListed is true, the list was read from K3s in this
	// reconcile. Otherwise it comes from the control plane's snapshots annotation, which has only the newest ones.
	snapshots       []snapshot.Snapshot
	snapshotsListed bool

	// bucketSearch is nil unless a restore is about to resolve "latest". snapshotsSeen is copied from [clusterState].
	bucketSearch  *snapshots.BucketSearch
	snapshotsSeen time.Time

	// tokenHashes lists the hashes of all server tokens that the cluster has used. It is nil if they are unknown.
	tokenHashes []string
}

// newScope returns a scope for a control plane and its Machines. It loads the cluster's in-memory state and decodes the
// annotations that record the initialization, the token rotation and the in-place update.
func (r *Reconciler) newScope(group machines.Group) *scope {
	s := &scope{Group: group, now: r.now(), grace: r.gracePeriods(), memory: r.states.Of(group.Cluster, group.ControlPlane), probeTurns: r.probeTurns}
	// Read savingSnapshot before retries. The goroutine that saves a snapshot stores its outcome in retries and then clears
	// savingSnapshot. If this reconcile read retries first, it could miss the outcome and still see the flag cleared.
	s.savingSnapshot = s.memory.savingSnapshot.Load()
	s.retries = s.memory.Retries.All(s.now)
	s.removalBase = s.memory.removalBase
	s.lastTaskEnds = s.memory.lastTaskEnds
	s.rotation.enabled = r.TokenRotation
	s.rotation.results = s.memory.rotationResults
	s.inPlace.enabled = r.InPlaceUpdates
	s.inPlace.result = s.memory.updateResult
	s.setRecords(s.memory.record(s.ControlPlane))
	return s
}

// readScope reads the objects in the management cluster.
func (r *Reconciler) readScope(ctx context.Context, cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane) (*scope, error) {
	group, err := machines.Read(ctx, r.Client, r.APIReader, cluster, controlPlane)
	if err != nil {
		return nil, err
	}
	s := r.newScope(group)
	s.remote = r.remote(s)
	return s, r.readDropIns(ctx, s)
}

// parseRecord decodes the control plane's annotations again after they were changed in memory.
func (s *scope) parseRecord() { s.setRecords(initialization.Parse(s.ControlPlane)) }

func (s *scope) setRecords(parsed initialization.Parsed) {
	s.rotation.record = rotation.Parse(s.ControlPlane.Annotations[controlplanev1.TokenRotationAnnotation])
	s.inPlace.record = inplace.Parse(s.ControlPlane.Annotations[controlplanev1.InPlaceUpdateAnnotation])
	s.parsed = parsed
	if s.record = s.parsed.Record; s.record == nil {
		s.record = &initialization.Record{Time: s.ControlPlane.CreationTimestamp}
	}
}

// draftRecord returns a copy of the initialization record for the caller to modify. The copy shares its maps and slices with the
// original, so replace them instead of changing them in place.
func (s *scope) draftRecord() *initialization.Record {
	draft := *s.record
	if draft.Restore != nil {
		draft.Restore = new(*draft.Restore)
	}
	return &draft
}

// loadRecords restores the control plane's state annotations from their backup Secret if they were removed or reverted. It must
// run before anything is decided based on those annotations.
func (r *Reconciler) loadRecords(ctx context.Context, s *scope) error {
	s.records = &records.Store{Keeper: r.keeper(s), Written: &s.memory.RecordsRevision}
	repaired, err := s.records.Load(ctx)
	if err != nil {
		return err
	}
	if repaired {
		s.parseRecord()
	}
	s.findSnapshotFolder()
	// An invalid snapshots annotation is ignored. It will be overwritten the next time the snapshots are listed.
	recorded, _ := snapshot.RecordOf(s.ControlPlane)
	s.tokenHashes = snapshot.TokenHashes(ctx, r.Client, client.ObjectKeyFromObject(s.Cluster))
	s.snapshots = s.withoutMislabeled(snapshot.WithTokens(recorded, s.tokenHashes))
	// Warn if the backup Secret belongs to a different owner. Skip the warning if RetryAfter is set, which means that the owner
	// was deleted and the Secret will soon be garbage collected.
	if foreign := s.records.Foreign(); foreign != nil && foreign.RetryAfter == 0 && !s.now.Before(s.memory.nextRecordsWarning) {
		s.memory.nextRecordsWarning = s.now.Add(time.Hour)
		r.event(s, corev1.EventTypeWarning, "RecordsNotCopied", "Record",
			"The control plane's state annotations cannot be backed up to a Secret, so kubectl replace would lose them. %s", foreign.Message)
	}
	return nil
}

// embeddedEtcd reports whether the running servers use embedded etcd, even if the spec now selects a different datastore. CRD
// validation cannot reject such a change if it is made in a K3s config drop-in file.
func (s *scope) embeddedEtcd() bool {
	embeddedInSpec := !k3s.UsesDatastore(&s.ControlPlane.Spec.KThreesConfigSpec)
	if s.datastoreChanged {
		return !embeddedInSpec
	}
	return embeddedInSpec
}

// etcd returns an [etcd.View] of the Machines, Nodes and etcd members that this reconcile has observed.
func (s *scope) etcd() *etcd.View {
	w := &s.workload
	return &etcd.View{
		Now: s.now, External: !s.embeddedEtcd(), Initialized: s.initialized(), Machines: s.Machines, InfraMachines: s.InfraMachines,
		Nodes: w.Nodes, NodesErr: w.NodesErr, Members: w.Members, MembersErr: w.MembersErr, LeaseHolder: w.LeaseHolder,
		Probes: s.probes, InterruptedSince: s.probesInterruptedSince, Restarting: s.restartingServers(),
	}
}

// catalog returns a [snapshots.Catalog] of the cluster's known etcd snapshots.
func (s *scope) catalog() *snapshots.Catalog {
	request := s.rotationRequest()
	restoreNotStarted := !s.record.Restores() || s.requestedRestore() != nil
	return &snapshots.Catalog{
		Group: &s.Group, Record: s.record, Now: s.now, Known: s.snapshots, Token: s.credentials.Token, TokenHashes: s.tokenHashes,
		Search: s.bucketSearch, ListSeen: s.snapshotsSeen,
		// Once a restore has started, the Secret must really hold the snapshot's token.
		SwitchesToken: request.SwitchesToken() && restoreNotStarted,
	}
}

// desired returns a builder for the desired state of the control plane's Machines.
func (s *scope) desired() *machines.Desired {
	desired := &machines.Desired{Group: &s.Group, Etcd: s.etcd(), Record: s.record}
	if update := s.inPlace.record; update.Exclusive(s.now) {
		desired.Updating = update.Machine
	}
	return desired
}
