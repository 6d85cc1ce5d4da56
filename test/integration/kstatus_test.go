package integration

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/kstatus"
)

// helmWait runs step until kstatus reports a result with which Helm ends its wait, and returns that result.
func (s *fixture) helmWait(what string, step func(), read func() client.Object) (result kstatus.Status) {
	s.Helper()
	kstatus.Require(s, read(), kstatus.InProgress, "")
	s.await(what, step, func() error {
		var message string
		if result, message = kstatus.Of(s, read()); result == kstatus.InProgress {
			return errors.New(message)
		}
		return nil
	})
	return result
}

func TestKStatus_FollowsACreationAndARollout(t *testing.T) {
	t.Parallel()
	o := newOperator(newFixture(t), &schedule{})
	read := func() client.Object { return o.fixture.controlPlane() }
	o.scale(3)
	require.Equal(t, kstatus.Current, o.helmWait("the creation", o.step, read))
	require.NoError(t, o.settled(3, 0))

	previous := list(o.fixture, &clusterv1.MachineList{}).Items
	o.change(func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.AgentConfig.NodeLabels = []string{"a=b"}
	})
	require.Equal(t, kstatus.Current, o.helmWait("the rollout", o.step, read))
	require.NoError(t, o.settled(3, 0))
	for _, machine := range previous {
		require.Error(t, env.Client.Get(background, client.ObjectKeyFromObject(&machine), &machine))
	}
}

func TestKStatus_FollowsAHostedControlPlane(t *testing.T) {
	t.Parallel()
	h := newHostedCluster(t, withDatabase(2), func(m *hostedManifest) {
		m.Spec.Files = []controlplanev1.HostedFile{fileFrom("late.yaml", "late", "value")}
	})
	read := func() client.Object { return h.controlPlane() }
	h.awaitReason(controlplanev1.SpecValidCondition, controlplanev1.SpecInvalidReason)
	kstatus.Require(t, read(), kstatus.InProgress, "Secret late does not exist")
	h.env.Create(t, &corev1.Secret{ObjectMeta: h.metaOf("late"), StringData: map[string]string{"value": "a"}})
	require.Equal(t, kstatus.Current, h.helmWait("the creation", h.step, read))
	require.EqualValues(t, 2, *h.controlPlane().Status.ReadyReplicas)
	h.settle("the initialization")

	h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
		cp.Spec.ServerConfig.KubeAPIServerArg = []string{"cloud-provider=external"}
	})
	require.Equal(t, kstatus.Failed, h.helmWait("the invalid spec", h.step, read))

	h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
		cp.Spec.ServerConfig.KubeAPIServerArg = []string{"v=2"}
	})
	require.Len(t, h.restartsDuring(func() { require.Equal(t, kstatus.Current, h.helmWait("the rollout", h.step, read)) }), 2)
	require.NoError(t, h.settled())

	h.scale(0)
	require.Equal(t, kstatus.Current, h.helmWait("scaling to zero", h.step, read))
}
