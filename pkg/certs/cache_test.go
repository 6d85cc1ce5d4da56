package certs

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// caSecrets returns the CA Secrets of a new cluster.
func caSecrets(t *testing.T) (*fixture, map[Purpose]*corev1.Secret) {
	f, _ := initializedFixture(t)
	secrets, err := readSecrets(t.Context(), env.Client, client.ObjectKeyFromObject(f.Cluster), allPurposes)
	require.NoError(t, err)
	return f, secrets
}

func TestCache_ReturnsTheSameSetAsParsing(t *testing.T) {
	f, secrets := caSecrets(t)
	_, others := caSecrets(t)
	cache := &Cache{}
	// The changes accumulate, so the cache always holds the result for the previous data.
	for _, step := range []struct {
		name   string
		change func()
	}{
		{"a new cluster", func() {}},
		{"a different CA", func() { secrets[ServerCA].Data = others[ServerCA].Data }},
		{"a previous CA", func() { secrets[ClientCA].Data[previousCertKey] = secrets[EtcdCA].Data[certKey] }},
		{"no public key", func() { delete(secrets[ServiceAccount].Data, certKey) }},
		{"a root without the managed label", func() { secrets[Root].Labels = nil }},
		{"no root", func() { delete(secrets, Root) }},
	} {
		step.change()
		want, err := setOf(secrets, f.Now)
		require.NoError(t, err, step.name)
		first, err := cache.setOf(secrets, f.Now)
		require.NoError(t, err, step.name)
		got, err := cache.setOf(secrets, f.Now.Add(time.Minute))
		require.NoError(t, err, step.name)
		assert.Same(t, first.summary, got.summary, "%s: the Secrets were parsed again", step.name)
		assert.Equal(t, want.CAHash(), got.CAHash(), step.name)
		assert.Equal(t, want.SharedTrust(), got.SharedTrust(), step.name)
		assert.Equal(t, want.Expiring(f.Now.AddDate(100, 0, 0)), got.Expiring(f.Now.AddDate(100, 0, 0)), step.name)
		got.summary = nil
		assert.True(t, assert.ObjectsAreEqual(want, got), step.name) // A diff would print private keys.
	}
}

func TestCache_RejectsAChangedKey(t *testing.T) {
	f, secrets := caSecrets(t)
	cache := &Cache{}
	_, err := cache.setOf(secrets, f.Now)
	require.NoError(t, err)
	secrets[ClientCA].Data[keyKey] = secrets[ServerCA].Data[keyKey]
	for range 2 {
		_, err = cache.setOf(secrets, f.Now)
		requireReason(t, err, controlplanev1.CertificatesInvalidReason, "does not match")
	}
}

func TestCache_RejectsACAAsSoonAsItExpires(t *testing.T) {
	_, secrets := caSecrets(t)
	secrets = map[Purpose]*corev1.Secret{ClientCA: secrets[ClientCA]}
	cache, expiry := &Cache{}, BundleExpiry(secrets[ClientCA].Data[certKey])
	_, err := cache.setOf(secrets, expiry.Add(-time.Second))
	require.NoError(t, err)
	_, err = cache.setOf(secrets, expiry.Add(time.Second))
	requireReason(t, err, controlplanev1.CertificatesInvalidReason, "expired")
}

func TestCache_DoesNotDelayTheRenewalOfAKubeconfig(t *testing.T) {
	for name, change := range map[string]func(*testing.T, *kubeconfigFixture){
		"half of the lifetime": func(_ *testing.T, f *kubeconfigFixture) {
			f.KubeconfigInput.Now = f.KubeconfigInput.Now.Add(2 * time.Minute)
		},
		"the endpoint": func(_ *testing.T, f *kubeconfigFixture) { f.KubeconfigInput.Cluster.Spec.ControlPlaneEndpoint.Port++ },
		"the server CA": func(t *testing.T, f *kubeconfigFixture) {
			_, other := initializedFixture(t)
			f.Certificates.pairs[ServerCA] = other.pairs[ServerCA]
		},
		"the client CA": func(t *testing.T, f *kubeconfigFixture) {
			_, other := initializedFixture(t)
			f.Certificates.pairs[ClientCA] = other.pairs[ClientCA]
		},
	} {
		t.Run(name, func(t *testing.T) {
			f, cache := newKubeconfigFixture(t), &Cache{}
			f.KubeconfigInput.Cache = cache
			expiry := func() time.Time {
				expiry, err := cache.KubeconfigExpiry(t.Context(), env.Client, client.ObjectKeyFromObject(f.KubeconfigInput.Cluster))
				require.NoError(t, err)
				return expiry
			}
			require.NoError(t, f.reconcile())
			first := expiry()
			_, renewal := (&kubeconfig{f.KubeconfigInput}).outdated(f.config(t))
			f.KubeconfigInput.Now = renewal.Add(-time.Minute)
			require.NoError(t, f.reconcile())
			require.Equal(t, first, expiry())
			require.Equal(t, renewal, cache.kubeconfig.until)

			change(t, f)
			require.NoError(t, f.reconcile())
			assert.True(t, expiry().After(first), "the kubeconfig was not renewed")
		})
	}
}
