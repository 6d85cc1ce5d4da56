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

// Operations in [clusterState.retries]. The removal of an etcd member is tracked under the member's name.
const (
	createMachineOperation = "Machine/"
	uploadCAsOperation     = "CertificateAuthorities/"
	saveSnapshotOperation  = "Snapshot/"

	// failedSnapshotOperation has an entry for as long as the last attempt to save a snapshot was a failure.
	failedSnapshotOperation = "Snapshot/failed"
)

// clusterState is everything that the reconciler keeps in memory for one cluster. It only saves requests and delays retries, so
// losing it in a restart is safe. The goroutine that saves a snapshot may use only retries and savingSnapshot.
type clusterState struct {
	cluster, controlPlane types.UID

	credentials    credentials.Memory
	takeovers      clustersecret.Takeovers
	retries        backoff.Retries
	savingSnapshot atomic.Bool
	background     sync.WaitGroup

	// recordsRevision is the last revision that was written to the records Secret.
	recordsRevision int64

	// unreachableSince is when the workload cluster could first not be read completely, or zero if it can be read.
	unreachableSince time.Time

	// nextRecordsWarning and nextCleanup limit a warning and the search for unclaimed objects to once per hour.
	nextRecordsWarning, nextCleanup time.Time

	// waiting is what the previous reconcile waited for, which is not reported again.
	waiting []blockedChange
}

// clusterStates holds the state of each cluster by the key of its control plane. The zero value is ready to use.
type clusterStates struct{ states sync.Map }

// of returns the state of a cluster. It starts a new one if the Cluster or the control plane was recreated.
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
