package certs

import (
	"context"
	"crypto/x509"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

var authorities = []Purpose{ServerCA, ClientCA, EtcdCA, EtcdPeerCA, RequestHeaderCA}

// rotatingFixture returns a fixture whose CAs are due for rotation.
func rotatingFixture(t *testing.T) (*fixture, *Set) {
	f, set := initializedFixture(t)
	later := time.Now().Add(time.Hour)
	f.Now = later
	f.RotateBefore = later.Add(-time.Minute).Truncate(time.Second)
	return f, set
}

// A user can replace one CA with a self-signed one that is too new to be rotated with the others.
func TestBootstrap_OmitsACAWithoutARoot(t *testing.T) {
	t.Parallel()
	_, set := initializedFixture(t)
	selfSigned, err := newCA("replaced", now, KeyPair{})
	require.NoError(t, err)
	set.pairs[ClientCA] = selfSigned

	bootstrap := set.Bootstrap(now)
	require.Len(t, bootstrap, 2*(len(authorities)-1))
	require.NotContains(t, bootstrap, "ClientCA")
	require.NotContains(t, bootstrap, "ClientCAKey")
}

func TestReconcile_RotatesTheCAsUnderTheirRoot(t *testing.T) {
	t.Parallel()
	f, previous := rotatingFixture(t)
	set, err := f.reconcile()
	require.NoError(t, err)
	require.Equal(t, previous.Fingerprints(), set.Fingerprints(), "the new ones are used once they are stored")
	require.Len(t, f.cached.Writes(), len(authorities))

	set, err = f.reconcile()
	require.NoError(t, err)
	require.Len(t, f.cached.Writes(), len(authorities), "once")
	require.Zero(t, f.verified, "no server can know them yet")
	require.True(t, set.Rotates(f.Fingerprints))
	require.Len(t, set.Bootstrap(now), 2*len(authorities))
	require.Equal(t, [][]byte{set.pairs[ServerCA].Key, previous.pairs[ServerCA].Key}, set.ServerCAKeys(), "servers may have either key")
	for _, purpose := range allPurposes {
		before, _ := previous.Pair(purpose)
		after, _ := set.Pair(purpose)
		secret := f.read(t, purpose.SecretName("c")).Data
		if purpose == Root || purpose == ServiceAccount {
			require.Equal(t, before, after)
			continue
		}
		require.NotEqual(t, before.Key, after.Key)
		require.Equal(t, before.Key, secret["former-tls.key"], "kept for as long as servers use it")
		require.Equal(t, before.Cert, secret["former-tls.crt"])
	}

	f.Fingerprints, f.FormerInUse = set.Fingerprints(), true
	f.cached.Reset()
	set, err = f.reconcile()
	require.NoError(t, err)
	require.False(t, set.Rotates(f.Fingerprints), "the cluster has them")
	require.Empty(t, f.cached.Writes())

	f.FormerInUse = false
	for range 2 {
		set, err = f.reconcile()
		require.NoError(t, err)
		require.Len(t, f.cached.Writes(), len(authorities), "the former ones are forgotten once")
	}
	require.Len(t, set.ServerCAKeys(), 1)
	for _, purpose := range authorities {
		require.Len(t, f.read(t, purpose.SecretName("c")).Data, 2)
	}
}

// During a rotation each side may have CAs of either set.
func TestRotation_BothSetsAcceptEachOther(t *testing.T) {
	t.Parallel()
	f, previous := rotatingFixture(t)
	_, err := f.reconcile()
	require.NoError(t, err)
	set, err := f.reconcile()
	require.NoError(t, err)
	for name, sides := range map[string][2]*Set{"a former client of a new server": {previous, set}, "a new client of a former server": {set, previous}} {
		certificate, err := NewClientCertificate(sides[0].ClientCA(), "x", nil, 24*time.Hour, time.Now())
		require.NoError(t, err)
		intermediates := x509.NewCertPool()
		for _, der := range certificate.Certificate[1:] {
			issuer, err := x509.ParseCertificate(der)
			require.NoError(t, err)
			intermediates.AddCert(issuer)
		}
		_, err = certificate.Leaf.Verify(x509.VerifyOptions{
			Roots: pool(sides[1].ClientCA().Cert), Intermediates: intermediates, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
			CurrentTime: f.Now,
		})
		require.NoError(t, err, name)
	}
}

func TestReconcile_ResumesAnInterruptedRotation(t *testing.T) {
	t.Parallel()
	f, _ := rotatingFixture(t)
	counting := f.Client
	f.Client = envtest.Before(counting.(client.WithWatch), envtest.Patch, 3, func(envtest.Call) error { return context.DeadlineExceeded })
	set, err := f.reconcile()
	require.Error(t, err)
	require.NotNil(t, set, "the cluster goes on with what it has")

	f.Client = counting
	set, err = f.reconcile()
	require.NoError(t, err)
	require.True(t, set.Rotates(f.Fingerprints))
	require.True(t, set.Renewing(), "the set has only some of the new CAs")
	require.Len(t, f.cached.Writes(), len(authorities), "each is made once")
	set, err = f.reconcile()
	require.NoError(t, err)
	require.False(t, set.Renewing())
	require.Zero(t, f.verified)
}

func TestReconcile_RotatesOnlyDueCAs(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(f *fixture){
		"nothing is asked for":                      func(f *fixture) { f.RotateBefore = time.Time{} },
		"they were created since":                   func(f *fixture) { f.RotateBefore = time.Now().Add(-time.Hour) },
		"the cluster isn't known to use these ones": func(f *fixture) { f.Fingerprints = nil },
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := rotatingFixture(t)
			change(f)
			_, err := f.reconcile()
			require.NoError(t, err)
			require.Empty(t, f.cached.Writes())
		})
	}
}

