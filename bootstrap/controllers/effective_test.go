package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestReconcile_RendersTheInheritedNetworkAndFollowsDropInFiles(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	env.Create(t, envtest.Secret(f.cluster, "mine", map[string]string{"k": "data-dir: /data\ncluster-domain: hunter2"}, opaque))
	server := f.machine("server", bootstrapv1.RoleInit, func(_ *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
		config.Annotations[bootstrapv1.ClusterNetworkAnnotation] = `{"clusterCidr":["10.244.0.0/16"],"serviceCidr":["10.96.0.0/12"],"clusterDomain":"a"}`
		config.Spec.ServerConfig.ServiceCidr = []string{"10.50.0.0/16"}
		config.Spec.Files = []bootstrapv1.File{{Path: k3s.DropInDir + "/20-mine.yaml", ContentFrom: sourceOf("mine", "k")}}
	})
	f.mustReconcile(server)

	data := f.requireData(server)
	require.ElementsMatch(t, []string{"10.244.0.0/16"}, data.config["cluster-cidr"])
	require.ElementsMatch(t, []string{"10.50.0.0/16"}, data.config["service-cidr"], "the field overrides the Cluster")
	require.NotContains(t, data.config, "cluster-domain", "so does the drop-in file")
	require.Contains(t, data.files, "/data/server/tls/server-ca.key", "K3s would generate different CAs in that directory")
	require.NotContains(t, strings.Join(f.events(), "\n"), settingsIgnoredEvent)
}

func TestReconcile_WarnsAboutAWorkersSettingsAndRendersThem(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	worker := f.machine("worker", "worker", withSpec(func(spec *bootstrapv1.KThreesConfigSpec) {
		spec.AgentConfig.ProviderID = "{{ ds.meta_data.provider_id }}"
		spec.AgentConfig.NodeLabels = []string{"site={{ hunter2 }}"}
		spec.AgentConfig.Registries.Content = "configs: {a: {endpoint: [hunter2]}}"
		spec.Files = []bootstrapv1.File{{Path: k3s.DropInDir + "/20-mine.yaml", Content: "kubelet-arg: [max-pods=200]"}}
	}))
	f.mustReconcile(worker)

	require.Contains(t, f.requireData(worker).files, "/etc/rancher/k3s/registries.yaml")
	events := strings.Join(f.events(), "\n")
	require.Contains(t, events, "Warning SettingsIgnored spec.files[0]: /etc/rancher/k3s/config.yaml.d/20-mine.yaml replaces the list kubelet-arg")
	require.Contains(t, events, "spec.agentConfig.registries: line 1 has an unknown or repeated key")
	require.Contains(t, events, "spec.agentConfig.nodeLabels[0] contains braces that are not a valid instance data expression")
	require.NotContains(t, events, "hunter2")
}

func TestReconcile_WritesShortKeysAndUninstallsAsADropInRequires(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	server := f.machine("server", bootstrapv1.RoleJoin, withSpec(func(spec *bootstrapv1.KThreesConfigSpec) {
		spec.Files = []bootstrapv1.File{{Path: k3s.DropInDir + "/20-mine.yaml", Content: "d: /data\ndisable: traefik"}}
	}))
	f.mustReconcile(server)

	data := f.requireData(server)
	require.NotContains(t, data.config, "data-dir", "K3s refuses two forms of a key")
	require.Equal(t, "/data", data.config["d"])
	require.Regexp(t, "traefik.yaml.*/data/server/manifests", data.all())
}

func TestReconcile_ComparesAWorkerWithTheServersAndItsVersion(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	warnings := func(name string) string {
		f.mustReconcile(f.machine(name, "worker", withSpec(func(spec *bootstrapv1.KThreesConfigSpec) {
			spec.AgentConfig.NodeIPs, spec.AgentConfig.KubeletArgs = []string{"10.1.0.5"}, []string{"container-runtime=remote"}
		})))
		return strings.Join(f.events(), "\n")
	}
	f.update(f.cluster, func() { f.cluster.Spec.ClusterNetwork.Pods.CIDRBlocks = []string{"10.1.0.0/16"} })
	require.Regexp(t, "(?s)SettingsIgnored.*the flag container-runtime.*10.1.0.0/16", warnings("before"))

	f.machine("server", bootstrapv1.RoleJoin, func(_ *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
		config.Annotations[bootstrapv1.ClusterNetworkAnnotation] = `{"clusterCidr":["fd00:1::/56"]}`
	})
	require.Contains(t, warnings("after"), "spec.agentConfig.nodeIPs has no IPv6 address")
}

func TestReconcile_WarnsAboutASharedAddressAndAFileFromASecret(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	env.Create(t, envtest.Secret(f.cluster, "mine", map[string]string{"k": "mirrors: hunter2"}, opaque))
	warnings := func(name string) string {
		f.mustReconcile(f.machine(name, "worker", func(machine *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
			machine.Labels[clusterv1.MachineSetNameLabel] = "set"
			config.Spec.AgentConfig.NodeIPs = []string{"192.0.2.11"}
			config.Spec.Files = []bootstrapv1.File{{Path: "/etc/rancher/k3s/registries.yaml", ContentFrom: sourceOf("mine", "k")}}
		}))
		return strings.Join(f.events(), "\n")
	}
	first := warnings("first")
	require.Contains(t, first, "is not valid in a K3s registries file")
	require.NotRegexp(t, "hunter2|one machine", first)
	require.Contains(t, warnings("second"), "spec.agentConfig.nodeIPs belongs to one machine")
}
