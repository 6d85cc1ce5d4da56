package certs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestReconcile_GeneratesTheCAsOfANewCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	set, err := f.reconcile()
	require.NoError(t, err)

	secrets := f.secrets(t)
	require.Len(t, secrets, 7)
	for _, purpose := range allPurposes {
		secret := secrets[purpose.SecretName("c")]
		require.Equal(t, clusterv1.ClusterSecretType, secret.Type)
		require.ElementsMatch(t, []metav1.OwnerReference{clustersecret.Reference(f.ControlPlane), clustersecret.ClusterReference(f.Cluster)}, secret.OwnerReferences)
		require.Equal(t, map[string]string{
			"cluster.x-k8s.io/cluster-name": "c", "clusterctl.cluster.x-k8s.io/move": "", controlplanev1.ManagedLabel: "",
		}, secret.Labels)
		pair, ok := set.Pair(purpose)
		require.True(t, ok)
		if purpose != Root {
			require.Equal(t, map[string][]byte{"tls.crt": pair.Cert, "tls.key": pair.Key}, secret.Data)
		}
	}
	require.ElementsMatch(t, []string{
		"tls.crt", "tls.key", "cca.crt", "cca.key", "etcd.crt", "etcd.key", "etcd-peer.crt", "etcd-peer.key", "proxy.crt", "proxy.key",
	}, slices.Collect(maps.Keys(secrets["c-root"].Data)))
	f.requireStoredRoots(t, set)
	require.Len(t, set.Fingerprints(), 7)
	require.Contains(t, <-f.recorder.Events, CreatedEvent)
}

func TestSet_SeedsTheFirstServerWithoutTheRootKey(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	set, err := f.reconcile()
	require.NoError(t, err)

	roots := f.read(t, "c-root").Data
	modes := map[string]uint32{}
	for _, file := range set.SeedFiles() {
		modes[file.Path] = file.Mode
		for name, content := range roots {
			require.Falsef(t, strings.HasSuffix(name, ".key") && bytes.Contains(file.Content, content), "%s is in %s", name, file.Path)
		}
	}
	require.Equal(t, map[string]uint32{
		"server/tls/server-ca.crt": 0o644, "server/tls/server-ca.key": 0o600,
		"server/tls/client-ca.crt": 0o644, "server/tls/client-ca.key": 0o600,
		"server/tls/etcd/server-ca.crt": 0o644, "server/tls/etcd/server-ca.key": 0o600,
		"server/tls/etcd/peer-ca.crt": 0o644, "server/tls/etcd/peer-ca.key": 0o600,
		"server/tls/request-header-ca.crt": 0o644, "server/tls/request-header-ca.key": 0o600,
		"server/tls/service.key": 0o600,
	}, modes)
	require.Equal(t, f.read(t, "c-ca").Data["tls.crt"], set.ServerCABundle())
}

func TestReconcile_SecondRunWritesAndGeneratesNothing(t *testing.T) {
	for name, initialized := range map[string]bool{"before the cluster is initialized": false, "afterwards": true} {
		t.Run(name, func(t *testing.T) {
			f, set := initializedFixture(t)
			f.Initialized = initialized
			keys := keysMade(t)

			again, err := f.reconcile()
			require.NoError(t, err)
			require.Equal(t, set.Fingerprints(), again.Fingerprints())
			require.Empty(t, f.cached.Writes())
			require.Len(t, f.cached.Reads(), 7)
			require.Empty(t, f.live.Calls())
			require.Zero(t, f.recovered)
			require.Equal(t, keys, keysMade(t))
		})
	}
}

func TestReconcile_ParallelReconcilersAgreeOnOneSet(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	const reconcilers = 10
	sets := make([]*Set, reconcilers)
	errs := make([]error, reconcilers)
	var all sync.WaitGroup
	for i := range reconcilers {
		all.Go(func() { sets[i], errs[i] = f.reconcile() })
	}
	all.Wait()

	for i := range reconcilers {
		require.NoError(t, errs[i])
		require.Equal(t, sets[0].Fingerprints(), sets[i].Fingerprints())
	}
	f.requireStoredRoots(t, sets[0])
}

func TestReconcile_SignsWithTheRootThatAnotherReconcilerStoredFirst(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	root, err := newCA(rootProfile.commonName, now, KeyPair{})
	require.NoError(t, err)
	f.Client = envtest.Before(f.Client.(client.WithWatch), envtest.Create, 1, func(envtest.Call) error {
		f.put(t, Root, map[string]string{certKey: string(root.Cert), keyKey: string(root.Key)}, func(s *corev1.Secret) {
			s.Labels[controlplanev1.ManagedLabel] = ""
		})
		return nil
	})
	set, err := f.reconcile()
	require.NoError(t, err)
	require.Equal(t, root.Cert, f.read(t, "c-root").Data["tls.crt"])
	f.requireStoredRoots(t, set)
}

