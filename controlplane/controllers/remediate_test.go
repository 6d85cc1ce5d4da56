package controllers

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
)

// reportUnhealthy patches a Machine with the conditions that a MachineHealthCheck sets on an unhealthy Machine.
func reportUnhealthy(t *testing.T, machine *clusterv1.Machine) {
	t.Helper()
	before := machine.DeepCopy()
	for _, conditionType := range []string{clusterv1.MachineHealthCheckSucceededCondition, clusterv1.MachineOwnerRemediatedCondition} {
		conditions.Set(machine, metav1.Condition{Type: conditionType, Status: metav1.ConditionFalse, Reason: "Test"})
	}
	require.NoError(t, env.Client.Status().Patch(context.Background(), machine, client.MergeFrom(before)))
}

func TestReconcile_ReplacesFirstServerThatNeverStarts(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.Remediation.MaxRetry = new(int32(1))
	})
	f.run(t, 2)
	first := f.listMachines(t)[0]
	reportUnhealthy(t, &first)
	f.run(t, 1)
	require.Empty(t, f.listMachines(t))
	require.NotNil(t, f.pendingRemediation())
	assert.Equal(t, first.Name, f.pendingRemediation().Machine)
	token := f.tokenValue(t)

	f.run(t, 3)
	listed := f.listMachines(t)
	require.Len(t, listed, 1)
	second := listed[0]
	require.NotNil(t, machines.RemediationFor(&second))
	assert.Equal(t, first.Name, machines.RemediationFor(&second).Machine)
	config := &bootstrapv1.KThreesConfig{}
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKeyFromObject(&second), config))
	assert.Equal(t, bootstrapv1.RoleReinit, config.Annotations[bootstrapv1.BootstrapRoleAnnotation])
	assert.Equal(t, token, f.tokenValue(t), "no new token")
	assert.Equal(t, first.Name, f.controlPlane.Status.LastRemediation.Machine)
	assert.Nil(t, f.pendingRemediation(), "the remediation ends when the replacement exists")

	// The remediation annotation survives metadata updates. The second failure counts as a retry, and the third exceeds maxRetry.
	f.run(t, 2)
	reportUnhealthy(t, &f.listMachines(t)[0])
	f.run(t, 3)
	third := f.listMachines(t)[0]
	require.NotNil(t, machines.RemediationFor(&third))
	assert.Equal(t, int32(1), machines.RemediationFor(&third).RetryCount)
	reportUnhealthy(t, &third)
	f.run(t, 3)
	listed = f.listMachines(t)
	require.Len(t, listed, 1)
	assert.Equal(t, third.Name, listed[0].Name)
	assert.Equal(t, controlplanev1.CannotBeRemediatedReason, conditions.GetReason(&listed[0], clusterv1.MachineOwnerRemediatedCondition))
	assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.RemediatingCondition), "spec.remediation.maxRetry")

	f.counter.Reset()
	f.run(t, 2)
	assert.Empty(t, f.counter.Writes(), "nothing is written while the remediation is blocked")
}
