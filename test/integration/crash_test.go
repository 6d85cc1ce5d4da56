package integration

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// A cluster's whole life goes well when any of the operator's writes fails, is done but its answer lost, or is the
// last thing that a process does.
func TestOperator_SurvivesAFaultAtEveryWrite(t *testing.T) {
	t.Parallel()
	atEveryWrite(t, "crash points tried", live)
}

// live goes through the life of a cluster.
func live(o *operator, beginFaults func()) {
	o.Helper()
	beginFaults()
	o.settle("one server", 1)
	o.remember()
	o.requireSecretsKept()

	o.scale(3)
	o.settle("three servers", 3)
	o.requireSecretsKept()

	o.scale(1)
	o.settle("one server again", 1)
	o.requireSecretsKept()

	o.change(func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.PreK3sCommands = []string{"true"}
	})
	o.settle("one new server", 1)
	o.requireSecretsKept()

	o.asOlderProvider("v1beta2", nil, true)
	o.orphanMachines()
	o.await("adoption", o.step, o.adopted)
	o.awaitServersKeys(o.step)
	o.settle("the same server", 1)
	o.requireSecretsKept()

	require.NoError(o, o.env.Client.Delete(background, &clusterv1.Cluster{ObjectMeta: o.meta()}, client.PropagationPolicy("Background")))
	o.await("the end", o.step, o.gone)
	o.Logf("%d writes, %d processes", o.schedule.writes, o.processes)
}

func (o *operator) settle(what string, servers int) {
	o.Helper()
	o.await(what, o.step, func() error { return o.settled(servers, 0) })
}

// orphanMachines takes the owners of all Machines away.
func (s *fixture) orphanMachines() {
	s.Helper()
	for _, machine := range list(s, &clusterv1.MachineList{}).Items {
		nobody := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"ownerReferences":null}}`))
		require.NoError(s, s.env.Client.Patch(background, &machine, nobody))
	}
}

// adopted says which Secret or Machine the control plane doesn't own yet.
func (s *fixture) adopted() error {
	s.Helper()
	cp := s.controlPlane()
	for _, machine := range list(s, &clusterv1.MachineList{}).Items {
		if !metav1.IsControlledBy(&machine, cp) {
			return fmt.Errorf("Machine %s isn't adopted", machine.Name)
		}
	}
	for _, secret := range list(s, &corev1.SecretList{}).Items {
		if s.isKept(secret.Name) && !metav1.IsControlledBy(&secret, cp) {
			return fmt.Errorf("Secret %s isn't adopted", secret.Name)
		}
	}
	return nil
}