// A root Secret without the cluster label is not in the cache.
func TestReconcile_FindsAManuallyRestoredRoot(t *testing.T) {
	t.Parallel()
	f, set := initializedFixture(t)
	root, _ := set.Pair(Root)
	f.drop(t, Root)
	f.put(t, Root, map[string]string{certKey: string(root.Cert), keyKey: string(root.Key)}, func(s *corev1.Secret) { s.Labels = nil })
	f.Client = interceptor.NewClient(env.Client, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
			if key.Name == "c-root" {
				return apierrors.NewNotFound(corev1.Resource("secrets"), key.Name)
			}
			return c.Get(ctx, key, object, options...)
		},
	})
	set, err := f.reconcile()
	require.NoError(t, err)
	_, found := set.Pair(Root)
	require.True(t, found)
}

func TestReconcile_ExplainsARefusedRotation(t *testing.T) {
	t.Parallel()
	unmark := func(name string) func(*testing.T, *fixture) {
		return func(t *testing.T, f *fixture) {
			secret := f.read(t, name)
			delete(secret.Labels, controlplanev1.ManagedLabel)
			require.NoError(t, env.Client.Update(context.Background(), secret))
		}
	}
	for name, tc := range map[string]struct {
		arrange func(*testing.T, *fixture)
		says    string
	}{
		"a CA of the user's": {unmark("c-etcd"), "the CA in Secret c-etcd was not generated by this operator"},
		"no root":            {func(t *testing.T, f *fixture) { f.drop(t, Root) }, "Secret c-root is missing. Restore it from a backup"},
		"CAs that K3s made, without a root": {func(t *testing.T, f *fixture) {
			other, err := newCA("k3s-server-ca", now, KeyPair{})
			require.NoError(t, err)
			f.drop(t, ServerCA)
			f.put(t, ServerCA, map[string]string{certKey: string(other.Cert), keyKey: string(other.Key)}, func(s *corev1.Secret) {
				s.Labels[controlplanev1.ManagedLabel] = ""
			})
			f.Fingerprints[string(ServerCA)], err = Fingerprint(other.Cert)
			require.NoError(t, err)
		}, "the CA in Secret c-ca was not generated by this operator"},
		"a kubeconfig of the user's": {func(t *testing.T, f *fixture) {
			env.Create(t, envtest.Secret(f.Cluster, "c-kubeconfig", map[string]string{"value": "x"}))
		}, "kubeconfig in Secret c-kubeconfig was not generated by this operator"},
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := rotatingFixture(t)
			tc.arrange(t, f)
			before := f.secrets(t)
			for range 2 {
				set, err := f.reconcile()
				require.NotNil(t, set, "the cluster goes on with what it has")
				requireReason(t, err, controlplanev1.CertificatesRotationRefusedReason, tc.says)
			}
			for name, secret := range f.secrets(t) {
				require.Equal(t, before[name].Data, secret.Data, name)
			}
		})
	}
}
