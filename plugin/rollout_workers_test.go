package plugin_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/test/envtest"
)

// machineDeployment creates a MachineDeployment of the fixture's Cluster.
func (f *fixture) machineDeployment(t *testing.T, name string, labels map[string]string) *clusterv1.MachineDeployment {
	t.Helper()
	d := &clusterv1.MachineDeployment{Namespace: f.cluster.Namespace, Name: name, Labels: labels}
	d.Spec.ClusterName, d.Spec.Template.Spec = f.cluster.Name, envtest.Machine(f.cluster, name).Spec
	d.Spec.Selector.MatchLabels = map[string]string{clusterv1.ClusterNameLabel: f.cluster.Name}
	env.Create(t, d)
	return d
}

func restarted(t *testing.T, d *clusterv1.MachineDeployment) bool {
	t.Helper()
	env.Refresh(t, d)
	return time.Since(d.Spec.Rollout.After.Time) < time.Minute
}

func TestRestart_SelectsMachineDeploymentsByNameOrLabel(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	named, labelled := f.machineDeployment(t, "named", nil), f.machineDeployment(t, "labelled", map[string]string{"pool": "a"})

	r := f.run(t, "rollout", "restart", "md", "named", "mistyped")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "there is no MachineDeployment mistyped")
	assert.False(t, restarted(t, named), "nothing is changed unless all objects exist")

	result, r := runJSON[change](t, f, "rollout", "restart", "machinedeployments", "-l", "pool=a")
	require.Zero(t, r.code, r.err)
	assert.Equal(t, "labelled", result.Name)
	assert.True(t, restarted(t, labelled))
	assert.False(t, restarted(t, named))

	require.Zero(t, f.run(t, "rollout", "pause", "md/labelled").code)
	r = f.run(t, "rollout", "restart", "md/labelled", "md/named")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "is paused: run clusterctl k3s rollout resume machinedeployment/labelled -n ")
	assert.True(t, restarted(t, named), "a refusal does not stop the other objects")

	require.Zero(t, f.run(t, "rollout", "resume", "md/labelled").code)
	env.Refresh(t, labelled)
	assert.Equal(t, new(false), labelled.Spec.Paused)
}

// Cluster API reverts the field of the MachineDeployment if the topology sets it, and discards the strategy of the ClusterClass if the
// topology has any rollout setting.
func TestRestart_WritesToTheTopologyOnlyIfItSetsRolloutAfter(t *testing.T) {
	t.Parallel()
	f := newFixture(t, topologyOf(envtest.Version), func(c *clusterv1.Cluster) {
		c.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Class: "w", Name: "unset"}, {Class: "w", Name: "set"}}
		c.Spec.Topology.Workers.MachineDeployments[1].Rollout.After = metav1.NewTime(time.Now().Add(-time.Hour))
	})
	managed := func(name string) *clusterv1.MachineDeployment {
		return f.machineDeployment(t, "c-"+name, map[string]string{
			clusterv1.ClusterTopologyOwnedLabel:                 "",
			clusterv1.ClusterTopologyMachineDeploymentNameLabel: name,
		})
	}
	unset, set := managed("unset"), managed("set")
	r := f.run(t, "rollout", "restart", "md", unset.Name, set.Name)
	require.Zero(t, r.code, r.err)
	env.Refresh(t, f.cluster)
	assert.True(t, restarted(t, unset))
	assert.Zero(t, f.cluster.Spec.Topology.Workers.MachineDeployments[0].Rollout)
	assert.False(t, restarted(t, set))
	assert.WithinDuration(t, time.Now(), f.cluster.Spec.Topology.Workers.MachineDeployments[1].Rollout.After.Time, time.Minute)
}
