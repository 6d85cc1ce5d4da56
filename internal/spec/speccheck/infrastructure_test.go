package speccheck

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"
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
