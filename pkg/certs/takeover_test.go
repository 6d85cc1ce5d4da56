package certs

import (
	"cmp"
	"context"
	"maps"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// cluster-api-k3s generated two or three CAs, and K3s generated the rest.
func TestReconcile_CopiesMissingKeysFromClusterAPIK3sServers(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		// etcd maps the servers' etcd CA to the content of the Secret. A pair without a key means that the Secret does not
		// exist.
		etcd    func(t *testing.T, used KeyPair) KeyPair
		manager string
		reason  string
	}{
		"its CAs are used": {etcd: func(_ *testing.T, used KeyPair) KeyPair { return used }},
		"it made none for etcd, as the first releases":         {etcd: func(*testing.T, KeyPair) KeyPair { return KeyPair{} }},
		"it made one for etcd later, which no server ever saw": {etcd: anotherCA},
		"the user's for etcd isn't used":                       {etcd: anotherCA, manager: "kubectl", reason: controlplanev1.CertificatesMismatchReason},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			account, err := newServiceAccount()
			require.NoError(t, err)
			f.onServer = map[Purpose]KeyPair{ServiceAccount: {Key: account.Key}}
			for _, purpose := range []Purpose{ServerCA, ClientCA, EtcdCA, EtcdPeerCA, RequestHeaderCA} {
				f.onServer[purpose] = anotherCA(t, KeyPair{})
			}
			stored := map[Purpose]KeyPair{ServerCA: f.onServer[ServerCA], ClientCA: f.onServer[ClientCA], EtcdCA: tc.etcd(t, f.onServer[EtcdCA])}
			maps.DeleteFunc(stored, func(_ Purpose, pair KeyPair) bool { return len(pair.Key) == 0 })
			for purpose, pair := range stored {
				secret := envtest.Secret(f.Cluster, purpose.SecretName("c"), map[string]string{certKey: string(pair.Cert), keyKey: string(pair.Key)})
				require.NoError(t, env.Client.Create(context.Background(), secret, client.FieldOwner(cmp.Or(tc.manager, "manager"))))
			}
			f.Initialized = true
			f.Verify = func(_ context.Context, set *Set) error { return set.compare(f.onServer) }

			_, err = Lookup(context.Background(), env.Client, client.ObjectKeyFromObject(f.Cluster))
			require.Error(t, err, "no machine joins before")
			set, err := f.reconcile()
			if tc.reason != "" {
				requireReason(t, err, tc.reason, "c-etcd")
				require.Equal(t, stored[EtcdCA].Key, f.read(t, "c-etcd").Data["tls.key"])
				return
			}
			require.NoError(t, err)
			for _, purpose := range requiredPurposes {
				require.True(t, sameKey(f.onServer[purpose], KeyPair{Key: f.read(t, purpose.SecretName("c")).Data["tls.key"]}), purpose)
			}
			require.Equal(t, stored[ServerCA].Cert, f.read(t, "c-ca").Data["tls.crt"])

			f.Fingerprints, f.recovered = set.Fingerprints(), 0
			f.cached.Reset()
			_, err = f.reconcile()
			require.NoError(t, err)
			require.Empty(t, f.cached.Writes())
			require.Zero(t, f.recovered)
		})
	}
}

func anotherCA(t *testing.T, _ KeyPair) KeyPair {
	t.Helper()
	pair, err := newCA("another", now, KeyPair{})
	require.NoError(t, err)
	return pair
}
