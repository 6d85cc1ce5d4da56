//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
)

// testCloudInit boots a server and a worker with cloud-init and systemd. The test is their infrastructure provider: it passes the bootstrap
// data to an instance, and reports the provider ID.
func (s *dockerSuite) testCloudInit(t *testing.T) {
	const text = "a line with {{ braces }}, $HOME and 'quotes'"
	c := s.prepare(t, "cloud-init")
	require.NoError(t, c.at.InstallSandboxKinds(t.Context()))
	c.controlPlaneName, c.workersName = c.name, c.name
	config := bootstrapv1.KThreesConfigSpec{
		AgentConfig:     bootstrapv1.AgentConfig{ProviderID: "instance://{{ ds.meta_data.instance_id }}"},
		Files:           []bootstrapv1.File{{Path: "/etc/greeting", Content: text + "\n"}},
		PostK3sCommands: []string{"echo ran >>/etc/post-commands"},
		CloudConfig:     bootstrapv1.CloudConfigSpec{AdditionalConfig: "users: [{name: maintainer}]\n"},
	}
	for _, object := range c.objects(1, 1) {
		switch o := object.(type) {
		case *infrav1.SandboxCluster:
			continue
		case *clusterv1.Cluster:
			o.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{}
			o.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: environment.InstanceAddress(1), Port: 6443}
		case *controlplanev1.KThreesControlPlane:
			o.Spec.KThreesConfigSpec = config
			o.Spec.KThreesConfigSpec.ServerConfig.DisableCloudController = new(true)
		case *bootstrapv1.KThreesConfigTemplate:
			o.Spec.Template.Spec = config
			o.Spec.Template.Spec.Compression = bootstrapv1.CompressionGzip
			o.Spec.Template.Spec.PreK3sCommands = []string{"test -e /etc/interrupted || { touch /etc/interrupted; sleep infinity; }"}
		}
		c.create(t.Context(), object)
	}
	requireBootstrapped := func(instance host) {
		c.runOn(instance.Name(), "until [ -e /run/cluster-api/bootstrap-success.complete ]; do sleep 0.5; done; cloud-init status --wait; id maintainer")
		assert.Equal(c.t, text+"\nran", c.runOn(instance.Name(), "cat /etc/greeting /etc/post-commands"))
	}
	reboot := func(instance host) {
		require.NoError(c.t, instance.Kill(c.t.Context()))
		require.NoError(c.t, instance.Start(c.t.Context()))
	}
	server := c.bootNextMachine(t, 1)
	requireBootstrapped(server)
	worker := c.bootNextMachine(t, 2)

	c.scenario(t, "a power cut during the bootstrap", func() {
		c.runOn(worker.Name(), "until [ -e /etc/interrupted ]; do sleep 0.2; done")
		reboot(worker)
		requireBootstrapped(worker)
		c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: s.current})
		c.awaitMovable()
	})
	c.scenario(t, "a reboot repeats no command", func() {
		c.mark("kept")
		reboot(server)
		requireBootstrapped(server)
		c.awaitServersReady()
		assert.Equal(c.t, []string{"kept"}, c.marks())
	})
}

// bootNextMachine waits for a Machine that has bootstrap data and no instance, and starts the nth instance for it.
func (c *dockerCluster) bootNextMachine(t *testing.T, n int) host {
	t.Helper()
	var machine clusterv1.Machine
	c.eventually("bootstrap data", func(context.Context) error {
		waiting := slices.DeleteFunc(c.machines(), func(m clusterv1.Machine) bool {
			return m.Spec.Bootstrap.DataSecretName == nil || m.Spec.ProviderID != ""
		})
		if len(waiting) == 0 {
			return errors.New("no new Machine has any")
		}
		machine = waiting[0]
		return nil
	})
	instance, err := c.engine.StartInstance(t.Context(), n, machine.Name, c.secret(*machine.Spec.Bootstrap.DataSecretName).Data["value"])
	require.NoError(t, err)
	t.Cleanup(func() { c.docker("rm", "--force", "--volumes", machine.Name) })

	infra := getNamed(c.cluster, machine.Spec.InfrastructureRef.Name, &infrav1.SandboxMachine{})
	c.patch(infra, fmt.Sprintf(`{"spec":{"providerID":"instance://%s"}}`, machine.Name))
	patch := client.MergeFrom(infra.DeepCopy())
	infra.Status.Initialization.Provisioned = new(true)
	require.NoError(t, c.at.Client.Status().Patch(t.Context(), infra, patch))
	return instance
}
