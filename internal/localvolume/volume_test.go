package localvolume

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestOf_CountsTheVolumesWhoseDataIsKept(t *testing.T) {
	const retain, remove = corev1.PersistentVolumeReclaimRetain, corev1.PersistentVolumeReclaimDelete
	for name, tc := range map[string]struct {
		phase           corev1.PersistentVolumePhase
		policy          corev1.PersistentVolumeReclaimPolicy
		static, noClaim bool
		want            string
	}{
		"bound":                      {phase: corev1.VolumeBound, policy: remove, want: "shop/orders"},
		"just provisioned":           {phase: corev1.VolumePending, policy: remove, want: "shop/orders"},
		"released and retained":      {phase: corev1.VolumeReleased, policy: retain, want: "shop/orders (retained in volume pvc-1)"},
		"released for deletion":      {phase: corev1.VolumeReleased, policy: remove},
		"its deletion has failed":    {phase: corev1.VolumeFailed, policy: remove},
		"offered to a new claim":     {phase: corev1.VolumeAvailable, policy: retain, noClaim: true, want: "volume pvc-1"},
		"a static volume":            {phase: corev1.VolumeBound, policy: retain, static: true, want: "shop/orders"},
		"a static volume, not bound": {phase: corev1.VolumeAvailable, policy: retain, static: true, noClaim: true},
	} {
		volume := &corev1.PersistentVolume{
			Name: "pvc-1", Annotations: map[string]string{NodeAnnotation: "n"},
			Spec: corev1.PersistentVolumeSpec{
				PersistentVolumeReclaimPolicy: tc.policy,
				PersistentVolumeSource:        corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{}},
				NodeAffinity:                  &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{}},
			},
			Status: corev1.PersistentVolumeStatus{Phase: tc.phase},
		}
		if !tc.static {
			volume.Annotations[provisionerAnnotation] = localPathProvisioner
		}
		if !tc.noClaim {
			volume.Spec.ClaimRef = &corev1.ObjectReference{Namespace: "shop", Name: "orders"}
		}
		var got string
		if local, counts := Of(volume); counts {
			got = local.String()
		}
		assert.Equal(t, tc.want, got, name)
	}
}

func TestClaimsByNode_LimitsTheNames(t *testing.T) {
	volumes := []Volume{{Claim: "shop/orders", Node: "b"}}
	for i := range 8 {
		volumes = append(volumes, Volume{Claim: fmt.Sprint("n/", 8-i), Node: "a"})
	}
	assert.Equal(t, Claims{"a": "n/1, n/2, n/3, n/4, n/5, and 3 more", "b": "shop/orders"}, ClaimsByNode(volumes))
}

func TestConfirmsRecords_OnlyForTheSameOutage(t *testing.T) {
	confirmed := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	machine, cluster := &clusterv1.Machine{}, &clusterv1.Cluster{}
	assert.False(t, ConfirmsRecords(cluster, machine))

	machine.Status.Conditions = []metav1.Condition{{Type: controlplanev1.MachineLocalVolumesRecordedCondition, LastTransitionTime: metav1.NewTime(confirmed)}}
	for later, want := range map[time.Duration]bool{-time.Hour: true, time.Minute: true, time.Hour: false} {
		cluster.Status.Conditions = []metav1.Condition{{
			Type: clusterv1.ClusterRemoteConnectionProbeCondition, LastTransitionTime: metav1.NewTime(confirmed.Add(later)),
		}}
		assert.Equal(t, want, ConfirmsRecords(cluster, machine), "Cluster API's connection changed %s later", later)
	}
}

func TestUpdateRecord_KeepsTheClaimsThatReplacedDataLacks(t *testing.T) {
	assert.Empty(t, UpdateRecord("n/a", "", false))

	kept := UpdateRecord("n/a, n/b", "n/a", true)
	assert.Equal(t, "n/a, n/b"+beforeReplacement, kept)
	for listed, want := range map[string]string{"": kept, "n/a": kept, "n/a, n/b": "n/a, n/b", "n/a, n/b, n/c": "n/a, n/b, n/c"} {
		assert.Equal(t, want, UpdateRecord(kept, listed, false), listed)
	}
}
