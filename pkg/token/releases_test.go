package token_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// firstReleasesRecord has the digest that v0.1.0 computed for firstReleasesToken.
const firstReleasesRecord = `{"time":"2026-12-01T12:00:00Z","machine":"m0","certificates":{},` +
	`"token":"scrypt-15-8-1:MDEyMzQ1Njc4OWFiY2RlZg:XwVYML+IBDlfNd+Es39CGyqogZLXMpXOP3R50J4T8dk"}`

var firstReleasesToken = token.Token{Server: "the-servers-token", Agent: "the-agents-token"}

// A server with an external datastore does not return its token, and v0.1.0 stored no copy beside the bootstrap data.
func TestReconcile_RestoresTheTokenFromBootstrapDataOfTheFirstRelease(t *testing.T) {
	t.Parallel()
	for _, format := range []string{"default", "gzip", "ignition"} {
		t.Run(format, func(t *testing.T) {
			data, err := os.ReadFile("../../internal/legacy/testdata/v0.1.0/server-" + format)
			require.NoError(t, err)
			f := newFixture(t)
			f.Initialized, f.accepted = true, &firstReleasesToken
			f.copies = []token.Token{token.FromCopy(map[string][]byte{"value": data})}
			_, err = f.reconcile()
			require.NoError(t, err)
			restored, err := f.lookup()
			require.NoError(t, err)
			require.True(t, firstReleasesToken == *restored)
		})
	}
}

// The first server, and the replacement of the last one with an external datastore, need the token while no server is reachable.
func TestReconcile_KeepsUsingTheTokenThatTheFirstReleaseGaveToMachines(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		value       string
		annotations map[string]string
		accepted    *token.Token
		reason      string
	}{
		"no server is reachable": {value: firstReleasesToken.Server},
		"it was withheld": {
			value: firstReleasesToken.Server, reason: controlplanev1.TokenUnverifiedReason,
			annotations: map[string]string{"controlplane.cluster.x-k8s.io/k3s-token-withheld": "TokenDrifted"},
		},
		"it was withheld, and the servers accept it now": {
			value: newToken, accepted: &token.Token{Server: newToken},
			annotations: map[string]string{"controlplane.cluster.x-k8s.io/k3s-token-withheld": "TokenUnverified"},
		},
		"it changed after it was verified": {
			value: firstReleasesToken.Server, reason: controlplanev1.TokenUnverifiedReason,
			annotations: map[string]string{controlplanev1.TokenVerifiedAnnotation: "different"},
		},
		"it is a different token": {value: newToken, reason: controlplanev1.TokenUnverifiedReason},
		"the servers refuse it":   {value: firstReleasesToken.Server, accepted: &token.Token{Server: newToken}, reason: controlplanev1.TokenDriftedReason},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Initialized, f.accepted = true, tc.accepted
			f.ControlPlane.Annotations = map[string]string{controlplanev1.InitializedAnnotation: firstReleasesRecord}
			f.create(t, map[string]string{"value": tc.value}, func(secret *corev1.Secret) { secret.Annotations = tc.annotations })
			_, err := f.reconcile()
			_, lookupErr := f.lookup()
			if tc.reason == "" {
				require.NoError(t, err)
				require.NoError(t, lookupErr)
				return
			}
			require.NotNil(t, refusal.In(err))
			require.Equal(t, tc.reason, refusal.In(err).Reason)
			require.Error(t, lookupErr)
		})
	}
}
