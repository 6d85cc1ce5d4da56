package livecluster

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

func TestCheckVolumes_WaitsForAKeptVolumeButNotForALostOne(t *testing.T) {
	t.Parallel()
	machine := &clusterv1.Machine{Namespace: "own", Name: "server", Labels: map[string]string{clusterv1.ClusterNameLabel: "lab"}}
	machine.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: infrav1.MachineKind}
	onNode := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{"previous"}}
	volume := &corev1.PersistentVolume{Name: "pvc-1", Annotations: map[string]string{"pv.kubernetes.io/provisioned-by": "rancher.io/local-path"}}
	volume.Status.Phase = corev1.VolumeBound
	volume.Spec = corev1.PersistentVolumeSpec{
		ClaimRef: &corev1.ObjectReference{Namespace: "shop", Name: "orders"},
		Local:    &corev1.LocalVolumeSource{Path: "/storage/orders"},
		NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
			NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{onNode}}},
		}},
	}
	c := fake.NewClientBuilder().WithScheme(target.Scheme()).WithObjects(machine, volume).Build()
	live := &State{Scope: &target.Scope{Client: &target.Management{Client: c}, Cluster: &clusterv1.Cluster{Namespace: "own", Name: "lab"}}}
	require.NoError(t, live.CheckVolumes(t.Context()))

	host := &infrav1.KThreesSSHHost{Namespace: "own", Name: "pi1"}
	host.Status.State = infrav1.HostClaimed
	host.Status.KeptVolumes = infrav1.KeptVolumes{Cluster: "own/lab", Directories: []string{"/storage/orders"}}
	require.NoError(t, c.Create(t.Context(), host))
	require.ErrorContains(t, live.CheckVolumes(t.Context()), "local volumes are being returned to their Pods: Waiting for a Node on host pi1")
}
