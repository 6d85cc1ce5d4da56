package integration

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/fakek3s"
)

// TestSnapshots follows a cluster through an upgrade, which needs a snapshot, and a rotation of the token that the snapshot
// needs.
func TestSnapshots(t *testing.T) {
	t.Parallel()
	s := newManagedFixture(t)
	s.awaitSettled(1, 0)

	s.servers.setDiskFull(true)
	s.change(func(cp *controlplanev1.KThreesControlPlane) { cp.Spec.Version = "v1.37.1+k3s1" })
	s.await("a word about the snapshot", func() {}, func() error {
		message := conditions.GetMessage(s.controlPlane(), controlplanev1.RollingOutCondition)
		if !strings.Contains(message, "set spec.rollout.snapshotPolicy to Never") {
			return errors.New(message)
		}
		return nil
	})
	s.servers.setDiskFull(false)
	s.await("the upgrade", func() {}, func() error {
		if version := s.controlPlane().Status.Version; version != "v1.37.1+k3s1" {
			return fmt.Errorf("the version is %s", version)
		}
		return s.settled(1, 0)
	})
	assert.Equal(t, 2, s.servers.savedSnapshots(), "one snapshot before the rollout, and one on the new server")
	record, err := snapshot.RecordOf(s.controlPlane())
	require.NoError(t, err)
	require.Len(t, record, 2)
	slices.SortFunc(record, func(a, b snapshot.Snapshot) int { return strings.Compare(b.Name, a.Name) })
	assert.Contains(t, record[0].Name, "before-v1.37.1-k3s1-")
	assert.Equal(t, envtest.Version, record[0].Version, "that of the server that took it")
	assert.Contains(t, record[1].Name, "before-deletion-")
	assert.Equal(t, s.machineNames(), []string{record[1].Node}, "the remaining server has a snapshot")
	old := s.servers.currentToken()
	assert.Equal(t, k3s.TokenHash(old), record[0].TokenHash)

	const rotated = "0123456789abcdef0123456789abcdef"
	s.servers.rotate(rotated)()
	s.setToken(rotated)
	s.await("both tokens", func() {}, func() error {
		kept, err := token.ForSnapshots(background, s.env.Client, s.key())
		if err != nil || len(kept) != 2 {
			return fmt.Errorf("there are %d: %w", len(kept), err)
		}
		require.ElementsMatch(t, []string{k3s.TokenHash(old), k3s.TokenHash(rotated)}, slices.Collect(maps.Keys(kept)))
		require.True(t, kept[k3s.TokenHash(old)].Server == old)
		return nil
	})
}

const snapshotsPath = "/apis/k3s.cattle.io/v1/etcdsnapshotfiles"

// snapshotCRD is for K3s' list of snapshots.
func snapshotCRD() *apiextensionsv1.CustomResourceDefinition {
	return &apiextensionsv1.CustomResourceDefinition{
		Name: "etcdsnapshotfiles." + snapshot.Kind.Group,
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: snapshot.Kind.Group, Scope: apiextensionsv1.ClusterScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: snapshot.Kind.Kind, Plural: "etcdsnapshotfiles"},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: snapshot.Kind.Version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{
					OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)},
				},
			}},
		},
	}
}

// snapshotObjects keeps the ETCDSnapshotFiles of one workload cluster in the API server of env.
type snapshotObjects struct {
	workload string
}

func (s snapshotObjects) Create(ctx context.Context, object fakek3s.SnapshotObject) error {
	metav1.SetMetaDataLabel(&object.ObjectMeta, workloadLabel, s.workload)
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&object)
	if err != nil {
		return err
	}
	return env.Client.Create(ctx, &unstructured.Unstructured{Object: content})
}

func (snapshotObjects) Delete(ctx context.Context, object fakek3s.SnapshotObject) error {
	return env.Client.Delete(ctx, &metav1.PartialObjectMetadata{TypeMeta: object.TypeMeta, ObjectMeta: object.ObjectMeta})
}
