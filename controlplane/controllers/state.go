package controllers

import (
	"sync"
	"sync/atomic"
	"time"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
)

// These constants identify the operations whose backoff is tracked in [lifecycle.Memory.Retries]. The removal of an etcd member is
// tracked under the member's name.
const (
	createMachineOperation = "Machine/"

	// savedSnapshotOperation is followed by a snapshot's name. It keeps that snapshot from being saved again before K3s lists it.
	savedSnapshotOperation = "Snapshot/saved/"

	// failedSnapshotOperation marks a failure: [lifecycle.Memory.Retries] has an entry with this key if the last attempt to save a
	// snapshot failed. A successful attempt deletes the entry.
	failedSnapshotOperation = "Snapshot/failed"
)

// clusterState holds everything that the reconciler keeps in memory for one cluster. The goroutine that saves a snapshot may access
// only the Retries, savingSnapshot and snapshotSaves fields.
type clusterState struct {
	lifecycle.Memory

	savingSnapshot atomic.Bool

	// snapshotSaves counts the finished snapshot requests, and snapshotListing describes when the snapshots were last listed.
	snapshotSaves   atomic.Int64
	snapshotListing snapshots.Listing

	// snapshotsSeen is when the record of the snapshots last agreed with K3s' list. lastSearch is the last search of the bucket.
	snapshotsSeen time.Time
	lastSearch    lastSearch

	// snapshotDigest is the [snapshots.Digest] of the last list. [Reconciler.snapshotsChanged] reads it outside the reconcile.
	snapshotDigest atomic.Uint64

	// parsedRecord is the initialization record of the control plane with the resourceVersion recordVersion.
	recordVersion string
	parsedRecord  initialization.Parsed

	// background tracks the goroutine that saves a snapshot, so that the simulation can wait for it.
	background sync.WaitGroup

	// rotationResults holds the results of the running token rotation's steps, or is nil.
	rotationResults rotation.Results

	dataSize dataSize

	// resyncs is also used outside the reconcile, by a predicate.
	resyncs resyncFilter

	// removalBase is the resourceVersion that a Node had before the last request to remove an etcd member, or empty.
	removalBase string
	// lastRemoval is the time of that request.
	lastRemoval time.Time

	// unconfirmedSince is when a server first failed to confirm its CAs at the end of a rotation.
	unconfirmedSince time.Time

	// lastTaskEnds has the time from which each task of a deleted server is no longer tried.
	lastTaskEnds map[lastTaskKey]time.Time

	// lastStep is when an operation last completed a step.
	lastStep time.Time

	// updateResult is the result of the last action of an in-place update.
	updateResult inplace.Result

	// prefetchedDuring is the ID of the last in-place update during which the next server pulled its task image.
	prefetchedDuring string

	// unreachableSince is when reading the workload cluster started to fail, or zero if the last read succeeded.
	unreachableSince time.Time

	// probesInterruptedSince is the time since which every reconcile had an interrupted probe of an etcd member, or zero.
	probesInterruptedSince time.Time

	// restingProbes holds the health of the etcd members in the reconcile at probedAt. It is nil unless etcd was at rest.
	restingProbes etcdprobe.Results
	probedAt      time.Time

	// probesUrgent is true if that reconcile found an operation or a problem of etcd.
	probesUrgent bool

	// probesUnsupported is true if some member could not be probed at the last attempt.
	probesUnsupported bool

	// These times limit two actions to once per hour: emitting the RecordsNotCopied warning event, and searching for orphaned
	// KThreesConfigs and infrastructure machines. Each is the earliest time at which the action may run again.
	nextRecordsWarning, nextCleanup time.Time

	// waiting lists the changes that preflight checks blocked in the previous reconcile. [Reconciler.reportWaits] uses the list
	// to avoid repeating an event or a log line.
	waiting []blockedChange
}

// record returns the initialization record of a control plane that is unchanged since it was read. It decodes the record once for
// each resourceVersion, so the caller must not modify it. The annotation alone is not a sufficient key, because a record of
// v0.1.0 also depends on other fields.
func (c *clusterState) record(controlPlane *controlplanev1.KThreesControlPlane) initialization.Parsed {
	if version := controlPlane.ResourceVersion; version != c.recordVersion || version == "" {
		c.recordVersion = version
		c.parsedRecord = initialization.Parse(controlPlane)
	}
	return c.parsedRecord
}

// inBurst reports whether the cluster is exempt from Cluster API's rate limit, which would delay each of an operation's many steps.
// A stuck operation is not exempt.
func (c *clusterState) inBurst(now time.Time) bool { return now.Sub(c.lastStep) < burstTime }
