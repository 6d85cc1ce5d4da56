package machines

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/reference"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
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
