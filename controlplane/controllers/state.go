package controllers

import (
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/controlplane/internal/backoff"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// These are the keys of [clusterState.retries]. In addition, the name of an etcd member is the key for retrying its removal.
const (
	createMachineOperation = "Machine/"
	uploadCAsOperation     = "CertificateAuthorities/"
	saveSnapshotOperation  = "Snapshot/"

	// failedSnapshotOperation is a key that is present only while the most recent attempt to save a snapshot has failed.
	failedSnapshotOperation = "Snapshot/failed"
)

// clusterState holds everything that the reconciler keeps in memory for one cluster. It serves only to avoid repeated requests
// and to delay retries, so it is safe to lose in a restart. The goroutine that saves a snapshot may access only the retries and
// savingSnapshot fields.
type clusterState struct {
	cluster, controlPlane types.UID

	credentials    credentials.Memory
	takeovers      clustersecret.Takeovers
	retries        backoff.Retries
	savingSnapshot atomic.Bool
	background     sync.WaitGroup

	// recordsRevision is the revision that this process last wrote to the Secret that backs up the state annotations.
	recordsRevision int64

	// unreachableSince is when reading the workload cluster started to fail, or zero if the last read succeeded.
	unreachableSince time.Time

	// nextRecordsWarning is the earliest time for the next RecordsNotCopied event, and nextCleanup is the earliest time for the
	// next search for objects without a Machine. Both are limited to once per hour.
	nextRecordsWarning, nextCleanup time.Time

	// waiting lists the checks that failed in the previous reconcile, so that they are not reported again.
	waiting []blockedChange
}

// clusterStates holds the state of each cluster by the key of its control plane. The zero value is ready to use.
type clusterStates struct{ states sync.Map }

// of returns the in-memory state of a cluster. It resets the state if the Cluster or the control plane was recreated.
func (c *clusterStates) of(cluster, controlPlane client.Object) *clusterState {
	key := client.ObjectKeyFromObject(controlPlane)
	if value, found := c.states.Load(key); found {
		if state := value.(*clusterState); state.cluster == cluster.GetUID() && state.controlPlane == controlPlane.GetUID() {
			return state
		}
		c.drop(key)
	}
	state := &clusterState{cluster: cluster.GetUID(), controlPlane: controlPlane.GetUID()}
	c.states.Store(key, state)
	return state
}

// drop discards the state of a cluster and closes its connections.
func (c *clusterStates) drop(controlPlane client.ObjectKey) {
	if value, found := c.states.LoadAndDelete(controlPlane); found {
		value.(*clusterState).credentials.Close()
	}
}
