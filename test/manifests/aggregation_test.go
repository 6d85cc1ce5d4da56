package manifests

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	k8slabels "k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/hack/release"
)

// aggregatingRole is the control plane provider's role that collects the rules of other ClusterRoles.
const aggregatingRole = "capi-k3s-control-plane-system-aggregated-manager"

func TestAggregatingRole_SelectsRolesForControlPlaneProviders(t *testing.T) {
	t.Parallel()
	const (
		own      = "k3s.controlplane.cluster.x-k8s.io/aggregate-to-manager"
		kubeadm  = "kubeadm.controlplane.cluster.x-k8s.io/aggregate-to-manager"
		core     = "cluster.x-k8s.io/aggregate-to-manager"
		provider = clusterv1.ProviderNameLabel
	)
	object := one(t, components(t, release.ControlPlaneComponents, nil), rbacv1.SchemeGroupVersion.String(), "ClusterRole", aggregatingRole)
	assert.NotContains(t, object.Object, "rules", "each apply would remove the aggregated rules")
	role := &rbacv1.ClusterRole{}
	convert(t, object.Object, role)
	for name, tt := range map[string]struct {
		labels   k8slabels.Set
		selected bool
	}{
		"a user's role for this provider":   {k8slabels.Set{own: "true"}, true},
		"a user's role for kubeadm":         {k8slabels.Set{core: "true", kubeadm: "true"}, true},
		"an infrastructure provider's role": {k8slabels.Set{core: "true", kubeadm: "true", provider: "infrastructure-vsphere"}, true},
		"the hosted role of v0.10.0":        {k8slabels.Set{"controlplane.cluster.x-k8s.io/k3s-aggregate-to-manager": "true"}, true},
		"the kubeadm provider's own role":   {k8slabels.Set{kubeadm: "true", provider: "control-plane-kubeadm"}, false},
		"Cluster API's own role":            {k8slabels.Set{core: "true", provider: "cluster-api"}, false},
		"a role whose label is turned off":  {k8slabels.Set{own: "false"}, false},
		"a role with the provider's labels": {role.Labels, false},
	} {
		selected := slices.ContainsFunc(role.AggregationRule.ClusterRoleSelectors, func(s metav1.LabelSelector) bool {
			selector, err := metav1.LabelSelectorAsSelector(&s)
			require.NoError(t, err)
			return selector.Matches(tt.labels)
		})
		assert.Equal(t, tt.selected, selected, name)
	}
}
