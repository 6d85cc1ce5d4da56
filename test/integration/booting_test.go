package integration

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestRollout_AdvisesARestartOnlyForAVoterWhoseNodeWasDeleted(t *testing.T) {
	t.Parallel()
	s := newManagedFixture(t)
	s.awaitSettled(1, 0)
	previous := s.machineNames()[0]
	awaitRollingOut := func(part string) {
		s.await(part, func() {}, func() error {
			if message := conditions.GetMessage(s.controlPlane(), controlplanev1.RollingOutCondition); !strings.Contains(message, part) {
				return fmt.Errorf("the message is %q", message)
			}
			return nil
		})
	}

	s.servers.withoutNodes.Store(true)
	s.change(func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.PostK3sCommands = []string{"true"}
	})
	awaitRollingOut("to register")
	require.NotContains(t, summary(s.controlPlane()), "Restart K3s")

	// The Node is not labeled as a server's, so the rollout keeps waiting after Cluster API has found it.
	var booting *clusterv1.Machine
	for _, machine := range list(s, &clusterv1.MachineList{}).Items {
		if machine.Name != previous {
			booting = &machine
		}
	}
	node := &corev1.Node{
		Name: booting.Name, Labels: map[string]string{workloadLabel: s.name},
		Spec: corev1.NodeSpec{ProviderID: providerPrefix + booting.Name},
	}
	s.env.Create(t, node)
	s.await("the nodeRef", func() { s.env.Refresh(t, booting) }, func() error {
		if !booting.Status.NodeRef.IsDefined() {
			return fmt.Errorf("machine %s has no nodeRef", booting.Name)
		}
		return nil
	})
	require.NotContains(t, summary(s.controlPlane()), "Restart K3s")

	require.NoError(t, s.env.Client.Delete(background, node))
	awaitRollingOut("Restart K3s on Machine " + booting.Name)

	require.NoError(t, registerNode(background, s.servers, booting))
	s.awaitSettled(1, 0)
}
