package workload

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/k3s"
)

func readNode(t *testing.T, c client.Client) *corev1.Node {
	t.Helper()
	node := &corev1.Node{}
	require.NoError(t, c.Get(t.Context(), client.ObjectKey{Name: "m0"}, node))
	return node
}

func newNode(annotations map[string]string) *corev1.Node {
	return &corev1.Node{Name: "m0", Annotations: annotations}
}

func TestRequestRemoval_AddsTheMemberNameOnlyIfTheNodeLacksIt(t *testing.T) {
	member := &k3s.Member{Name: "m0-64d24546", PeerURLs: []string{"https://192.0.2.1:2380"}}
	for name, tc := range map[string]struct {
		member       *k3s.Member
		before, want map[string]string
	}{
		"a Node without a member name": {
			member: member,
			want:   map[string]string{k3s.EtcdRemoveAnnotation: "true", k3s.EtcdNodeNameAnnotation: "m0-64d24546", k3s.EtcdNodeAddressAnnotation: "192.0.2.1"},
		},
		"a Node with a member name": {
			member: member,
			before: map[string]string{k3s.EtcdNodeNameAnnotation: "m0-0123abcd"},
			want:   map[string]string{k3s.EtcdRemoveAnnotation: "true", k3s.EtcdNodeNameAnnotation: "m0-0123abcd"},
		},
		"no member": {want: map[string]string{k3s.EtcdRemoveAnnotation: "true"}},
	} {
		t.Run(name, func(t *testing.T) {
			remote, c := newRemote(t, newNode(tc.before))
			node := readNode(t, c)
			require.NoError(t, RequestRemoval(t.Context(), remote, node, tc.member))
			assert.Equal(t, tc.want, readNode(t, c).Annotations)
			assert.NotContains(t, node.Annotations, k3s.EtcdRemoveAnnotation, "the caller's Node is not modified")
		})
	}
}

// K3s never acknowledges a second request for a member that it has already removed.
func TestRequestRemoval_FailsForAStaleNode(t *testing.T) {
	remote, c := newRemote(t, newNode(map[string]string{k3s.EtcdNodeNameAnnotation: "m0-64d24546"}))
	stale, removed := readNode(t, c), readNode(t, c)
	removed.Annotations = map[string]string{k3s.EtcdRemovedNodeNameAnnotation: "m0-64d24546"}
	require.NoError(t, c.Update(t.Context(), removed))

	err := RequestRemoval(t.Context(), remote, stale, nil)
	assert.True(t, apierrors.IsConflict(err), err)
	assert.Equal(t, removed.Annotations, readNode(t, c).Annotations)
}

func TestCancelRemoval_RemovesOnlyTheRequest(t *testing.T) {
	remote, c := newRemote(t, newNode(map[string]string{k3s.EtcdRemoveAnnotation: "true", k3s.EtcdNodeNameAnnotation: "m0-64d24546"}))
	require.NoError(t, CancelRemoval(t.Context(), remote, readNode(t, c)))
	assert.Equal(t, map[string]string{k3s.EtcdNodeNameAnnotation: "m0-64d24546"}, readNode(t, c).Annotations)
}
