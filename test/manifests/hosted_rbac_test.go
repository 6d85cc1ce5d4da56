package manifests

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/hack/release"
)

// hostedResources are the built-in resources that hosted servers consist of, as GROUP/RESOURCE.
var hostedResources = []string{
	"/persistentvolumeclaims", "/pods", "/services", "apps/statefulsets", "networking.k8s.io/networkpolicies", "policy/poddisruptionbudgets",
}

// verbsOf returns the verbs that the Roles and ClusterRoles among the objects allow, by GROUP/RESOURCE.
func verbsOf(t *testing.T, objs []*unstructured.Unstructured) map[string][]string {
	t.Helper()
	verbs := map[string][]string{}
	for _, obj := range objs {
		if kind := obj.GetKind(); kind != "ClusterRole" && kind != "Role" {
			continue
		}
		role := &rbacv1.ClusterRole{}
		convert(t, obj.Object, role)
		require.Equal(t, role.Name == aggregatingRole, role.AggregationRule != nil, role.Name)
		for _, rule := range role.Rules {
			for _, group := range rule.APIGroups {
				for _, resource := range rule.Resources {
					verbs[group+"/"+resource] = append(verbs[group+"/"+resource], rule.Verbs...)
				}
			}
		}
	}
	require.NotEmpty(t, verbs)
	return verbs
}

func hostedRBAC(t *testing.T) []*unstructured.Unstructured {
	t.Helper()
	content, err := release.HostedRBAC()
	require.NoError(t, err)
	return decode(t, content)
}

func TestManifests_GrantNoPermissionsForHostedServers(t *testing.T) {
	t.Parallel()
	for _, provider := range providers {
		for granted := range verbsOf(t, components(t, provider.file, nil)) {
			group, resource, _ := strings.Cut(granted, "/")
			resource, _, _ = strings.Cut(resource, "/")
			for _, forbidden := range hostedResources {
				forbiddenGroup, forbiddenResource, _ := strings.Cut(forbidden, "/")
				covers := (group == "*" || group == forbiddenGroup) && (resource == "*" || resource == forbiddenResource)
				assert.False(t, covers, "%s grants access to %s", provider.file, granted)
			}
		}
	}
}

// The role must not reach into Pods (pods/exec), or to Nodes or RBAC objects, so every built-in resource is listed here.
func TestHostedRBAC_GrantsOnlyTheResourcesOfHostedServers(t *testing.T) {
	t.Parallel()
	verbs := verbsOf(t, hostedRBAC(t))
	var builtIn []string
	for granted := range verbs {
		assert.Subset(t, []string{"get", "list", "watch", "create", "update", "patch", "delete"}, verbs[granted], granted)
		if !strings.Contains(granted, "cluster.x-k8s.io/") {
			builtIn = append(builtIn, granted)
		}
	}
	assert.ElementsMatch(t, hostedResources, builtIn)
	assert.Subset(t, []string{"get", "list", "watch", "delete"}, verbs["/pods"], "only the StatefulSet controller creates Pods")
}

func TestHostedRBAC_IsBoundToTheControlPlaneProviderAndSurvivesItsUpgrade(t *testing.T) {
	t.Parallel()
	env.Require(t)
	objs := hostedRBAC(t)
	require.Len(t, objs, 1)
	provider := components(t, release.ControlPlaneComponents, nil)
	deployment := deploymentOf(t, provider)
	for _, obj := range objs {
		require.NoError(t, createStrictly(t, obj.DeepCopy(), client.DryRunAll))
		// clusterctl upgrade deletes the objects that have both, and then creates only those of the components.
		assert.NotContains(t, obj.GetLabels(), clusterv1.ProviderNameLabel)
		assert.False(t, strings.HasPrefix(obj.GetName(), deployment.Namespace+"-"), obj.GetName())
	}

	binding, role := &rbacv1.ClusterRoleBinding{}, &rbacv1.ClusterRole{}
	convert(t, one(t, provider, rbacv1.SchemeGroupVersion.String(), "ClusterRoleBinding", aggregatingRole).Object, binding)
	convert(t, one(t, provider, rbacv1.SchemeGroupVersion.String(), binding.RoleRef.Kind, binding.RoleRef.Name).Object, role)
	require.NotEmpty(t, objs[0].GetLabels())
	assert.Contains(t, role.AggregationRule.ClusterRoleSelectors, metav1.LabelSelector{MatchLabels: objs[0].GetLabels()})
	assert.Equal(t, []rbacv1.Subject{{
		Kind: rbacv1.ServiceAccountKind, Namespace: deployment.Namespace, Name: deployment.Spec.Template.Spec.ServiceAccountName,
	}}, binding.Subjects)
}
