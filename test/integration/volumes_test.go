package integration

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
)

// Cluster API skips the pre-drain hook of the last server, and that of a worker while no server is active.
func TestLocalVolumes_DeletedMachinesKeepTheirDisksUntilConsent(t *testing.T) {
	t.Parallel()
	s := newManagedFixture(t)
	s.addWorker("worker")
	s.awaitSettled(1, 1)
	deleted := list(s, &clusterv1.MachineList{}).Items
	if !util.IsControlPlaneMachine(&deleted[0]) {
		slices.Reverse(deleted)
	}
	for i := range deleted {
		s.bindVolume(&deleted[i])
	}
	for i := range deleted {
		require.NoError(t, s.env.Client.Delete(background, &deleted[i]))
	}

	s.await("a successor beside the retired server", func() {}, func() error {
		s.env.Refresh(t, &deleted[0])
		s.env.Refresh(t, &deleted[1])
		cp := s.controlPlane()
		replaced := conditions.IsTrue(cp, controlplanev1.EtcdClusterHealthyCondition) && conditions.IsFalse(cp, controlplanev1.ScalingDownCondition)
		if !localvolume.IsRetired(&deleted[0]) || !localvolume.IsHeld(&deleted[1]) || !replaced {
			return errors.New(summary(cp))
		}
		return nil
	})
	assert.Equal(t, 1, s.servers.size())
	assert.EqualValues(t, 1, *s.controlPlane().Status.Replicas)
	assert.Contains(t, conditions.GetMessage(s.controlPlane(), controlplanev1.WaitingForConsentCondition), "claims shop/"+deleted[0].Name)
	for _, infra := range list(s, s.infraMachines()).Items {
		assert.Nil(t, infra.GetDeletionTimestamp(), infra.GetName())
	}
	assert.Len(t, list(s, s.infraMachines()).Items, 3)

	for i := range deleted {
		s.consent(deleted[i].Name)
	}
	s.awaitSettled(1, 0)
}

// bindVolume creates a local volume on a Machine's Node. Its claim has the Machine's name.
func (s *fixture) bindVolume(machine *clusterv1.Machine) {
	s.Helper()
	onNode := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{machine.Status.NodeRef.Name}}
	volume := &corev1.PersistentVolume{GenerateName: "pvc-", Spec: corev1.PersistentVolumeSpec{
		AccessModes:            []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Capacity:               corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")},
		ClaimRef:               &corev1.ObjectReference{Namespace: "shop", Name: machine.Name},
		PersistentVolumeSource: corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: "/data"}},
		NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
			NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{onNode}}},
		}},
	}}
	// The workload clusters keep their objects in the first management cluster.
	require.NoError(s, env.Client.Create(background, volume))
}

// loseServers destroys all servers, and waits until the operator has confirmed that it knew their volumes at that time. A process that
// starts before that cannot trust the records.
func (o *operator) loseServers() {
	o.Helper()
	o.servers.lose()
	o.await("the confirmation of the records", func() {
		o.step()
		o.clock.skip(5 * time.Second)
	}, func() error {
		for _, machine := range list(o.fixture, &clusterv1.MachineList{}).Items {
			if conditions.IsTrue(&machine, controlplanev1.MachineLocalVolumesRecordedCondition) {
				return nil
			}
		}
		return errors.New("no Machine has the condition")
	})
}

// consentToUnknownVolumes waits until a restore asks for consent, and gives it for the named Machines.
func (s *fixture) consentToUnknownVolumes(machines []string) {
	s.Helper()
	s.awaitReason(controlplanev1.WaitingForConsentCondition, controlplanev1.LocalVolumesUnknownReason)
	for _, name := range machines {
		s.consent(name)
	}
}

func (s *fixture) consent(machine string) {
	s.Helper()
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"true"}}}`, controlplanev1.DeleteLocalVolumesAnnotation)
	require.NoError(s, s.env.Client.Patch(background, &clusterv1.Machine{ObjectMeta: s.metaOf(machine)}, client.RawPatch(types.MergePatchType, patch)))
}
