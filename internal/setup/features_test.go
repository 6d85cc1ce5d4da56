package setup

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	toolscache "k8s.io/client-go/tools/cache"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
	"sigs.k8s.io/cluster-api/feature"

	"github.com/capk3s/capk3s/hack/release"
)

func TestTokenRotationGate_IsOffUntilTheClusterctlVariableEnablesIt(t *testing.T) {
	assert.False(t, feature.MutableGates.GetAll()[tokenRotation].Default)
	// Parsing the flags changes the process-wide gate. This call restores it when the test ends.
	featuregatetesting.SetFeatureGateDuringTest(t, feature.Gates, tokenRotation, true)
	files, err := releaseFiles()
	require.NoError(t, err)
	components := files[release.ControlPlaneComponents]

	_, err = parseFlags(argsIn(t, components))
	require.NoError(t, err)
	assert.False(t, feature.Gates.Enabled(tokenRotation))

	_, err = parseFlags(argsIn(t, bytes.ReplaceAll(components, []byte("${EXP_K3S_TOKEN_ROTATION:=false}"), []byte("true"))))
	require.NoError(t, err)
	assert.True(t, feature.Gates.Enabled(tokenRotation))
}

// Cluster API's own variable must not be required, because its core does not start with InPlaceUpdates unless RuntimeSDK is on too.
func TestInPlaceUpdatesGate_IsOffUntilTheClusterctlVariableEnablesIt(t *testing.T) {
	// Parsing the flags changes the process-wide gate. This call restores it when the test ends.
	featuregatetesting.SetFeatureGateDuringTest(t, feature.Gates, feature.InPlaceUpdates, true)
	files, err := releaseFiles()
	require.NoError(t, err)
	components := files[release.ControlPlaneComponents]

	_, err = parseFlags(argsIn(t, components))
	require.NoError(t, err)
	assert.False(t, feature.Gates.Enabled(feature.InPlaceUpdates))

	_, err = parseFlags(argsIn(t, bytes.ReplaceAll(components, []byte("${EXP_K3S_IN_PLACE_UPDATES:=false}"), []byte("true"))))
	require.NoError(t, err)
	assert.True(t, feature.Gates.Enabled(feature.InPlaceUpdates))
}

func TestAddHooks_ServesOnlyInTheControlPlaneProviderWithTheGate(t *testing.T) {
	env.Require(t)
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	t.Setenv("KUBECONFIG", kubeconfig)
	featuregatetesting.SetFeatureGateDuringTest(t, feature.Gates, feature.InPlaceUpdates, true)
	for args, status := range map[string]int{
		"--controllers=controlplane --feature-gates=InPlaceUpdates=true":  http.StatusOK,
		"--controllers=controlplane --feature-gates=InPlaceUpdates=false": http.StatusNotFound,
		"--controllers=bootstrap --feature-gates=InPlaceUpdates=true":     http.StatusNotFound,
	} {
		t.Run(args, func(t *testing.T) {
			t.Cleanup(toolscache.ResetInformerNamesForTesting)
			o, err := parseFlags(strings.Fields(args + " --health-addr=0"))
			require.NoError(t, err)
			mgr, err := newManager(o)
			require.NoError(t, err)
			require.NoError(t, addHooks(t.Context(), mgr, o))
			require.NoError(t, addWebhook(mgr, o))

			response := httptest.NewRecorder()
			mgr.GetWebhookServer().WebhookMux().ServeHTTP(response,
				httptest.NewRequest(http.MethodPost, "/hooks.runtime.cluster.x-k8s.io/v1alpha1/discovery", strings.NewReader("{}")))

			assert.Equal(t, status, response.Code)
		})
	}
}
