package workertoken

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

// recordRestore records a restore with the given result, which is empty while it runs.
func (f *fixture) recordRestore(result initialization.RestoreResult) {
	f.Helper()
	value, err := (&initialization.Record{Restore: &initialization.Restore{Snapshot: "s", Result: result}}).Annotation()
	require.NoError(f, err)
	f.update(f.controlPlane, func() { f.controlPlane.Annotations[controlplanev1.InitializedAnnotation] = value })
}

// reportNode sets the reason of the condition with which Cluster API describes the Node.
func (f *fixture) reportNode(reason string) {
	f.updateStatus(f.machine, func() {
		conditions.Set(f.machine, metav1.Condition{Type: clusterv1.MachineNodeReadyCondition, Status: metav1.ConditionUnknown, Reason: reason})
	})
}

func (f *fixture) createNode(providerID string) *corev1.Node {
	node := &corev1.Node{Name: f.machine.Namespace, Spec: corev1.NodeSpec{ProviderID: providerID}}
	env.Create(f, node)
	return node
}

func (f *fixture) isHeld() bool {
	_, held := f.machine.Annotations[clusterv1.MachineSkipRemediationAnnotation]
	return held
}

// restoring starts a restore while the cluster is unreachable.
func (f *fixture) restoring() *fixture {
	f.Helper()
	f.disconnect()
	f.reportNode(clusterv1.MachineNodeConnectionDownReason)
	f.recordRestore("")
	f.reconcile(bootstrapv1.JoinTokenRevokedReason)
	f.restart(env.Client, env.Client)
	return f
}

// reopenedByRestore completes a restore whose snapshot lacks the Node.
func (f *fixture) reopenedByRestore() *fixture {
	f.Helper()
	f.reportNode(clusterv1.MachineNodeDeletedReason)
	f.recordRestore(initialization.RestoreCompleted)
	require.Equal(f, retryInterval, f.reconcile(bootstrapv1.JoinTokenValidReason))
	f.requireValidFor(15 * time.Minute)
	return f
}

func TestReconcile_RestoreReopensTheTokenUntilTheNodeIsBack(t *testing.T) {
	t.Parallel()
	f := newFixture(t).joined().restoring()
	require.True(t, f.isHeld(), "before the restored server starts")
	f.reportNode(clusterv1.MachineNodeDeletedReason)
	f.skip(time.Hour)
	f.reconcile(bootstrapv1.WaitingForWorkloadClusterReason)
	require.Nil(t, f.remote(), "before the restore has completed")

	f.reopenedByRestore()
	node := f.createNode("")
	f.reconcile(bootstrapv1.JoinTokenValidReason)
	env.Refresh(t, node)
	assert.Equal(t, f.machine.Spec.ProviderID, node.Spec.ProviderID)
	assert.True(t, f.isHeld(), "until Cluster API has found the Node")

	f.reportNode(clusterv1.MachineNodeNotReadyReason)
	f.reconcile(bootstrapv1.JoinTokenRevokedReason)
	assert.Nil(t, f.remote())
	assert.False(t, f.isHeld())
	f.requireRest(bootstrapv1.JoinTokenRevokedReason)

	f.remove(node)
	f.reportNode(clusterv1.MachineNodeDeletedReason)
	f.reconcile(bootstrapv1.WorkerLockedOutReason)
	assert.Nil(t, f.remote(), "a restore reopens the token once")
}

func TestReconcile_RestoreReopensTheTokenFor15Minutes(t *testing.T) {
	t.Parallel()
	f := newFixture(t).joined().restoring()
	f.recordRestore(initialization.RestoreCompleted)
	f.disconnect()
	f.skip(time.Hour)
	f.reconcile(bootstrapv1.WaitingForWorkloadClusterReason)
	f.restart(env.Client, env.Client)
	f.reopenedByRestore()

	f.skip(14 * time.Minute)
	f.reconcile(bootstrapv1.JoinTokenValidReason)
	f.requireValidFor(time.Minute)
	f.skip(time.Minute)
	f.reconcile(bootstrapv1.WorkerLockedOutReason)
	assert.False(t, f.isHeld())
	f.requireRest(bootstrapv1.WorkerLockedOutReason)
}

func TestReconcile_RestoreAfterARecoveryWithoutStatusReopensTheToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t).joined().restoring()
	f.move()
	f.recordRestore(initialization.RestoreCompleted)
	f.reconcile(bootstrapv1.JoinTokenValidReason)
	f.requireValidFor(15 * time.Minute)

	f.createNode(f.machine.Spec.ProviderID)
	f.reconcile(bootstrapv1.JoinTokenRevokedReason)
	assert.Nil(t, f.remote())
}

func TestReconcile_RestoreKeepsTheTokenRevokedUnlessItRemovedTheNode(t *testing.T) {
	t.Parallel()
	const revoked, lockedOut = bootstrapv1.JoinTokenRevokedReason, bootstrapv1.WorkerLockedOutReason
	for name, tc := range map[string]struct {
		before, during func(*fixture)
		result         initialization.RestoreResult
		reason         string
	}{
		"the snapshot has the Node and its token": {during: func(f *fixture) {
			f.createNode(f.machine.Spec.ProviderID)
			remote := &remoteToken{client: env.Client, token: f.token()}
			require.NoError(f, remote.setExpiry(f.Context(), f.machine, start.Add(lifetime)))
		}, result: initialization.RestoreCompleted, reason: revoked},
		"the user had deleted the Node": {before: func(f *fixture) {
			f.reportNode(clusterv1.MachineNodeDeletedReason)
			f.reconcile(lockedOut)
		}, during: func(f *fixture) { f.reportNode(clusterv1.MachineNodeDeletedReason) }, result: initialization.RestoreCompleted, reason: lockedOut},
		"the restore was refused": {during: func(*fixture) {}, result: initialization.RestoreRefused, reason: revoked},
		"the Machine is being deleted": {during: func(f *fixture) {
			f.update(f.machine, func() { f.machine.Finalizers = []string{clusterv1.MachineFinalizer} })
			f.remove(f.machine)
		}, result: initialization.RestoreCompleted, reason: revoked},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t).joined()
			if tc.before != nil {
				tc.before(f)
			}
			tc.during(f.restoring())
			f.recordRestore(tc.result)
			f.reconcile(tc.reason)
			assert.Nil(t, f.remote())
			assert.False(t, f.isHeld())
			f.requireRest(tc.reason)
		})
	}
}

func TestReconcile_RestoreKeepsTheUsersSkipRemediationAnnotation(t *testing.T) {
	t.Parallel()
	f := newFixture(t).joined()
	f.update(f.machine, func() { f.machine.Annotations = map[string]string{clusterv1.MachineSkipRemediationAnnotation: ""} })
	f.restoring().reopenedByRestore().skip(lifetime)
	f.reconcile(bootstrapv1.WorkerLockedOutReason)
	assert.Equal(t, map[string]string{clusterv1.MachineSkipRemediationAnnotation: ""}, f.machine.Annotations)
}
