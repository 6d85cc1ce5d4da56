package main

import (
	"errors"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/internal/existinghosts"
)

func TestEnableGates_KeepsTheUsersValues(t *testing.T) {
	config := kyaml.MustParse("CLUSTER_TOPOLOGY: \"false\"\n")
	require.NoError(t, enableGates(config, existinghosts.Gates))
	assert.YAMLEq(t, `{CLUSTER_TOPOLOGY: "false", EXP_K3S_IN_PLACE_UPDATES: "true", EXP_IN_PLACE_UPDATES: "true", EXP_RUNTIME_SDK: "true"}`, config.MustString())
}

func TestRegisterHooks_CreatesTheDocumentedExtensionOnlyWithBothGates(t *testing.T) {
	page, err := os.ReadFile("../../docs/worker-updates.md")
	require.NoError(t, err)
	block := regexp.MustCompile("(?s)```yaml\n(.+?) *```").FindSubmatch(page)[1]
	var documented runtimev1.ExtensionConfig
	require.NoError(t, yaml.UnmarshalStrict([]byte(strings.ReplaceAll(string(block), "${PROVIDER_NAMESPACE}", "control-plane-k3s")), &documented))
	scheme := runtime.NewScheme()
	require.NoError(t, errors.Join(appsv1.AddToScheme(scheme), runtimev1.AddToScheme(scheme)))
	provider := func(name, gate string) *appsv1.Deployment {
		d := &appsv1.Deployment{Namespace: name, Name: name, Labels: map[string]string{clusterv1.ProviderNameLabel: name}}
		d.Spec.Template.Spec.Containers = []corev1.Container{{Args: []string{"--feature-gates=InPlaceUpdates=" + gate}}}
		return d
	}
	for _, coreGate := range []string{"true", "false"} {
		c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(provider("cluster-api", coreGate), provider("control-plane-k3s", "true")).Build()
		var result string
		for range 2 {
			result, err = (&target{client: c, namespace: "default"}).registerHooks(t.Context())
			require.NoError(t, err)
		}
		var extensions runtimev1.ExtensionConfigList
		require.NoError(t, c.List(t.Context(), &extensions))
		if coreGate == "false" {
			assert.Empty(t, extensions.Items)
			assert.Contains(t, result, "replaces workers")
			continue
		}
		require.Len(t, extensions.Items, 1)
		assert.Equal(t, documented.Spec, extensions.Items[0].Spec)
		assert.Equal(t, documented.Annotations, extensions.Items[0].Annotations)
	}
}
