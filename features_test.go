package main

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
	"sigs.k8s.io/cluster-api/feature"

	"github.com/capk3s/capk3s/hack/release"
)

func TestTokenRotationGate_IsOffUntilTheClusterctlVariableEnablesIt(t *testing.T) {
	assert.False(t, feature.MutableGates.GetAll()[tokenRotation].Default)
	// Parsing the flags changes the process-wide gate. This call restores it when the test ends.
	featuregatetesting.SetFeatureGateDuringTest(t, feature.Gates, tokenRotation, true)
	files, err := release.Repository(release.Options{Version: "v0.6.0", Image: "image"})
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
	files, err := release.Repository(release.Options{Version: "v0.6.0", Image: "image"})
	require.NoError(t, err)
	components := files[release.ControlPlaneComponents]

	_, err = parseFlags(argsIn(t, components))
	require.NoError(t, err)
	assert.False(t, feature.Gates.Enabled(feature.InPlaceUpdates))

	_, err = parseFlags(argsIn(t, bytes.ReplaceAll(components, []byte("${EXP_K3S_IN_PLACE_UPDATES:=false}"), []byte("true"))))
	require.NoError(t, err)
	assert.True(t, feature.Gates.Enabled(feature.InPlaceUpdates))
}
