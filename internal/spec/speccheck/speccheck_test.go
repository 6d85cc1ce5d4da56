package speccheck

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
)

func specOf(t *testing.T, text string) *bootstrapv1.KThreesConfigSpec {
	t.Helper()
	spec := &bootstrapv1.KThreesConfigSpec{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(text), spec))
	return spec
}

func dropIn(content string) string {
	return `files: [{path: /etc/rancher/k3s/config.yaml.d/20-network.yaml, content: "` + content + `"}]`
}

func secretDropIn(name string) string {
	return `files: [{path: /etc/rancher/k3s/config.yaml.d/20-network.yaml, contentFrom: {secret: {name: ` + name + `, key: k}}}]`
}

func TestCheck(t *testing.T) {
	const noPolicy = "serverConfig: {disableNetworkPolicy: true}"
	const conflict = "serverConfig.disableNetworkPolicy (disable-network-policy) differs from the value on Machine m"
	pods := clusternetwork.Network{ClusterCidr: []string{"10.244.0.0/16"}}
	reader := fake.NewClientBuilder().WithObjects(&corev1.Secret{
		Namespace: "ns", Name: "policy", Data: map[string][]byte{"k": []byte("disable-network-policy: true")},
	}).Build()
	for name, tc := range map[string]struct {
		spec               string
		servers            []string
		inherited, cluster clusternetwork.Network
		errors, warnings   string
	}{
		"moved to its field":               {spec: noPolicy, servers: []string{dropIn("disable-network-policy: true")}},
		"moved from a Secret to its field": {spec: noPolicy, servers: []string{secretDropIn("policy")}},
		"removed from a drop-in file":      {servers: []string{dropIn("disable-network-policy: true")}, errors: conflict},
		"added in a Secret":                {spec: secretDropIn("policy"), servers: []string{""}, errors: conflict},
		"moved from a deleted Secret":      {spec: noPolicy, servers: []string{secretDropIn("gone")}, warnings: conflict},
		"moved from a command": {
			spec: dropIn("disable-network-policy: true"), servers: []string{`preK3sCommands: ["echo disable-network-policy: true >$f"]`}, warnings: conflict,
		},
		"a datastore is added":          {spec: dropIn("datastore-endpoint: a"), servers: []string{""}, errors: DatastoreMessage},
		"a datastore is moved":          {spec: "serverConfig: {datastore: {endpoint: a}}", servers: []string{dropIn("datastore-endpoint: a")}},
		"one server has joined with it": {spec: noPolicy, servers: []string{noPolicy, ""}},

		"a file that K3s cannot read":       {spec: dropIn("a: ["), servers: []string{""}, errors: "is not a YAML map"},
		"a server runs with that same file": {spec: dropIn("a: ["), servers: []string{dropIn("a: [")}, warnings: "is not a YAML map"},
		"Jinja that is not rendered":        {spec: `agentConfig: {nodeName: "{{ name }}"}`, warnings: "agentConfig.nodeName contains braces"},
		"a surplus key in registries":       {spec: `agentConfig: {registries: {content: "configs: {a: {endpoint: [b]}}"}}`, warnings: "which K3s skips"},

		"inherited range":             {inherited: pods, cluster: pods, servers: []string{""}},
		"inherited range written out": {spec: "serverConfig: {clusterCidr: [10.244.0.0/16]}", inherited: pods, cluster: pods, servers: []string{""}},
		"default instead of the inherited range": {
			spec: "serverConfig: {clusterCidr: [10.42.0.0/16]}", inherited: pods, servers: []string{""}, errors: "serverConfig.clusterCidr (cluster-cidr) differs",
		},
		"field overrides the Cluster": {
			spec: "serverConfig: {clusterCidr: [10.50.0.0/16]}", inherited: pods, cluster: pods,
			warnings: "spec.clusterNetwork.pods of the Cluster is 10.244.0.0/16, but the servers use a different cluster-cidr (10.50.0.0/16)",
		},
		"drop-in file overrides the Cluster": {spec: dropIn("cluster-cidr: 10.50.0.0/16"), inherited: pods, cluster: pods, warnings: "(from a file in"},
		"existing cluster":                   {cluster: pods, servers: []string{""}, warnings: "different cluster-cidr (10.42.0.0/16)"},
		"inherited range overlaps": {
			inherited: clusternetwork.Network{ClusterCidr: []string{"10.0.0.0/8"}}, errors: "clusterCidr comes from spec.clusterNetwork.pods of the Cluster",
		},
	} {
		t.Run(name, func(t *testing.T) {
			in := Input{Spec: specOf(t, tc.spec), Version: "v1.36.3+k3s1", Cluster: &clusterv1.Cluster{}, Network: tc.inherited}
			in.Cluster.Spec.ClusterNetwork.Pods.CIDRBlocks = tc.cluster.ClusterCidr
			specs := []*bootstrapv1.KThreesConfigSpec{in.Spec}
			for _, text := range tc.servers {
				config := &bootstrapv1.KThreesConfig{Spec: *specOf(t, text)}
				config.Annotations = map[string]string{bootstrapv1.ClusterNetworkAnnotation: clusternetwork.Annotation(tc.inherited)}
				in.Servers, specs = append(in.Servers, Server{Machine: "m", Config: config}), append(specs, &config.Spec)
			}
			var err error
			in.DropIns, err = ReadDropIns(t.Context(), "ns", specs, reader)
			require.NoError(t, err)

			result := Check(in)
			for _, pair := range [][2]string{{tc.errors, strings.Join(result.Errors, "\n")}, {tc.warnings, strings.Join(result.Warnings, "\n")}} {
				want, got := pair[0], pair[1]
				assert.Contains(t, got, want)
				assert.Equal(t, want == "", got == "", got)
			}
			assert.Equal(t, specOf(t, tc.spec), in.Spec, "the caller's spec gets no Secret's content")
		})
	}
}

func TestCheck_RefusesARemovedFlagUnlessAServerRunsThatVersionWithIt(t *testing.T) {
	const before, after = "v1.34.5+k3s1", "v1.35.3+k3s1"
	spec := specOf(t, "agentConfig: {kubeletArgs: [pod-infra-container-image=a]}")
	for _, tc := range []struct {
		machine, node string
		errors        int
	}{{before, before, 1}, {after, before, 1}, {before, after, 1}, {after, after, 0}} {
		machine := &clusterv1.Machine{Name: "m", Spec: clusterv1.MachineSpec{Version: tc.machine, ProviderID: "a"}}
		machine.Status.NodeInfo = &corev1.NodeSystemInfo{KubeletVersion: tc.node}
		servers := JoinedServers(collections.FromMachines(machine), map[string]*bootstrapv1.KThreesConfig{"m": {Spec: *spec}})

		result := Check(Input{Spec: spec, Version: after, Cluster: &clusterv1.Cluster{}, Servers: servers})

		assert.Len(t, result.Errors, tc.errors, tc)
		assert.Len(t, result.All(), 1, tc)
	}
}
