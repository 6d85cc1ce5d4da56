package certs

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/test/envtest"
)

// copyingFixture returns a fixture for an initialized cluster that has a copy, whose keys the servers use.
func copyingFixture(t *testing.T) (*fixture, *Set) {
	f, set := initializedFixture(t)
	f.KeepsCopy = true
	f.VerifyCopy = func(context.Context, *Set) error { return nil }
	_, err := f.reconcile()
	require.NoError(t, err)
	return f, set
}

// overwrite replaces the data of a CA Secret, as cert-manager does.
func (f *fixture) overwrite(t *testing.T, purpose Purpose, pair KeyPair) {
	secret := f.read(t, purpose.SecretName("c"))
	secret.Data = pair.data()
	require.NoError(t, env.Client.Update(t.Context(), secret))
}

func otherCA(t *testing.T) KeyPair {
	pair, err := newCA("late", now, KeyPair{})
	require.NoError(t, err)
	return pair
}

func (f *fixture) lookUpServerCA(t *testing.T) KeyPair {
	cluster := client.ObjectKeyFromObject(f.Cluster)
	set, err := Lookup(t.Context(), env.Client, cluster)
	require.NoError(t, err)
	pair, err := LookupPair(t.Context(), env.Client, cluster, ServerCA)
	require.NoError(t, err)
	require.Equal(t, set.pairs[ServerCA].data(), pair.data())
	return pair
}

func TestReconcile_UsesTheCopyWhileASecretIsOverwritten(t *testing.T) {
	t.Parallel()
	for reason, tc := range map[string]struct {
		late   KeyPair
		answer error
	}{
		controlplanev1.CertificatesMismatchReason:   {late: otherCA(t), answer: &mismatchError{[]Purpose{ServerCA}}},
		controlplanev1.CertificatesUnverifiedReason: {late: otherCA(t), answer: errors.New("no server is reachable")},
		controlplanev1.CertificatesInvalidReason:    {late: KeyPair{Cert: []byte("placeholder"), Key: []byte("placeholder")}},
	} {
		t.Run(reason, func(t *testing.T) {
			t.Parallel()
			f, before := copyingFixture(t)
			f.overwrite(t, ServerCA, tc.late)
			f.answer = tc.answer

			set, err := f.reconcile()
			requireReason(t, err, reason, "Secret c-ca", "c-ca-copy", "delete them", "expire on "+BundleExpiry(before.ServerCABundle()).UTC().Format(time.DateOnly))
			requireReason(t, CheckCopyUnused(t.Context(), env.Client, client.ObjectKeyFromObject(f.Cluster)), controlplanev1.CertificatesMismatchReason)
			require.NotNil(t, set)
			assert.True(t, set.FromCopy())
			assert.Equal(t, before.Fingerprints(), set.Fingerprints())
			assert.Equal(t, before.TrustedServerCAs(), set.TrustedServerCAs())
			assert.Equal(t, before.ServerCABundle(), f.lookUpServerCA(t).Cert)
			assert.Equal(t, tc.late.data(), f.read(t, "c-ca").Data, "the user's data stays")

			stored := f.secrets(t)
			_, err = f.reconcile()
			requireReason(t, err, reason)
			assert.Equal(t, stored, f.secrets(t), "a second reconcile writes nothing")

			f.drop(t, ServerCA)
			set, err = f.reconcile()
			require.NoError(t, err)
			assert.False(t, set.FromCopy())
			assert.Equal(t, before.pairs[ServerCA].data(), f.read(t, "c-ca").Data)
			assert.Zero(t, f.recovered, "the copy needs no server")
			assert.False(t, inUse(f.read(t, "c-ca-copy")))
		})
	}
}

func TestReconcile_LeavesTheCopyWhenTheServersUseTheNewKeys(t *testing.T) {
	t.Parallel()
	f, _ := copyingFixture(t)
	late := otherCA(t)
	f.overwrite(t, ServerCA, late)
	f.answer = &mismatchError{[]Purpose{ServerCA}}
	_, err := f.reconcile()
	requireReason(t, err, controlplanev1.CertificatesMismatchReason)

	f.answer = nil
	_, err = f.reconcile()
	require.NoError(t, err)
	assert.Equal(t, late.Cert, f.lookUpServerCA(t).Cert)
	assert.Equal(t, late.Key, f.read(t, "c-ca-copy").Data["ca.tls.key"], "the previous key is not kept")
}

