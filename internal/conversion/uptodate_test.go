package conversion

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// A mismatch would make the control plane replace every server after a migration.
func TestConvert_ServersOfClusterAPIK3sMatchTheirControlPlane(t *testing.T) {
	for _, version := range []string{"v1beta1", "v1beta2"} {
		controlPlanes := map[string]*controlplanev1.KThreesControlPlane{}
		for _, object := range dumped(t, version) {
			if object.GetKind() == "KThreesControlPlane" {
				controlPlane := &controlplanev1.KThreesControlPlane{}
				require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(mustConvert(t, object, hub).Object, controlPlane))
				controlPlanes[object.GetNamespace()] = controlPlane
			}
		}
		compared := 0
		for _, object := range dumped(t, version) {
			if _, server := object.GetLabels()[clusterv1.MachineControlPlaneLabel]; !server || object.GetKind() != "KThreesConfig" {
				continue
			}
			config, spec := &bootstrapv1.KThreesConfig{}, controlPlanes[object.GetNamespace()].Spec
			require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(mustConvert(t, object, hub).Object, config))
			assert.True(t, rendered.Equal(&config.Spec, &spec.KThreesConfigSpec, spec.Version), "%s %s", version, object.GetName())
			compared++
		}
		assert.NotZero(t, compared)
	}
}

// v0.6.0 converted and stored objects without spec.compatibility. Others get it when they are replaced or converted later.
func TestConvert_SpecsMatchThoseThatAnEarlierReleaseConverted(t *testing.T) {
	old := config(t, "v1beta2", `{files: [{path: /a, content: a}, {path: /b, contentFrom: {secret: {name: s, key: k}}}], preK3sCommands: [a, b]}`)
	now := &bootstrapv1.KThreesConfig{}
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(mustConvert(t, old, hub).Object, now))
	earlier := now.DeepCopy()
	earlier.Spec.Compatibility = ""
	require.NotEqual(t, earlier.Spec, now.Spec)
	assert.True(t, rendered.Equal(&earlier.Spec, &now.Spec, "v1.36.3+k3s1"))
	assert.True(t, rendered.Equal(&now.Spec, &earlier.Spec, "v1.36.3+k3s1"))
}
