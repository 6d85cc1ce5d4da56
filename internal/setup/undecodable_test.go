package setup

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/features"
	featurestesting "k8s.io/client-go/features/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestManager_NamesAnUndecodableObjectAndCachesTheOthers(t *testing.T) {
	for name, streams := range map[string]bool{"list": false, "streamed list": true} {
		t.Run(name, func(t *testing.T) {
			featurestesting.SetFeatureDuringTest(t, features.WatchListClient, streams)
			namespace := env.Namespace(t)
			first, second := envtest.ControlPlane(envtest.Cluster(namespace, "a")), envtest.ControlPlane(envtest.Cluster(namespace, "b"))
			env.Create(t, first, second)
			mistype := func(controlPlane client.Object) {
				stored := &metav1.PartialObjectMetadata{Namespace: namespace, Name: controlPlane.GetName()}
				stored.SetGroupVersionKind(controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesControlPlaneKind))
				env.Store(t, controlplanev1.GroupVersion.Group, "kthreescontrolplanes", stored, func(spec map[string]any) {
					spec["rollout"] = map[string]any{"after": "2026-12-17T21:00:00z"}
				})
			}
			mistype(first)

			var cached client.Reader
			defer startManager(t, env, 0, func(_ context.Context, mgr ctrl.Manager, _ *options) error { cached = mgr.GetCache(); return nil })()
			requireOnly := func(want, omitted client.Object) {
				require.EventuallyWithT(t, func(c *assert.CollectT) {
					list, events := &controlplanev1.KThreesControlPlaneList{}, &corev1.EventList{}
					require.NoError(c, cached.List(t.Context(), list, client.InNamespace(namespace)))
					require.Len(c, list.Items, 1)
					assert.Equal(c, want.GetName(), list.Items[0].Name)
					require.NoError(c, env.Client.List(t.Context(), events, client.InNamespace(namespace), client.MatchingFields{"involvedObject.name": omitted.GetName()}))
					require.NotEmpty(c, events.Items)
					assert.Contains(c, events.Items[0].Message, "21:00:00z")
				}, time.Minute, 50*time.Millisecond)
			}
			requireOnly(second, first)

			correction := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"rollout":{"after":"2026-12-17T21:00:00Z"}}}`))
			mistype(second)
			require.NoError(t, env.Client.Patch(t.Context(), first, correction))
			requireOnly(first, second)
			require.NoError(t, env.Client.Patch(t.Context(), second, correction))
		})
	}
}
