package conversion

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestConvert_V1Beta3KeepsItsMeaning(t *testing.T) {
	for _, tc := range []struct {
		name, old, spec string
		annotated       bool
	}{
		{name: "no commands", old: `{format: ignition}`, spec: `{format: ignition}`},
		{name: "commands before", old: `{preK3sCommands: [a]}`, spec: `{preK3sCommands: [a], commandShell: Shared}`},
		{name: "commands after", old: `{postK3sCommands: [a]}`, spec: `{postK3sCommands: [a], commandShell: Shared}`},
		{name: "separate shells", old: `{preK3sCommands: [a], commandShell: Separate}`, spec: `{preK3sCommands: [a], commandShell: Separate}`},
		{
			name: "a server's setting among the agent's", annotated: true,
			old:  `{agentConfig: {extraConfig: {write-kubeconfig-name: a}}}`,
			spec: `{serverConfig: {extraConfig: {write-kubeconfig-name: a}}}`,
		},
		{
			name: "a server's setting in both places", annotated: true,
			old:  `{agentConfig: {extraConfig: {write-kubeconfig-name: a, debug: true}}, serverConfig: {extraConfig: {write-kubeconfig-name: b}}}`,
			spec: `{agentConfig: {extraConfig: {debug: true}}, serverConfig: {extraConfig: {write-kubeconfig-name: b}}}`,
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			old := config(t, "v1beta3", tc.old)
			stored := mustConvert(t, old, hub)
			assert.Equal(t, config(t, hub, tc.spec).Object["spec"], stored.Object["spec"])
			assert.Equal(t, tc.annotated, len(stored.GetAnnotations()) > 0)
			assert.Equal(t, old.Object, mustConvert(t, stored, "v1beta3").Object)
		})
	}
}

// A client built with v0.1.0 drops unknown spec fields, but keeps annotations.
func TestConvert_AnUpdateInV1Beta3KeepsSeparateShells(t *testing.T) {
	old := mustConvert(t, config(t, hub, `{preK3sCommands: [a]}`), "v1beta3")
	require.Equal(t, config(t, "v1beta3", `{preK3sCommands: [a]}`).Object["spec"], old.Object["spec"])
	require.NoError(t, unstructured.SetNestedStringSlice(old.Object, []string{"b"}, "spec", "preK3sCommands"))

	assert.Equal(t, config(t, hub, `{preK3sCommands: [b]}`).Object, mustConvert(t, old, hub).Object)
}

func TestConvert_RefusesTheV1Beta3OfClusterAPIK3s(t *testing.T) {
	foreign := config(t, "v1beta3", `{version: v1.33.5+k3s1, serverConfig: {clusterCidr: 10.1.0.0/16, clusterDNS: [10.2.0.1]}}`)
	for _, version := range []string{"v1beta2", hub} {
		_, err := Convert(foreign, version)
		require.ErrorContains(t, err, "has cluster-api-k3s fields (spec.version, spec.serverConfig.clusterCidr)")
	}
}
