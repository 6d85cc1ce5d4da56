package k3s

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/util/cert"
)

func TestFullBootstrapToken_AcceptsOnlyBootstrapTokens(t *testing.T) {
	bundle, _, err := cert.GenerateSelfSignedCertKey("k3s", nil, nil)
	require.NoError(t, err)
	hash, err := CAHash(bundle)
	require.NoError(t, err)

	full, err := FullBootstrapToken(bundle, "abcdef.0123456789abcdef")
	require.NoError(t, err)
	require.Equal(t, "K10"+hash+"::abcdef.0123456789abcdef", full)

	_, err = FullBootstrapToken(bundle, "password")
	require.ErrorIs(t, err, errNotBootstrap)
	_, err = FullBootstrapToken(nil, "abcdef.0123456789abcdef")
	require.ErrorContains(t, err, noCertificate)
}
