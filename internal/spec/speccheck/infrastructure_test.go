package speccheck

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestCheck_RejectsCloudInitFeaturesOnlyForRemoteMachines(t *testing.T) {
	t.Parallel()
	for spec, want := range map[string]string{
		`format: ignition`:  "^format: ",
		`compression: gzip`: "^compression: ",
		`cloudConfig: {additionalConfig: "packages: [a]"}`:   "^cloudConfig.additionalConfig: ",
		`agentConfig: {nodeName: "{{ v1.local_hostname }}"}`: "^agentConfig or serverConfig: ",
		`preK3sCommands: ["echo {{ v1.region }}"]`:           "^preK3sCommands: ",
		`files: [{path: /a, content: "{{ v1.region }}"}]`:    "^files: /a ",
		`files: [{path: /a, content: "{{ .Values.a }}"}]`:    "^$",
	} {
		in := Input{Version: "v1.36.3+k3s1", Cluster: &clusterv1.Cluster{}, TemplateKind: "AWSMachineTemplate"}
		require.NoError(t, yaml.UnmarshalStrict([]byte(spec), &in.Spec))
		assert.Empty(t, Check(in).Errors, spec)
		in.TemplateKind = "RemoteMachineTemplate"
		assert.Regexp(t, want, strings.Join(Check(in).Errors, "\n"), spec)
	}
}

func TestCheck_RefusesOneMachinesAddressUnlessAServerRunsWithIt(t *testing.T) {
	config := &bootstrapv1.KThreesConfig{}
	config.Spec.AgentConfig.NodeIPs = []string{"192.0.2.11"}
	in := Input{Spec: &config.Spec, Version: "v1.36.3+k3s1", Cluster: &clusterv1.Cluster{}, Replicas: 1}
	assert.Empty(t, Check(in).All())
	in.Replicas = 3
	assert.Len(t, Check(in).Errors, 1)
	in.Servers = []Server{{Config: config}}
	assert.Empty(t, Check(in).Errors)
	assert.Len(t, Check(in).Warnings, 1)
}
