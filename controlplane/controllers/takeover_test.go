package controllers

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

// cluster-api-k3s leaves the control plane name label empty. Its servers must not count as workers, because the deletion waits
// for workers.
func TestGroupList_RecognizesTheServersOfADeletedControlPlane(t *testing.T) {
	for name, tc := range map[string]struct {
		labels map[string]string
		ours   bool
	}{
		"this control plane's name":        {map[string]string{clusterv1.MachineControlPlaneNameLabel: "cp"}, true},
		"empty label":                      {map[string]string{clusterv1.MachineControlPlaneNameLabel: ""}, true},
		"a different control plane's name": {map[string]string{clusterv1.MachineControlPlaneNameLabel: "other"}, false},
		"no label":                         {nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(1)
			s.Machines["m0"].Labels = tc.labels
			s.ControlPlane.DeletionTimestamp = new(metav1.NewTime(testTime))
			// The referenced control plane would also count the servers of its predecessors.
			s.Cluster.Spec.ControlPlaneRef.Name = "successor"
			metav1.SetMetaDataLabel(&s.Machines["m0"].ObjectMeta, clusterv1.ClusterNameLabel, s.Cluster.Name)
			metav1.SetMetaDataLabel(&s.Machines["m0"].ObjectMeta, clusterv1.MachineControlPlaneLabel, "")
			scheme := runtime.NewScheme()
			require.NoError(t, clusterv1.AddToScheme(scheme))
			ours, foreign, err := s.List(t.Context(), fake.NewClientBuilder().WithScheme(scheme).WithObjects(s.Machines["m0"]).Build())
			require.NoError(t, err)
			assert.Equal(t, tc.ours, len(ours) == 1)
			assert.Empty(t, foreign)
		})
	}
}

// hookedByClusterAPIK3s marks a Machine as deleted and held by the hook of cluster-api-k3s.
func hookedByClusterAPIK3s(s *scope, name string) {
	markDeleting(s, name).Annotations = map[string]string{"pre-terminate.delete.hook.machine.cluster.x-k8s.io": "k3s"}
}

func TestDecide_FinishesDeletionStartedByClusterAPIK3s(t *testing.T) {
	s := testScope(3)
	hookedByClusterAPIK3s(s, "m1")
	p := decide(s)
	assert.Empty(t, p.release)
	if assert.NotNil(t, p.remove, "its etcd member leaves first") {
		assert.Equal(t, memberOf("m1"), p.remove.member)
	}
	assert.NotContains(t, s.desired().Machine(s.Machines["m1"]).Annotations, controlplanev1.PreTerminateHookAnnotation)

	removeMemberOf(s, "m1")
	s.workload.Nodes["m1"].Annotations = map[string]string{k3s.EtcdRemovedNodeNameAnnotation: memberOf("m1")}
	assert.Len(t, decide(s).release, 1)
}

func TestDecide_KeepsTheQuorumWhenClusterAPIK3sWasDeletingAServer(t *testing.T) {
	s := testScope(3)
	hookedByClusterAPIK3s(s, "m1")
	kill(s, "m2")
	p := decide(s)
	assert.Nil(t, p.remove)
	assert.Empty(t, p.release)
	assert.Contains(t, waitMessages(p), etcd.QuorumReason+": Removing Machine m1")
}

// On K3s 1.34 and newer cluster-api-k3s stops after it has added the first new server.
func TestDecide_FinishesRolloutStartedByClusterAPIK3s(t *testing.T) {
	s := testScope(4)
	*s.ControlPlane.Spec.Replicas = 3
	for _, name := range []string{"m0", "m1", "m2"} {
		s.Machines[name].Spec.Version = "v1.36.2+k3s1"
	}
	p := decide(s)
	assert.Nil(t, p.create)
	if assert.NotNil(t, p.delete) {
		assert.Equal(t, "m0", p.delete.Name, "the oldest outdated server is deleted")
	}
	markDeleting(s, "m0")
	p = decide(s)
	assert.Nil(t, p.delete, "one at a time")
	assert.Nil(t, p.create)
}

// The message must show that the takeover did not cause the rollout.
func TestRollingOutCondition_ExplainsRolloutLeftByClusterAPIK3s(t *testing.T) {
	s := testScope(1)
	s.ControlPlane.Spec.Version = "v1.36.3+k3s2"
	s.ControlPlane.Spec.KThreesConfigSpec.PreK3sCommands = []string{"true"}
	p := decide(s)
	c := rollingOutCondition(s, &p)
	assert.Equal(t, metav1.ConditionTrue, c.Status)
	assert.Contains(t, c.Message, "Machine m0: Version v1.36.3+k3s1, v1.36.3+k3s2 required, KThreesConfig is not up-to-date")
}

// cluster-api-k3s gave a Machine, its KThreesConfig and its infrastructure machine three different names.
func TestReconcile_KeepsKThreesConfigNamedDifferentlyFromItsMachine(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	machine := standalone(f, func(m *clusterv1.Machine) { m.Spec.Bootstrap.ConfigRef.Name = "config" })
	// Cluster API has not set the Machine as the KThreesConfig's owner yet.
	config := envtest.Config(machine, func(c *bootstrapv1.KThreesConfig) {
		c.Name, c.OwnerReferences = "config", []metav1.OwnerReference{f.ownerReference()}
	})
	env.Create(t, config, machine)
	f.run(t, 3)
	env.Refresh(t, config)
	assert.Zero(t, config.DeletionTimestamp)
	assert.Equal(t, f.controlPlane.Name, config.Labels[clusterv1.MachineControlPlaneNameLabel], "the KThreesConfig is labelled for the control plane")
}

// Up to v0.4, cluster-api-k3s applied metadata with the field manager that newer versions use for the spec. Fields that this
// manager owns remain when a different manager omits them.
func TestReconcile_RemovesTheMetadataThatClusterAPIK3sApplied(t *testing.T) {
	t.Parallel()
	for name, applied := range map[string]map[string][]string{
		"up to v0.4": {"capi-kthreescontrolplane": {"metadata", "labels", "old"}},
		"newer":      {"capi-kthreescontrolplane": {"spec", "kept"}, "capi-kthreescontrolplane-metadata": {"metadata", "labels", "old"}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			machine := standalone(f, func(m *clusterv1.Machine) { m.Labels[clusterv1.MachineControlPlaneNameLabel] = "" })
			for manager, field := range applied {
				infra := &unstructured.Unstructured{}
				infra.SetAPIVersion(builder.InfrastructureGroupVersion.String())
				infra.SetKind(machine.Spec.InfrastructureRef.Kind)
				infra.SetNamespace(machine.Namespace)
				infra.SetName(machine.Spec.InfrastructureRef.Name)
				require.NoError(t, unstructured.SetNestedField(infra.Object, "1", field...))
				require.NoError(t, env.Client.Apply(context.Background(), client.ApplyConfigurationFromUnstructured(infra), client.FieldOwner(manager)))
			}
			env.Create(t, machine)
			f.run(t, 3)

			infra := f.infraMachine(t, machine.Spec.InfrastructureRef.Name)
			assert.Contains(t, infra.GetLabels(), clusterv1.MachineControlPlaneNameLabel)
			assert.NotContains(t, infra.GetLabels(), "old")
			_, kept, _ := unstructured.NestedString(infra.Object, "spec", "kept")
			assert.Equal(t, name == "newer", kept)
		})
	}
}
