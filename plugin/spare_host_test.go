package plugin_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

func TestReplacingCommands_RefuseAPoolWithoutAFreeHost(t *testing.T) {
	t.Parallel()
	type controlPlane = controlplanev1.KThreesControlPlane
	withoutSurge := func(cp *controlPlane) { cp.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0)) }
	for name, tc := range map[string]struct {
		change  func(*controlPlane)
		state   infrav1.HostState
		refused bool
	}{
		"no free host":        {func(*controlPlane) {}, infrav1.HostClaimed, true},
		"a quarantined host":  {func(*controlPlane) {}, infrav1.HostQuarantined, true},
		"a free host":         {func(*controlPlane) {}, infrav1.HostAvailable, false},
		"in place":            {inPlace, infrav1.HostClaimed, false},
		"three without surge": {func(cp *controlPlane) { withoutSurge(cp); cp.Spec.Replicas = new(int32(3)) }, infrav1.HostClaimed, false},
	} {
		t.Run(name, func(t *testing.T) {
			fleet := newFleet(t, "c1")
			f := &fixture{cluster: fleet.members["c1"].cluster, controlPlane: fleet.members["c1"].controlPlane}
			meta := metav1.ObjectMeta{Namespace: f.cluster.Namespace, Name: "a"}
			template := &infrav1.KThreesSSHMachineTemplate{ObjectMeta: meta}
			template.Spec.Template.Spec.Pool = "servers"
			host := &infrav1.KThreesSSHHost{ObjectMeta: meta, Spec: infrav1.KThreesSSHHostSpec{Pool: "servers", Address: "localhost:1", SecretName: "ssh"}}
			env.Create(t, template, host)
			host.Status.State = tc.state
			require.NoError(t, env.Client.Status().Update(t.Context(), host))
			f.changeControlPlane(t, func(cp *controlPlane) {
				tc.change(cp)
				cp.Spec.MachineTemplate.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{
					APIGroup: infrav1.GroupVersion.Group, Kind: infrav1.MachineTemplateKind, Name: template.Name,
				}
			})
			for _, command := range []string{"upgrade c1 --dry-run --version " + newer, "rollout restart c1"} {
				r := fleet.run(t, strings.Fields(command)...)
				assert.Equal(t, tc.refused, r.code != 0, "%s: %+v", command, r)
				assert.Equal(t, tc.refused, strings.Contains(r.out+r.err, "requires a free host, and pool servers has none"), "%s: %+v", command, r)
			}
		})
	}
}

func TestUpgrade_RefusesK3s135ForAHostWithCgroupV1(t *testing.T) {
	t.Parallel()
	fleet := newFleet(t)
	member := fleet.add(t, "c1", "v1.34.12+k3s1")
	f := &fixture{cluster: member.cluster, controlPlane: member.controlPlane}
	host := &infrav1.KThreesSSHHost{
		Namespace: f.cluster.Namespace, Name: "a",
		Spec: infrav1.KThreesSSHHostSpec{Pool: "p", Address: "localhost:1", SecretName: "ssh"},
	}
	env.Create(t, host)
	host.Status.Machine = f.server(t, "m0", nil).Spec.InfrastructureRef.Name
	conditions.Set(host, metav1.Condition{Type: infrav1.CgroupV2Condition, Status: metav1.ConditionFalse, Reason: "CgroupV1"})
	require.NoError(t, env.Client.Status().Update(t.Context(), host))
	upgrade := func() string { return fleet.run(t, "upgrade", "c1", "--dry-run", "--version", "v1.35.9+k3s1").out }
	assert.Regexp(t, "Refused +Host a has cgroup v1", upgrade())

	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.AgentConfig.KubeletArgs = []string{"fail-cgroupv1=false"}
	})
	assert.NotContains(t, upgrade(), "Host a has cgroup v1")
}
