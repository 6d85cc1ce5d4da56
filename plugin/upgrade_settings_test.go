package plugin_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestUpgradeAndDiff_NameAFlagThatTheVersionRemoves(t *testing.T) {
	t.Parallel()
	const from, to, named = "v1.34.5+k3s1", "v1.35.3+k3s1", "agentConfig.kubeletArgs has the flag pod-infra-container-image"
	spec := bootstrapv1.KThreesConfigSpec{AgentConfig: bootstrapv1.AgentConfig{KubeletArgs: []string{"pod-infra-container-image=a"}}}
	f := newFleet(t)
	servers, edited, workers := f.add(t, "servers", from), f.add(t, "edited", from), f.add(t, "workers", from)
	servers.controlPlane.Spec.KThreesConfigSpec, edited.controlPlane.Spec.KThreesConfigSpec = spec, spec
	edited.controlPlane.Spec.KThreesConfigSpec.PreK3sCommands = []string{"edit /etc/rancher/k3s/config.yaml"}
	workers.workers.Spec.Template.Spec.Bootstrap.ConfigRef.Kind = "KThreesConfigTemplate"
	for _, object := range []client.Object{servers.controlPlane, edited.controlPlane, workers.workers} {
		object.SetResourceVersion("")
		require.NoError(t, env.Client.Patch(t.Context(), object, client.Merge))
	}
	machine := envtest.Machine(servers.cluster, "m", func(m *clusterv1.Machine) {
		m.Labels[clusterv1.MachineControlPlaneLabel], m.Spec.Version, m.Spec.ProviderID = "", from, "a"
	})
	env.Create(t, machine)
	config, template := envtest.Config(machine), &bootstrapv1.KThreesConfigTemplate{Namespace: machine.Namespace, Name: "workers"}
	config.Spec, template.Spec.Template.Spec = spec, spec
	env.Create(t, config, template)

	r := f.run(t, "upgrade", "-l", "fleet=a", "--version", to, "--dry-run")
	assert.Regexp(t, "/servers .*Refused +KThreesControlPlane servers-control-plane: "+named, r.out)
	assert.Regexp(t, "/workers .*Refused +MachineDeployment workers: "+named, r.out)
	assert.Regexp(t, "(?s)/edited [^\n]*Pending.*Warning: [^\n]*edited-control-plane: "+named, r.out)
	assert.Equal(t, 1, f.run(t, "upgrade", "workers", "--version", to, "--timeout", "5s").code)
	assert.Equal(t, []string{from, from}, f.versions(t, "workers"))

	diff := func(cluster string, object client.Object) ran {
		content, err := yaml.Marshal(object)
		require.NoError(t, err)
		return f.run(t, "diff", cluster, "-f", writeManifests(t, string(content)))
	}
	servers.controlPlane.Spec.Version, workers.workers.Spec.Template.Spec.Version = to, to
	servers.controlPlane.SetGroupVersionKind(controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesControlPlaneKind))
	workers.workers.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("MachineDeployment"))
	assert.Regexp(t, "the operator would reject .*"+named, diff("servers", servers.controlPlane).err)
	assert.Contains(t, diff("workers", workers.workers).out, named)
}
