package plugin_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestStatusAndTakeover_NameTheWorkersThatWouldGetTheServerToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createSecrets(t)
	for name, tc := range map[string]struct {
		infrastructure string
		joinToken      bootstrapv1.JoinTokenMode
	}{
		"default":   {"DevMachineTemplate", ""},
		"shared":    {"DevMachineTemplate", bootstrapv1.SharedJoinToken},
		"hosts":     {"KThreesSSHMachineTemplate", ""},
		"own-hosts": {"KThreesSSHMachineTemplate", bootstrapv1.PerMachineJoinToken},
	} {
		machine := envtest.Machine(f.cluster, name)
		machine.Spec.InfrastructureRef.Kind, machine.Spec.Bootstrap.ConfigRef.Kind = tc.infrastructure, "KThreesConfigTemplate"
		template := &bootstrapv1.KThreesConfigTemplate{ObjectMeta: machine.ObjectMeta}
		template.Spec.Template.Spec = bootstrapv1.KThreesConfigSpec{Format: bootstrapv1.CloudConfig, JoinToken: tc.joinToken}
		deployment := &clusterv1.MachineDeployment{ObjectMeta: machine.ObjectMeta}
		deployment.Spec.ClusterName, deployment.Spec.Selector.MatchLabels, deployment.Spec.Template.Spec = "c", machine.Labels, machine.Spec
		env.Create(t, template, deployment)
	}
	instance := envtest.Machine(f.cluster, "pool")
	pool := &clusterv1.MachinePool{ObjectMeta: instance.ObjectMeta}
	pool.Spec.ClusterName, pool.Spec.Template.Spec = "c", instance.Spec
	env.Create(t, pool)

	const procedure = "docs/join-token.md#add-a-separate-token-for-workers"
	run := func() (status, plan string) {
		result := f.run(t, "status", "c")
		require.Zero(t, result.code, result.err)
		planned := f.run(t, "takeover", "plan", "c")
		require.Equal(t, 1, planned.code, planned.err)
		return result.out, planned.out
	}
	status, plan := run()
	assert.NotContains(t, status+plan, procedure, "with an agent token")

	f.change(t, "c-token", func(s *corev1.Secret) { delete(s.Data, "agent-token") })
	status, plan = run()
	assert.Regexp(t, `(?m)^Warning: +New workers of MachineDeployment hosts, MachineDeployment shared, MachinePool pool get .*`+procedure+`$`, status)
	for _, about := range []string{"MachineDeployment hosts", "MachineDeployment shared", "MachinePool pool"} {
		assert.Regexp(t, about+": .*"+procedure, plan)
	}
	assert.NotRegexp(t, "MachineDeployment (default|own-hosts)", plan)
}