func TestReconcile_IgnoresAnOutdatedCopy(t *testing.T) {
	t.Parallel()
	for name, outdate := range map[string]func(*fixture){
		"the record has a different key": func(f *fixture) { f.Fingerprints[string(EtcdCA)] = "rotated since the backup" },
		"the servers have different keys": func(f *fixture) {
			f.VerifyCopy = func(context.Context, *Set) error { return &mismatchError{[]Purpose{ClientCA}} }
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, _ := copyingFixture(t)
			f.overwrite(t, ServerCA, otherCA(t))
			f.answer = &mismatchError{[]Purpose{ServerCA}}
			_, _ = f.reconcile()
			require.True(t, inUse(f.read(t, "c-ca-copy")))

			outdate(f)
			set, err := f.reconcile()
			requireReason(t, err, controlplanev1.CertificatesMismatchReason, "new Machines cannot join")
			assert.Nil(t, set)
			assert.False(t, inUse(f.read(t, "c-ca-copy")))
		})
	}
}

func TestReconcile_WritesNothingIfTheCopyIsCurrent(t *testing.T) {
	t.Parallel()
	f, _ := copyingFixture(t)
	stored := f.secrets(t)
	_, err := f.reconcile()
	require.NoError(t, err)
	assert.Equal(t, stored, f.secrets(t))
}

func TestReconcile_KeepsAForeignSecretWithTheNameOfTheCopy(t *testing.T) {
	t.Parallel()
	f, _ := initializedFixture(t)
	f.KeepsCopy = true
	env.Create(t, envtest.Secret(f.Cluster, "c-ca-copy", map[string]string{"mine": "text"}))
	set, err := f.reconcile()
	requireReason(t, err, controlplanev1.ForeignSecretReason, "c-ca-copy")
	assert.NotNil(t, set, "a running cluster does not need the copy")
	assert.Equal(t, map[string][]byte{"mine": []byte("text")}, f.read(t, "c-ca-copy").Data)
}

func TestLookupForFirstServer_IgnoresASecretThatWasJustOverwritten(t *testing.T) {
	t.Parallel()
	f, recorded := copyingFixture(t)
	f.overwrite(t, ClientCA, otherCA(t))
	set, err := LookupForFirstServer(t.Context(), env.Client, client.ObjectKeyFromObject(f.Cluster))
	require.NoError(t, err)
	assert.Equal(t, recorded.SeedFiles(), set.SeedFiles())
}

func TestReconcile_WaitsForSuppliedCAs(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.KeepsCopy = true
	f.ControlPlane.Spec.SuppliedSecrets = []controlplanev1.SuppliedSecret{controlplanev1.SuppliedCertificateAuthorities}
	asTLS := func(secret *corev1.Secret) { secret.Type, secret.Labels = corev1.SecretTypeTLS, nil }

	_, err := f.reconcile()
	requireReason(t, err, controlplanev1.WaitingForSuppliedSecretReason, "c-ca, c-cca, c-etcd, c-etcd-peer, c-proxy, c-sa")
	assert.True(t, refusal.In(err).Waiting)
	assert.Positive(t, refusal.In(err).RetryAfter, "a Secret without the label is not watched")
	assert.Empty(t, f.secrets(t))

	pairs := f.provide(t, asTLS, ServerCA, ClientCA, EtcdCA, EtcdPeerCA, RequestHeaderCA)
	_, err = f.reconcile()
	requireReason(t, err, controlplanev1.WaitingForSuppliedSecretReason, "Secret c-sa")

	f.provide(t, asTLS, ServiceAccount)
	set, err := f.reconcile()
	require.NoError(t, err)
	assert.Equal(t, pairs[ServerCA].Cert, set.ServerCABundle())
	assert.Empty(t, f.read(t, "c-ca").OwnerReferences)

	f.Initialized, f.Fingerprints = true, set.Fingerprints()
	f.drop(t, ServerCA)
	set, err = f.reconcile()
	requireReason(t, err, controlplanev1.WaitingForSuppliedSecretReason, "Secret c-ca ", "c-ca-copy")
	require.NotNil(t, set)
	assert.Equal(t, pairs[ServerCA].Cert, f.lookUpServerCA(t).Cert)
	assert.NotContains(t, f.secrets(t), "c-ca", "the supplier can create the Secret again with its own type")
}
