package controllers

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/backoff"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/records"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/speccheck"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/snapshot"
)

// scope is the input of one reconcile's planners. It is filled completely before they run.
type scope struct {
	machines.Group

	now   time.Time
	grace gracePeriods

	// memory and remote are for the code that reads and writes. Planners must not use them.
	memory *clusterState
	remote workload.Cluster

	// records stores the control plane's records. It is nil until loadRecords has run.
	records *records.Store

	// parsed is the decoded initialization record. record is the same record, or an empty one if it is missing or invalid.
	// Planners must not modify it: see draftRecord.
	parsed initialization.Parsed
	record *initialization.Record

	// liveFacts are read without a cache if the cluster appears to be new, and are nil otherwise.
	liveFacts *initialization.Facts

	// dropIns has the content of the K3s drop-in files that come from Secrets.
	dropIns speccheck.DropIns

	// datastoreChanged is true if the spec and the running servers disagree about using an external datastore.
	datastoreChanged bool

	// retries is a copy of [clusterState.retries], and savingSnapshot of [clusterState.savingSnapshot].
	retries        map[string]backoff.Retry
	savingSnapshot bool

	credentials credentials.Result
	workload    workload.Observation
	restore     restoreFacts

	// unreachableSince is when the workload cluster could first not be read completely, or zero if it can be read.
	unreachableSince time.Time

	// snapshots are the known snapshots, newest first. They come from K3s if snapshotsListed is true, and else from the record.
	snapshots       []snapshot.Snapshot
	snapshotsListed bool

	// tokenHashes identify all server tokens that the cluster has used, or are nil if that is unknown.
	tokenHashes []string
}

// newScope returns the scope for a Group, with the cluster's in-memory state and its parsed record.
func (r *Reconciler) newScope(group machines.Group) *scope {
	s := &scope{Group: group, now: r.now(), grace: r.gracePeriods(), memory: r.states.of(group.Cluster, group.ControlPlane)}
	// The flag is read first: once it is false, the retries have the result of the last snapshot.
	s.savingSnapshot = s.memory.savingSnapshot.Load()
	s.retries = s.memory.retries.All(s.now)
	s.parseRecord()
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

func (s *scope) parseRecord() {
	s.parsed = initialization.Parse(s.ControlPlane)
	if s.record = s.parsed.Record; s.record == nil {
		s.record = &initialization.Record{Time: s.ControlPlane.CreationTimestamp}
	}
}

// draftRecord returns a copy of the record that a planner can modify. Its maps and slices must be replaced, not changed.
func (s *scope) draftRecord() *initialization.Record {
	draft := *s.record
	if draft.Restore != nil {
		draft.Restore = new(*draft.Restore)
	}
	return &draft
}

// loadRecords repairs the control plane's records from the records Secret. It must run before any decision uses a record.
func (r *Reconciler) loadRecords(ctx context.Context, s *scope) error {
	s.records = &records.Store{Keeper: r.keeper(s), Written: &s.memory.recordsRevision}
	repaired, err := s.records.Load(ctx)
	if err != nil {
		return err
	}
	if repaired {
		s.parseRecord()
	}
	// An invalid snapshots record is ignored, and is overwritten the next time K3s lists the snapshots.
	recorded, _ := snapshot.RecordOf(s.ControlPlane)
	s.tokenHashes = snapshot.TokenHashes(ctx, r.Client, client.ObjectKeyFromObject(s.Cluster))
	s.snapshots = snapshot.WithTokens(recorded, s.tokenHashes)
	// A refusal with a retry time needs no warning, because the garbage collector is about to delete that Secret.
	if foreign := s.records.Foreign(); foreign != nil && foreign.RetryAfter == 0 && !s.now.Before(s.memory.nextRecordsWarning) {
		s.memory.nextRecordsWarning = s.now.Add(time.Hour)
		r.event(s, corev1.EventTypeWarning, "RecordsNotCopied", "Record",
			"The control plane's records are stored only in its annotations, which kubectl replace removes. %s", foreign.Message)
	}
	return nil
}

// embeddedEtcd reports whether the running servers use embedded etcd. The CRD cannot reject a datastore change in a drop-in
// file, and such a change must not disable the protection of the running etcd.
func (s *scope) embeddedEtcd() bool {
	return k3s.UsesDatastore(&s.ControlPlane.Spec.KThreesConfigSpec) == s.datastoreChanged
}

// etcd returns the view of the servers and their etcd members.
func (s *scope) etcd() *etcd.View {
	w := &s.workload
	return &etcd.View{
		Now: s.now, External: !s.embeddedEtcd(), Initialized: s.initialized(), Machines: s.Machines,
		Nodes: w.Nodes, NodesErr: w.NodesErr, Members: w.Members, MembersErr: w.MembersErr, LeaseHolder: w.LeaseHolder,
	}
}

// catalog returns the view of the cluster's snapshots.
func (s *scope) catalog() *snapshots.Catalog {
	return &snapshots.Catalog{Group: &s.Group, Record: s.record, Now: s.now, Known: s.snapshots, Token: s.credentials.Token, TokenHashes: s.tokenHashes}
}

// desired returns the desired state of the Machines.
func (s *scope) desired() *machines.Desired {
	return &machines.Desired{Group: &s.Group, Etcd: s.etcd(), Record: s.record}
}