// requireStoredRoots checks that each CA is signed by its own root in the root Secret.
func (f *fixture) requireStoredRoots(t *testing.T, set *Set) {
	t.Helper()
	roots := f.read(t, "c-root").Data
	for purpose, key := range map[Purpose]string{
		ServerCA: "tls.crt", ClientCA: "cca.crt", EtcdCA: "etcd.crt", EtcdPeerCA: "etcd-peer.crt", RequestHeaderCA: "proxy.crt",
	} {
		pair, _ := set.Pair(purpose)
		chain := certificates(t, pair.Cert)
		require.Len(t, chain, 2)
		require.Equal(t, certificates(t, roots[key])[0].Raw, chain[1].Raw)
		require.NoError(t, chain[0].CheckSignatureFrom(chain[1]))
	}
	requireIsolated(t, set, set)
}

func TestReconcile_FinishesASetAfterACrashBetweenAnyTwoWrites(t *testing.T) {
	t.Parallel()
	for nth := 1; nth <= len(allPurposes); nth++ {
		t.Run(fmt.Sprintf("at write %d", nth), func(t *testing.T) {
			f := newFixture(t)
			working := f.Client
			f.Client = envtest.FailOn(working.(client.WithWatch), envtest.Create, nth, errors.New("crash"))
			_, err := f.reconcile()
			require.ErrorContains(t, err, "crash")
			before := f.secrets(t)
			require.Len(t, before, nth-1)

			f.Client = working
			set, err := f.reconcile()
			require.NoError(t, err)
			f.requireStoredRoots(t, set)
			for name, secret := range before {
				require.Equal(t, secret.Data, f.read(t, name).Data)
			}
		})
	}
}

func TestReconcile_GeneratesNothingForAnInitializedCluster(t *testing.T) {
	for name, tc := range map[string]struct {
		drop   []Purpose
		reason string
	}{
		"one is gone":        {[]Purpose{RequestHeaderCA}, controlplanev1.CertificatesLostReason},
		"several are gone":   {[]Purpose{ServerCA, ServiceAccount}, controlplanev1.CertificatesLostReason},
		"all are gone":       {allPurposes, controlplanev1.CertificatesLostReason},
		"only the root is":   {[]Purpose{Root}, ""},
		"nothing is missing": {nil, ""},
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := initializedFixture(t)
			f.drop(t, tc.drop...)
			before := f.secrets(t)
			keys := keysMade(t)
			set, err := f.reconcile()
			require.Equal(t, before, f.secrets(t))
			require.Equal(t, keys, keysMade(t))
			if tc.reason == "" {
				require.NoError(t, err)
				return
			}
			require.Nil(t, set)
			requireReason(t, err, tc.reason)
			for _, purpose := range tc.drop {
				if purpose != Root {
					require.Contains(t, err.Error(), purpose.SecretName("c"))
				}
			}
			require.Equal(t, 1, f.recovered)
		})
	}
}

func TestReconcile_RestoresCAsFromARunningServer(t *testing.T) {
	t.Parallel()
	f, set := initializedFixture(t)
	f.drop(t, ServerCA, ServiceAccount)
	serverCA, _ := set.Pair(ServerCA)
	account, _ := set.Pair(ServiceAccount)
	f.onServer = map[Purpose]KeyPair{ServerCA: serverCA, ServiceAccount: {Key: account.Key}}

	got, err := f.reconcile()
	require.NoError(t, err)
	require.Equal(t, set.Fingerprints(), got.Fingerprints())
	require.Equal(t, account.Cert, f.read(t, "c-sa").Data["tls.crt"])
	require.Contains(t, f.read(t, "c-ca").Labels, controlplanev1.ManagedLabel)
	require.True(t, metav1.IsControlledBy(new(*f.read(t, "c-ca")), f.ControlPlane))

	f.cached.Reset()
	_, err = f.reconcile()
	require.NoError(t, err)
	require.Empty(t, f.cached.Writes())
}

func TestReconcile_RejectsRecoveredKeysThatDifferFromTheRecord(t *testing.T) {
	t.Parallel()
	f, set := initializedFixture(t)
	f.drop(t, ServerCA, ClientCA)
	other, err := newCA(rootProfile.commonName, now, KeyPair{})
	require.NoError(t, err)
	clientCA, _ := set.Pair(ClientCA)
	f.onServer = map[Purpose]KeyPair{ServerCA: other, ClientCA: {Cert: clientCA.Cert}}

	_, err = f.reconcile()
	requireReason(t, err, controlplanev1.CertificatesLostReason, "c-ca", "c-cca", "differs from the key recorded", "server-ca.{crt,key}, client-ca.{crt,key}")
	require.NotContains(t, f.secrets(t), "c-ca")
	require.NotContains(t, f.secrets(t), "c-cca")
}

