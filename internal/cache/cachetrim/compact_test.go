package cachetrim

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestCompact_KeepsTheValueAndDropsSpareCapacity(t *testing.T) {
	machine := &clusterv1.Machine{
		Namespace: "ns", Labels: map[string]string{"a": "b"}, Annotations: map[string]string{"c": ""},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "Owner", Name: "o", UID: "1", Controller: new(true)}},
	}
	machine.Status.Conditions = append(make([]metav1.Condition, 0, 8),
		metav1.Condition{Type: "Ready", Status: metav1.ConditionFalse, Reason: "Booting", Message: "Waiting", ObservedGeneration: 2})
	want := machine.DeepCopy()

	assert.Equal(t, want, compact(machine))
	assert.Equal(t, 1, cap(machine.Status.Conditions))
	assert.Equal(t, &clusterv1.Machine{}, compact(&clusterv1.Machine{}))
}
