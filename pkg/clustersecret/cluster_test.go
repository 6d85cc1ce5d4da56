package clustersecret_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

func TestCheck_DistinguishesAPreviousControlPlaneFromAPreviousCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	cluster, ours := clustersecret.ClusterReference(f.Cluster), clustersecret.Reference(f.ControlPlane)
	previousCluster, previous := cluster, ours
	previousCluster.UID, previous.UID, previous.Name = "previous-cluster", "previous", "previous"
	for name, tc := range map[string]struct {
		owners   []metav1.OwnerReference
		leftOver bool
	}{
		"restored without owners":                   {},
		"a previous control plane of this Cluster":  {owners: []metav1.OwnerReference{previous, cluster}},
		"only this Cluster":                         {owners: []metav1.OwnerReference{cluster}},
		"this control plane and a previous Cluster": {owners: []metav1.OwnerReference{ours, previousCluster}},
		"both owners are previous ones":             {owners: []metav1.OwnerReference{previous, previousCluster}, leftOver: true},
		"only a previous Cluster":                   {owners: []metav1.OwnerReference{previousCluster}, leftOver: true},
	} {
		err := f.Check(&corev1.Secret{Labels: map[string]string{controlplanev1.ManagedLabel: ""}, OwnerReferences: tc.owners})
		assert.Equal(t, tc.leftOver, err != nil, "%s: %v", name, err)
	}
}