func TestReconcile_ReportsTheLossWhenNoServerIsReachable(t *testing.T) {
	t.Parallel()
	f, _ := initializedFixture(t)
	f.drop(t, EtcdCA)
	f.Recover = func(context.Context) (map[Purpose]KeyPair, error) { return nil, errors.New("port 54321 is closed") }
	_, err := f.reconcile()
	requireReason(t, err, controlplanev1.CertificatesLostReason, "c-etcd")
	require.NotContains(t, err.Error(), "54321", "what differs each time would make the condition change each time")
}

func TestReconcile_TakesOverFromAKThreesConfigAndAStaleOwner(t *testing.T) {
	t.Parallel()
	f, _ := initializedFixture(t)
	stale := f.read(t, "c-ca")
	stale.OwnerReferences[0].UID = "dead"
	require.NoError(t, env.Client.Update(context.Background(), stale))
	config := f.read(t, "c-cca")
	config.OwnerReferences = []metav1.OwnerReference{{
		APIVersion: "bootstrap.cluster.x-k8s.io/v1beta1", Kind: "KThreesConfig", Name: "m", UID: "1", Controller: new(true),
	}}
	require.NoError(t, env.Client.Update(context.Background(), config))

	_, err := f.reconcile()
	require.NoError(t, err)
	for _, name := range []string{"c-ca", "c-cca"} {
		wantOwners := []metav1.OwnerReference{clustersecret.Reference(f.ControlPlane), clustersecret.ClusterReference(f.Cluster)}
		require.ElementsMatch(t, wantOwners, f.read(t, name).OwnerReferences)
	}
	require.Len(t, f.cached.Writes(), 2)
}

func TestReconcile_ReturnsTheSetWhileASecretIsContested(t *testing.T) {
	t.Parallel()
	f, _ := initializedFixture(t)
	for range 2 {
		taken := f.read(t, "c-ca")
		taken.Annotations = nil
		taken.OwnerReferences = []metav1.OwnerReference{{APIVersion: "example.org/v1", Kind: "Vault", Name: "v", UID: "1", Controller: new(true)}}
		require.NoError(t, env.Client.Update(context.Background(), taken))
		f.cached.Reset()
		set, err := f.reconcile()
		require.NotNil(t, set)
		if err != nil {
			requireReason(t, err, controlplanev1.ForeignSecretReason, "c-ca", "Vault v")
			require.Empty(t, f.cached.Writes())
			return
		}
	}
	require.Fail(t, "the second time must be contested")
}

func TestReconcile_IgnoresTheSecretsOfADifferentControlPlane(t *testing.T) {
	t.Parallel()
	f, _ := initializedFixture(t)
	f.Cluster.Spec.ControlPlaneRef.Name = "other"
	_, err := f.reconcile()
	requireReason(t, err, controlplanev1.ForeignClusterReason)
	require.Empty(t, f.cached.Calls())
}

func TestReconcile_ReturnsErrorsAndWritesNothing(t *testing.T) {
	t.Parallel()
	broken := apierrors.NewInternalError(errors.New("etcd is on fire"))
	fail := func(c any, verb envtest.Verb, nth int) client.WithWatch {
		return envtest.FailOn(c.(client.WithWatch), verb, nth, broken)
	}
	for name, arrange := range map[string]func(f *fixture){
		"first cached read": func(f *fixture) { f.Client = fail(f.Client, envtest.Get, 1) },
		"last cached read":  func(f *fixture) { f.Client = fail(f.Client, envtest.Get, len(allPurposes)) },
		"first live read":   func(f *fixture) { f.APIReader = fail(f.APIReader, envtest.Get, 1) },
		"last live read":    func(f *fixture) { f.APIReader = fail(f.APIReader, envtest.Get, len(allPurposes)) },
		"live list":         func(f *fixture) { f.APIReader = fail(f.APIReader, envtest.List, 1) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			arrange(f)
			_, err := f.reconcile()
			require.ErrorIs(t, err, broken)
			require.Empty(t, f.secrets(t))
		})
	}
}

func TestLookup_WaitsForTheWholeSet(t *testing.T) {
	t.Parallel()
	f, set := initializedFixture(t)
	reader, requests := envtest.Count(env.Client)
	key := client.ObjectKeyFromObject(f.Cluster)
	got, err := Lookup(context.Background(), reader, key)
	require.NoError(t, err)
	require.Equal(t, set.ServerCABundle(), got.ServerCABundle())
	require.Equal(t, len(set.SeedFiles()), len(got.SeedFiles()))

	f.drop(t, EtcdPeerCA, RequestHeaderCA, ServiceAccount)
	_, err = Lookup(context.Background(), reader, key)
	require.True(t, apierrors.IsNotFound(err), "a set that isn't finished is no older provider's")
	require.Empty(t, requests.Writes())
}
