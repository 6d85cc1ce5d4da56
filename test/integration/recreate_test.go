package integration

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// As "kubectl replace --force" does it: the new cluster is there before the garbage collector has come to the Secrets of
// the old one, and before anybody has closed the connections to its servers.
func TestRecreate_GivesAClusterKeysAndAFirstServerOfItsOwn(t *testing.T) {
	t.Parallel()
	for range 3 * thoroughness(t) {
		t.Run("", func(t *testing.T) {
			t.Parallel()
			s := newManagedFixture(t)
			s.awaitSettled(1, 0)
			s.remember()
			old := s.secrets

			require.NoError(t, s.env.Client.Delete(background, &clusterv1.Cluster{ObjectMeta: s.meta()}))
			s.await("the end of the old cluster", func() {}, func() error {
				for _, object := range []client.Object{&clusterv1.Cluster{}, &controlplanev1.KThreesControlPlane{}} {
					if err := s.env.Client.Get(background, s.key(), object); !apierrors.IsNotFound(err) {
						return fmt.Errorf("it is still there: %w", err)
					}
				}
				return nil
			})
			template := infraObject(builder.GenericInfrastructureMachineTemplateKind)
			template.SetNamespace(s.name)
			template.SetName(s.name)
			require.NoError(t, client.IgnoreNotFound(s.env.Client.Delete(background, template)))
			// They died with the cluster that they were in.
			require.NoError(t, s.env.Client.DeleteAllOf(background, &corev1.Node{}, client.MatchingLabels{workloadLabel: s.name}))
			s.create()
			s.awaitSettled(1, 0)
			s.remember()
			for name, data := range s.secrets {
				require.NotEqualf(t, old[name], data, "Secret %s is that of the deleted cluster", name)
			}
			firstServers, refused := s.servers.history()
			require.Len(t, firstServers, 2, "each cluster had a first server")
			require.Empty(t, refused)
		})
	}
}
