package machines

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/reference"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// relatedRecorder records the related objects of events.
type relatedRecorder []runtime.Object

func (r *relatedRecorder) Eventf(_, related runtime.Object, _, _, _, _ string, _ ...any) {
	*r = append(*r, related)
}

// client-go merges events whose reason and references are equal, and drops the later messages.
func TestEvent_ReferencesTheMachine(t *testing.T) {
	recorder := &relatedRecorder{}
	w := &Writer{Desired: *newDesired(0), Recorder: recorder}
	w.Event("m0", corev1.EventTypeNormal, "Adopted", "Adopt", "note")
	related, err := reference.GetReference(runtime.NewScheme(), (*recorder)[0])
	require.NoError(t, err)
	require.Equal(t, &corev1.ObjectReference{APIVersion: "cluster.x-k8s.io/v1beta2", Kind: "Machine", Namespace: "ns", Name: "m0"}, related)
}

func TestSharesNodeWithRestoredServer_MatchesTheNodeNameInTheMemberName(t *testing.T) {
	d := newRestoring()
	d.Machines["restored"].Annotations[controlplanev1.EtcdMemberAnnotation] = "m1-0123abcd"
	d.Etcd.Members = []k3s.Member{{Name: "m1-0123abcd"}}
	for name, want := range map[string]bool{"m0": false, "m1": true, "restored": false} {
		assert.Equal(t, want, d.sharesNodeWithRestoredServer(d.Machines[name]), name)
	}
}

func TestKeepLastServersUndrained_AppliesOnlyIfNoOtherServerExists(t *testing.T) {
	for servers, excluded := range map[int]bool{1: true, 3: false} {
		w := &Writer{Desired: *newDesired(servers)}
		deleted := w.Machines["m0"]
		deleted.DeletionTimestamp = new(metav1.NewTime(testTime))
		deleted.Finalizers = []string{clusterv1.MachineFinalizer}
		w.Client = newClient(t, deleted)
		require.NoError(t, w.keepLastServersUndrained(t.Context()))
		require.NoError(t, w.Client.Get(t.Context(), client.ObjectKeyFromObject(deleted), deleted))
		assert.Equal(t, excluded, metav1.HasAnnotation(deleted.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation), "%d servers", servers)
	}
}

func TestDiscard_RecordsThatAnExistingHostKeepsItsVolumes(t *testing.T) {
	for kind, keeps := range map[string]bool{infrav1.MachineKind: true, "DockerMachine": false} {
		w := &Writer{Desired: *newDesired(1), Written: func(string) {}}
		deleted := w.Machines["m0"]
		deleted.Spec.InfrastructureRef.Kind = kind
		deleted.Spec.ProviderID = "id"
		deleted.DeletionTimestamp = new(metav1.NewTime(testTime))
		deleted.Finalizers = []string{clusterv1.MachineFinalizer}
		w.Client = newClient(t, deleted)
		require.NoError(t, w.Discard(t.Context(), deleted))
		require.NoError(t, w.Client.Get(t.Context(), client.ObjectKeyFromObject(deleted), deleted))
		assert.Equal(t, keeps, metav1.HasAnnotation(deleted.ObjectMeta, infrav1.KeepVolumesAnnotation), kind)
		assert.Equal(t, !keeps, localvolume.NeedsConsent(deleted), kind)
	}
}
