package controllers

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	"sigs.k8s.io/cluster-api/feature"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// What changes in place is no reason for a rollout, and is written to the Machines that there are.
func TestDesiredMachine_TakesOverWhatChangesInPlace(t *testing.T) {
	gate := clusterv1.MachineReadinessGate{ConditionType: "MyGate"}
	etcdGate := clusterv1.MachineReadinessGate{ConditionType: controlplanev1.MachineEtcdMemberHealthyCondition}
	taint := clusterv1.MachineTaint{Key: "a", Value: "b", Effect: corev1.TaintEffectNoSchedule, Propagation: clusterv1.MachineTaintPropagationAlways}
	cases := []struct {
		name   string
		change func(*controlplanev1.KThreesControlPlaneMachineTemplate)
		check  func(*testing.T, *clusterv1.Machine)
	}{
		{
			name: "labels and annotations",
			change: func(m *controlplanev1.KThreesControlPlaneMachineTemplate) {
				m.ObjectMeta.Labels = map[string]string{"a": "b"}
			},
			check: func(t *testing.T, m *clusterv1.Machine) { assert.Equal(t, "b", m.Labels["a"]) },
		},
		{
			name: "timeouts",
			change: func(m *controlplanev1.KThreesControlPlaneMachineTemplate) {
				m.Spec.Deletion.NodeDrainTimeoutSeconds = ptr.To[int32](1)
				m.Spec.Deletion.NodeVolumeDetachTimeoutSeconds = ptr.To[int32](2)
				m.Spec.Deletion.NodeDeletionTimeoutSeconds = ptr.To[int32](3)
			},
			check: func(t *testing.T, m *clusterv1.Machine) {
				assert.Equal(t, clusterv1.MachineDeletionSpec{
					NodeDrainTimeoutSeconds: ptr.To[int32](1), NodeVolumeDetachTimeoutSeconds: ptr.To[int32](2), NodeDeletionTimeoutSeconds: ptr.To[int32](3),
				}, m.Spec.Deletion)
			},
		},
		{
			name: "readiness gates, beside our own",
			change: func(m *controlplanev1.KThreesControlPlaneMachineTemplate) {
				m.Spec.ReadinessGates = []clusterv1.MachineReadinessGate{etcdGate, gate}
			},
			check: func(t *testing.T, m *clusterv1.Machine) {
				assert.Equal(t, []clusterv1.MachineReadinessGate{etcdGate, gate}, m.Spec.ReadinessGates)
			},
		},
		{
			name: "taints",
			change: func(m *controlplanev1.KThreesControlPlaneMachineTemplate) {
				m.Spec.Taints = []clusterv1.MachineTaint{taint}
			},
			check: func(t *testing.T, m *clusterv1.Machine) {
				assert.Equal(t, []clusterv1.MachineTaint{taint}, m.Spec.Taints)
			},
		},
	}
	require.NoError(t, feature.MutableGates.Set(string(feature.MachineTaintPropagation)+"=true"))
	t.Cleanup(func() { require.NoError(t, feature.MutableGates.Set(string(feature.MachineTaintPropagation)+"=false")) })
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := newScope(1)
			existing := s.machines["m0"]
			existing.OwnerReferences = []metav1.OwnerReference{clustersecret.Reference(s.controlPlane)}
			unchanged := desiredMachine(s, existing)
			existing.Labels, existing.Annotations, existing.Spec = unchanged.Labels, unchanged.Annotations, unchanged.Spec
			existing.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: fieldManager, Operation: metav1.ManagedFieldsOperationApply}}
			require.False(t, machineNeedsApply(existing, desiredMachine(s, existing)), "settled")

			tc.change(&s.controlPlane.Spec.MachineTemplate)
			desired := desiredMachine(s, existing)
			tc.check(t, desired)
			assert.True(t, machineNeedsApply(existing, desired), "it is written")
			assert.Empty(t, s.outdatedReasons(existing), "and rolls out nothing")
			assert.Equal(t, existing.Spec.Version, desired.Spec.Version)
			assert.Equal(t, existing.Spec.InfrastructureRef, desired.Spec.InfrastructureRef)
		})
	}
}

// An upgrade of the operator may forget the gate. Cluster API would then take the taints off all Nodes.
func TestDesiredMachine_KeepsTaintsWithoutTheFeatureGate(t *testing.T) {
	s := newScope(1)
	taints := []clusterv1.MachineTaint{{Key: "a", Effect: corev1.TaintEffectNoSchedule, Propagation: clusterv1.MachineTaintPropagationAlways}}
	s.controlPlane.Spec.MachineTemplate.Spec.Taints = taints
	assert.Empty(t, desiredMachine(s, s.machines["m0"]).Spec.Taints, "Cluster API refuses new ones")
	s.machines["m0"].Spec.Taints = taints
	assert.Equal(t, taints, desiredMachine(s, s.machines["m0"]).Spec.Taints)
	s.controlPlane.Spec.MachineTemplate.Spec.Taints = nil
	assert.Empty(t, desiredMachine(s, s.machines["m0"]).Spec.Taints)
}

// Each reconcile would apply the Machines again otherwise.
func TestDesiredMachine_SaysWhatClusterAPIFillsIn(t *testing.T) {
	s := newScope(1)
	desired := desiredMachine(s, s.machines["m0"])
	filledIn := desired.DeepCopy()
	require.NoError(t, (&admission.Machine{}).Default(context.Background(), filledIn))
	assert.Equal(t, desired, filledIn)
}

// Cluster API takes the date from the KThreesConfig, where cluster-api-k3s wrote none.
func TestAnnotateExpiry_DatesTheCertificatesOfATakenOverServer(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		node  time.Time
		known string
		want  string
	}{
		"a year after the Node":                 {node: testTime.AddDate(0, 0, -100), want: "2027-08-23T12:00:00Z"},
		"known already":                         {node: testTime, known: "2027-01-01T00:00:00Z", want: "2027-01-01T00:00:00Z"},
		"K3s must have renewed them by a start": {node: testTime.AddDate(-2, 0, 0)},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScope(1)
			s.workload.nodes["m0"].CreationTimestamp = metav1.NewTime(tc.node)
			config := &bootstrapv1.KThreesConfig{ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace(t), Name: "m0"}}
			if tc.known != "" {
				config.Annotations = map[string]string{clusterv1.MachineCertificatesExpiryDateAnnotation: tc.known}
			}
			env.Create(t, config)
			require.NoError(t, (&Reconciler{Client: env.Client}).annotateExpiry(t.Context(), s, s.machines["m0"], config))
			env.Refresh(t, config)
			assert.Equal(t, tc.want, config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation])
		})
	}
}

// What holds back a deletion until etcd has let go of the server has no place where there is no etcd.
func TestDesiredMachine_HasNothingOfEtcdWithAnExternalDatastore(t *testing.T) {
	s := newScope(1)
	existing := s.machines["m0"]
	desired := desiredMachine(s, existing)
	require.Contains(t, desired.Annotations, controlplanev1.PreTerminateHookAnnotation)
	require.NotEmpty(t, desired.Spec.ReadinessGates)

	s.controlPlane.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = "postgres://db/k3s"
	desired = desiredMachine(s, existing)
	assert.NotContains(t, desired.Annotations, controlplanev1.PreTerminateHookAnnotation)
	assert.Empty(t, desired.Spec.ReadinessGates)
}
