package monitoring

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/kube-state-metrics/v2/pkg/customresourcestate"
	"sigs.k8s.io/yaml"
)

func TestRole_LetsKubeStateMetricsWatchExactlyTheConfiguredKinds(t *testing.T) {
	config := customresourcestate.Metrics{}
	require.NoError(t, yaml.Unmarshal(read(t, "config/monitoring/kube-state-metrics.yaml"), &config))
	var configured, allowed []string
	for _, resource := range config.Spec.Resources {
		configured = append(configured, resource.GetResourceName()+"."+resource.GroupVersionKind.Group)
	}

	documents := strings.Split(string(read(t, "config/monitoring/pod-monitor.yaml")), "\n---\n")
	role := rbacv1.ClusterRole{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(documents[len(documents)-1]), &role))
	require.Equal(t, "capk3s-kube-state-metrics", role.Name)
	for _, rule := range role.Rules {
		assert.Equal(t, []string{"list", "watch"}, rule.Verbs)
		for _, resource := range rule.Resources {
			allowed = append(allowed, resource+"."+rule.APIGroups[0])
		}
	}
	assert.ElementsMatch(t, configured, allowed)
}
