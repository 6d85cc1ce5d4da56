package plugin_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/envtest"
)

// createLocalVolume creates the volume of the claim shop/NAME, with the directory /storage/NAME.
func createLocalVolume(t *testing.T, name, node string) {
	t.Helper()
	onNode := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}
	created := &corev1.PersistentVolume{Name: "pvc-" + name, Annotations: map[string]string{"pv.kubernetes.io/provisioned-by": "rancher.io/local-path"}}
	created.Spec = corev1.PersistentVolumeSpec{
		Capacity:    corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")},
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		ClaimRef:    &corev1.ObjectReference{Namespace: "shop", Name: name},
		Local:       &corev1.LocalVolumeSource{Path: "/storage/" + name},
		NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
			NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{onNode}}},
		}},
	}
	require.NoError(t, env.Client.Create(t.Context(), created))
	t.Cleanup(func() {
		assert.NoError(t, env.Client.Patch(context.Background(), created, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))))
		assert.NoError(t, env.Client.Delete(context.Background(), created))
	})
	created.Status.Phase = corev1.VolumeBound
	require.NoError(t, env.Client.Status().Update(t.Context(), created))
}

// The test is not parallel, because PersistentVolumes are not in a namespace.
func TestStatus_NamesLostVolumesAndKeptDirectories(t *testing.T) {
	f := newFixture(t)
	f.setCondition(t, metav1.Condition{Type: controlplanev1.AvailableCondition, Status: metav1.ConditionTrue, Reason: "Test"})
	assert.Regexp(t, `Volumes: +unknown: .*c-kubeconfig`, f.run(t, "status", "c").out)

	env.Create(t, envtest.Secret(f.cluster, "c-kubeconfig", map[string]string{"value": string(env.KubeConfig)}))
	f.workerOnHost(t, "running", machineReady)
	createLocalVolume(t, "healthy", "running")
	assert.NotRegexp(t, `(?m)^(Volume|Lost|Kept)`, f.run(t, "status", "c").out)

	createLocalVolume(t, "orders", "gone")
	createLocalVolume(t, "returning", "previous")
	host := &infrav1.KThreesSSHHost{Namespace: f.cluster.Namespace, Name: "pi1"}
	host.Spec = infrav1.KThreesSSHHostSpec{Pool: "own", Address: "localhost:1", SecretName: "ssh"}
	env.Create(t, host)
	host.Status.State = infrav1.HostClaimed
	host.Status.KeptVolumes = infrav1.KeptVolumes{Cluster: f.cluster.Namespace + "/c", Directories: []string{"/storage/returning", "/storage/newer"}}
	require.NoError(t, env.Client.Status().Update(t.Context(), host))
	assert.Regexp(t, `Lost volume: +.*claim shop/orders is lost.*kubectl delete persistentvolumeclaim orders -n shop.*
Volume: +Waiting for .*shop/returning
Kept files: +Host pi1 keeps the directory "/storage/newer"`, f.run(t, "status", "c").out)

	result, _ := runJSON[struct {
		Volumes struct{ Lost []struct{ Claim string } }
	}](t, f, "status", "c")
	assert.Equal(t, []struct{ Claim string }{{"shop/orders"}}, result.Volumes.Lost)
}
