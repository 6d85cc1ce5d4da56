package controllers

import (
	"context"
	"fmt"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/bootstrap/kubeadm/pkg/locking"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// lockRetry is the requeue interval while a server waits for the init lock. The lock's ConfigMap is polled rather than watched,
// because the lock is only contended while the first server starts.
const lockRetry = 10 * time.Second

// takeInitLock acquires the lock that allows only one server to initialize the cluster. The lock is an extra safeguard, because
// the control plane controller already assigns the init role to only one Machine.
func (r *Reconciler) takeInitLock(ctx context.Context, s *scope) error {
	servers, err := r.listServers(ctx, s.cluster)
	if err != nil {
		return err
	}
	if r := noOtherFirstServer(s, servers.Items); r != nil {
		return r
	}
	if locking.NewControlPlaneInitMutex(r.Client).Lock(ctx, s.cluster, s.owner.machine()) {
		return nil
	}
	return refusal.Wait(bootstrapv1.WaitingForInitLockReason, "Waiting for the init lock of Cluster %s (ConfigMap %s-lock), which a different Machine holds",
		s.cluster.Name, s.cluster.Name).RetryIn(lockRetry)
}

// releaseInitLock releases the init lock once the control plane is initialized. Each attempt costs an API request, so the lock is
// released only once per KThreesConfig.
func (r *Reconciler) releaseInitLock(ctx context.Context, s *scope) error {
	// Release the lock when reconciling any server that does not have the join role. This includes servers with no role
	// annotation: the cluster-api-k3s provider created those servers, and may have left the lock in place.
	if !s.owner.controlPlane || legacy.BootstrapRole(s.config) == bootstrapv1.RoleJoin ||
		!conditions.IsTrue(s.cluster, clusterv1.ClusterControlPlaneInitializedCondition) {
		return nil
	}
	key := client.ObjectKeyFromObject(s.config)
	if uid, _ := r.initLocksReleased.Load(key); uid == s.config.UID {
		return nil
	}
	if !locking.NewControlPlaneInitMutex(r.Client).Unlock(ctx, s.cluster) {
		return fmt.Errorf("failed to release the init lock of Cluster %s", s.cluster.Name)
	}
	r.initLocksReleased.Store(key, s.config.UID)
	return nil
}
