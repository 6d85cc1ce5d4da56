package setup

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	eventsv1 "k8s.io/api/events/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/tier"
)

func TestManager_LeavesTheV1Beta3OfClusterAPIK3sUnchanged(t *testing.T) {
	tier.Extended(t)
	env.Require(t)
	programs.Skip(t, programs.Installed("jq"))
	ctx, ours := t.Context(), ourCRDs(t, env)
	e, err := envtest.Start(envtest.WithCRDs(foreignCRDs(ours)...))
	require.NoError(t, err)
	t.Cleanup(func() { _ = e.Stop() })
	namespace := e.Namespace(t)
	objects := readObjects(t, "testdata/cluster-api-k3s-v1beta3.yaml", namespace)
	for _, object := range objects {
		require.NoError(t, e.Client.Create(ctx, object))
	}
	foreign, unrecognized := objects[:len(objects)-1], objects[len(objects)-1]
	read := func(object *unstructured.Unstructured) *unstructured.Unstructured {
		current := inVersion(object, "v1beta3")
		require.NoError(t, e.Client.Get(ctx, client.ObjectKeyFromObject(object), current))
		require.Equal(t, object.Object["spec"], current.Object["spec"], object.GetName())
		require.Equal(t, object.Object["status"], current.Object["status"], object.GetName())
		return current
	}
	var reconciling atomic.Bool
	upgrade := func() (stop func()) {
		for i := range ours {
			setVersions(t, e, &ours[i])
		}
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			assert.NoError(c, e.Client.Get(ctx, client.ObjectKeyFromObject(unrecognized), inVersion(unrecognized, "v1beta4")))
		}, time.Minute, 100*time.Millisecond)
		return startManager(t, e, freePort(t), func(context.Context, ctrl.Manager, *options) error {
			reconciling.Store(true)
			return nil
		})
	}

	stop := upgrade()
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		events := &eventsv1.EventList{}
		require.NoError(c, e.Client.List(ctx, events, client.InNamespace(namespace)))
		notes := map[string]string{}
		for _, event := range events.Items {
			notes[event.Regarding.Name] = event.Note
		}
		assert.Len(c, notes, len(foreign))
		assert.Contains(c, notes["control-plane"], "spec.kthreesConfigSpec.serverConfig.cloudProviderName")
		assert.Contains(c, notes["only-status"], "(status.deprecated)")
	}, time.Minute, 100*time.Millisecond)
	label := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"a":"b"}}}`))
	for _, object := range foreign {
		require.Error(t, e.Client.Patch(ctx, object.DeepCopy(), label), "no other client can migrate %s", object.GetName())
		require.ErrorContains(t, e.Client.Delete(ctx, object), "has cluster-api-k3s fields")
	}
	for _, object := range objects {
		require.Equal(t, object.GetResourceVersion(), read(object).GetResourceVersion(), "%s was written", object.GetName())
	}
	require.False(t, reconciling.Load())

	// This write stores the object in v1beta4.
	require.NoError(t, e.Client.Patch(ctx, unrecognized.DeepCopy(), label))
	runWayBack(t, e)
	stop()
	for _, crd := range foreignCRDs(ours) {
		setVersions(t, e, crd)
	}
	for _, object := range objects {
		read(object)
	}

	// The remaining object is treated as an object of v0.1.0.
	for _, object := range foreign {
		require.NoError(t, e.Client.Delete(ctx, object))
	}
	defer upgrade()()
	requireMigrated(t, e)
	require.Eventually(t, reconciling.Load, time.Minute, 100*time.Millisecond)
}

// foreignCRDs imitate the CRDs of cluster-api-k3s. They store any object in v1beta3, including the status that it is created with.
func foreignCRDs(ours []apiextensionsv1.CustomResourceDefinition) []*apiextensionsv1.CustomResourceDefinition {
	var crds []*apiextensionsv1.CustomResourceDefinition
	for i := range ours {
		crd := &apiextensionsv1.CustomResourceDefinition{Spec: *ours[i].Spec.DeepCopy()}
		crd.Name = ours[i].Name
		crd.Spec.Versions = []apiextensionsv1.CustomResourceDefinitionVersion{{
			Name: "v1beta3", Served: true, Storage: true,
			Schema: &apiextensionsv1.CustomResourceValidation{
				OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)},
			},
		}}
		crds = append(crds, crd)
	}
	return crds
}

// setVersions replaces the versions of an installed CRD, as clusterctl upgrade does.
func setVersions(t *testing.T, e *envtest.Env, wanted *apiextensionsv1.CustomResourceDefinition) {
	t.Helper()
	crd := &apiextensionsv1.CustomResourceDefinition{}
	require.NoError(t, e.Client.Get(t.Context(), client.ObjectKeyFromObject(wanted), crd))
	before := client.MergeFrom(crd.DeepCopy())
	crd.Spec.Versions = wanted.Spec.Versions
	require.NoError(t, e.Client.Patch(t.Context(), crd, before))
}

func inVersion(object *unstructured.Unstructured, version string) *unstructured.Unstructured {
	empty := &unstructured.Unstructured{}
	empty.SetGroupVersionKind(object.GroupVersionKind().GroupKind().WithVersion(version))
	return empty
}

// runWayBack runs the commands that the documentation gives for returning to cluster-api-k3s' v1beta3.
func runWayBack(t *testing.T, e *envtest.Env) {
	t.Helper()
	page, err := os.ReadFile("../../docs/coming-from-cluster-api-k3s.md")
	require.NoError(t, err)
	commands := regexp.MustCompile("(?s)## Its API version v1beta3\n.*?```sh\n(.*?)```").FindSubmatch(page)
	require.NotNil(t, commands)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kubeconfig"), e.KubeConfig, 0o600))
	shell := exec.CommandContext(t.Context(), "sh", "-ec", string(commands[1]))
	shell.Env = append(os.Environ(), "HOME="+dir, "KUBECONFIG="+filepath.Join(dir, "kubeconfig"),
		"PATH="+filepath.Dir(programs.Require(t, "kubectl"))+string(filepath.ListSeparator)+os.Getenv("PATH"))
	output, err := shell.CombinedOutput()
	require.NoError(t, err, string(output))
}
