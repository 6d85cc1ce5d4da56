package machines

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	"sigs.k8s.io/cluster-api/feature"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/outdated"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestDesiredMachine_UpdatesMutableFieldsWithoutARollout(t *testing.T) {
	gate := clusterv1.MachineReadinessGate{ConditionType: "MyGate"}
	etcdGate := clusterv1.MachineReadinessGate{ConditionType: controlplanev1.MachineEtcdMemberHealthyCondition}
	taint := clusterv1.MachineTaint{Key: "a", Value: "b", Effect: corev1.TaintEffectNoSchedule, Propagation: clusterv1.MachineTaintPropagationAlways}
	cases := []struct {
		name   string
		change func(*controlplanev1.KThreesControlPlaneMachineTemplate)
		check  func(*testing.T, *clusterv1.Machine)
	}{
		{
			name: "labels",
			change: func(m *controlplanev1.KThreesControlPlaneMachineTemplate) {
				m.ObjectMeta.Labels = map[string]string{"a": "b"}
			},
			check: func(t *testing.T, m *clusterv1.Machine) { assert.Equal(t, "b", m.Labels["a"]) },
		},
		{
			name: "timeouts",
			change: func(m *controlplanev1.KThreesControlPlaneMachineTemplate) {
				m.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(1))
				m.Spec.Deletion.NodeVolumeDetachTimeoutSeconds = new(int32(2))
				m.Spec.Deletion.NodeDeletionTimeoutSeconds = new(int32(3))
			},
			check: func(t *testing.T, m *clusterv1.Machine) {
				assert.Equal(t, clusterv1.MachineDeletionSpec{
					NodeDrainTimeoutSeconds: new(int32(1)), NodeVolumeDetachTimeoutSeconds: new(int32(2)), NodeDeletionTimeoutSeconds: new(int32(3)),
				}, m.Spec.Deletion)
			},
		},
		{
			name: "readiness gates in addition to the etcd gate",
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
			d := newDesired(1)
			existing := d.Machines["m0"]
			existing.OwnerReferences = []metav1.OwnerReference{clustersecret.Reference(d.ControlPlane), clustersecret.ClusterReference(d.Cluster)}
			unchanged := d.Machine(existing)
			existing.Labels, existing.Annotations, existing.Spec = unchanged.Labels, unchanged.Annotations, unchanged.Spec
			existing.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: fieldManager, Operation: metav1.ManagedFieldsOperationApply}}
			require.False(t, machineNeedsApply(existing, d.Machine(existing)), "nothing has changed yet")

			tc.change(&d.ControlPlane.Spec.MachineTemplate)
			desired := d.Machine(existing)
			tc.check(t, desired)
			assert.True(t, machineNeedsApply(existing, desired), "the change is applied")
			server := outdated.Server{Machine: existing, Config: d.Configs["m0"]}
			assert.Empty(t, outdated.Reasons(&d.ControlPlane.Spec, server, testTime), "the change starts no rollout")
			assert.Equal(t, existing.Spec.Version, desired.Spec.Version)
			assert.Equal(t, existing.Spec.InfrastructureRef, desired.Spec.InfrastructureRef)
		})
	}
}

// If an operator upgrade omits the feature gate, Cluster API must not remove the taints from all Nodes.
func TestDesiredMachine_KeepsTaintsWithoutTheFeatureGate(t *testing.T) {
	d := newDesired(1)
	taints := []clusterv1.MachineTaint{{Key: "a", Effect: corev1.TaintEffectNoSchedule, Propagation: clusterv1.MachineTaintPropagationAlways}}
	d.ControlPlane.Spec.MachineTemplate.Spec.Taints = taints
	assert.Empty(t, d.Machine(d.Machines["m0"]).Spec.Taints, "Cluster API rejects new taints")
	d.Machines["m0"].Spec.Taints = taints
	assert.Equal(t, taints, d.Machine(d.Machines["m0"]).Spec.Taints)
	assert.Equal(t, taints, d.Machine(&clusterv1.Machine{Name: "replacement"}).Spec.Taints)
	d.ControlPlane.Spec.MachineTemplate.Spec.Taints = nil
	assert.Empty(t, d.Machine(d.Machines["m0"]).Spec.Taints)
}

// Without these defaults, every reconcile would apply the Machines again.
func TestDesiredMachine_IncludesTheDefaultsOfClusterAPI(t *testing.T) {
	d := newDesired(1)
	desired := d.Machine(d.Machines["m0"])
	defaulted := desired.DeepCopy()
	require.NoError(t, (&admission.Machine{}).Default(t.Context(), defaulted))
	assert.Equal(t, desired, defaulted)
}

func TestDesiredMachine_HasNoEtcdHookOrGateWithAnExternalDatastore(t *testing.T) {
	d := newDesired(1)
	existing := d.Machines["m0"]
	desired := d.Machine(existing)
	require.Contains(t, desired.Annotations, controlplanev1.PreTerminateHookAnnotation)
	require.NotEmpty(t, desired.Spec.ReadinessGates)

	d.Etcd.External = true
	desired = d.Machine(existing)
	assert.NotContains(t, desired.Annotations, controlplanev1.PreTerminateHookAnnotation)
	assert.Empty(t, desired.Spec.ReadinessGates)
}

func TestAnnotations_KeepTheMemberOfALostServerWhoseAddressIsReused(t *testing.T) {
	d := newRestoring()
	for _, name := range []string{"m0", "restored"} {
		d.Machines[name].Status.Addresses = clusterv1.MachineAddresses{{Type: clusterv1.MachineInternalIP, Address: "192.0.2.9"}}
	}
	d.Etcd.Members = []k3s.Member{{Name: memberName("restored"), PeerURLs: []string{"https://192.0.2.9:2380"}}}
	check := func(when string) {
		for _, name := range []string{"m0", "restored"} {
			assert.Equal(t, memberName(name), d.Annotations(d.Machines[name])[controlplanev1.EtcdMemberAnnotation], when)
		}
	}
	check("the restored server has a Node")
	delete(d.Etcd.Nodes, "restored")
	check("the restored server has no Node yet")
}
