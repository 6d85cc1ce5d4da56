package machines

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/event"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestIgnoreWorkerUpdates_Machines(t *testing.T) {
	worker := func(*clusterv1.Machine) {}
	server := func(m *clusterv1.Machine) { m.Labels = map[string]string{clusterv1.MachineControlPlaneLabel: ""} }
	unlabeledServer := func(m *clusterv1.Machine) {
		m.OwnerReferences = []metav1.OwnerReference{{Kind: controlplanev1.KThreesControlPlaneKind, Controller: new(true)}}
	}
	join := func(m *clusterv1.Machine) { m.Status.NodeRef.Name = "node" }
	for name, tc := range map[string]struct {
		role, change func(*clusterv1.Machine)
		passes       bool
	}{
		"a worker's status":            {worker, join, false},
		"a server's status":            {server, join, true},
		"an unlabeled server's status": {unlabeledServer, join, true},
		"a worker becomes a server":    {worker, server, true},
		"a server loses its label":     {server, func(m *clusterv1.Machine) { m.Labels = nil }, true},
		"a worker's in-place update": {worker, func(m *clusterv1.Machine) {
			metav1.SetMetaDataAnnotation(&m.ObjectMeta, controlplanev1.InPlaceUpdateAnnotation, "{}")
		}, true},
	} {
		before := &clusterv1.Machine{}
		tc.role(before)
		after := before.DeepCopy()
		tc.change(after)
		assert.Equal(t, tc.passes, IgnoreWorkerUpdates().Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after}), name)
	}
	assert.True(t, IgnoreWorkerUpdates().Delete(event.DeleteEvent{Object: &clusterv1.Machine{}}), "a deleted control plane waits for the workers")
}

func TestIgnoreWorkerUpdates_Clusters(t *testing.T) {
	set := func(conditionType string) func(*clusterv1.Cluster) {
		return func(c *clusterv1.Cluster) {
			conditions.Set(c, metav1.Condition{Type: conditionType, Status: metav1.ConditionTrue})
		}
	}
	for name, tc := range map[string]struct {
		change func(*clusterv1.Cluster)
		passes bool
	}{
		"the number of ready workers": {func(c *clusterv1.Cluster) { c.Status.Workers = &clusterv1.WorkersStatus{ReadyReplicas: new(int32(1))} }, false},
		"the workers' readiness":      {set(clusterv1.ClusterWorkerMachinesReadyCondition), false},
		"the availability":            {set(clusterv1.ClusterAvailableCondition), false},
		"the initialization":          {set(clusterv1.ClusterControlPlaneInitializedCondition), true},
		"the failure domains":         {func(c *clusterv1.Cluster) { c.Status.FailureDomains = []clusterv1.FailureDomain{{Name: "a"}} }, true},
		"the spec":                    {func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) }, true},
		"an annotation":               {func(c *clusterv1.Cluster) { c.Annotations = map[string]string{"a": "b"} }, true},
	} {
		before := &clusterv1.Cluster{ResourceVersion: "1"}
		after := &clusterv1.Cluster{ResourceVersion: "2"}
		tc.change(after)
		unchanged := after.DeepCopy()
		assert.Equal(t, tc.passes, IgnoreWorkerUpdates().Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after}), name)
		assert.Equal(t, unchanged, after, "the cached object was modified")
	}
}
