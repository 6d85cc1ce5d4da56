package token_test

import (
	"context"
	"errors"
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
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestReconcile_GeneratesATokenForANewCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	made, err := f.reconcile()
	require.NoError(t, err)

	require.Regexp(t, "^[0-9a-f]{32}$", made.Server)
	require.Regexp(t, "^[0-9a-f]{32}$", made.Agent)
	require.NotEqual(t, made.Server, made.Agent)
	secret := f.read(t)
	require.Equal(t, map[string][]byte{"value": []byte(made.Server), "agent-token": []byte(made.Agent)}, secret.Data)
	require.Equal(t, clusterv1.ClusterSecretType, secret.Type)
	require.ElementsMatch(t, []metav1.OwnerReference{clustersecret.Reference(f.ControlPlane), clustersecret.ClusterReference(f.Cluster)}, secret.OwnerReferences)
	require.Equal(t, map[string]string{
		"cluster.x-k8s.io/cluster-name": "c", "clusterctl.cluster.x-k8s.io/move": "", controlplanev1.ManagedLabel: "",
	}, secret.Labels)
	require.Contains(t, strings.Join(f.events(), "\n"), token.CreatedEvent)
	require.Len(t, f.cached.Writes(), 1)
	given, err := f.lookup()
	require.NoError(t, err)
	require.True(t, *made == *given)
}

func TestReconcile_WritesNothingTheSecondTime(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	made, err := f.reconcile()
	require.NoError(t, err)
	f.cached.Reset()
	f.live.Reset()

	again, err := f.reconcile()
	require.NoError(t, err)
	require.True(t, *made == *again)
	require.Equal(t, []envtest.Call{{Verb: envtest.Get, Type: "*v1.Secret", Name: "c-token"}}, f.cached.Calls())
	require.Empty(t, f.live.Calls())
	require.Empty(t, f.asked)
	require.Zero(t, f.recovered)
}

func TestReconcile_ParallelReconcilersAgreeOnOneToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	const reconcilers = 10
	tokens := make([]*token.Token, reconcilers)
	errs := make([]error, reconcilers)
	var all sync.WaitGroup
	for i := range reconcilers {
		all.Go(func() { tokens[i], errs[i] = f.reconcile() })
	}
	all.Wait()

	stored := string(f.read(t).Data["value"])
	for i := range reconcilers {
		require.NoError(t, errs[i])
		require.True(t, stored == tokens[i].Server)
	}
}

func TestReconcile_NeverGeneratesATokenForAnInitializedCluster(t *testing.T) {
	t.Parallel()
	for name, arrange := range map[string]func(f *fixture){
		"no copy":                                func(*fixture) {},
		"bootstrap data without a copy":          func(f *fixture) { f.copies = []token.Token{{}} },
		"a copy without the servers' token":      func(f *fixture) { f.copies = []token.Token{{Agent: agentToken}} },
		"a copy that K3s would refuse":           func(f *fixture) { f.copies = []token.Token{{Server: oldToken + "\n"}} },
		"a server's token that K3s would refuse": func(f *fixture) { f.onServer = &token.Token{} },
		"a refused copy": func(f *fixture) {
			f.copies = []token.Token{{Server: oldToken}}
			f.accepted = &token.Token{Server: newToken}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Initialized = true
			arrange(f)
			_, err := f.reconcile()
			f.requireReason(t, err, controlplanev1.TokenLostReason)
			f.requireAbsent(t)
			require.Equal(t, 1, f.recovered)
		})
	}
}

func TestReconcile_GeneratesNoTokenFromAStaleCache(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	env.Create(t, envtest.Machine(f.Cluster, "m", func(m *clusterv1.Machine) { m.Spec.Bootstrap.DataSecretName = new("m") }))
	_, err := f.reconcile()
	require.ErrorContains(t, err, "Machine m has bootstrap data")
	f.requireAbsent(t)
}

func TestReconcile_RestoresTheTokenFromBootstrapData(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.copies = []token.Token{{Agent: "worker"}, {}, {Server: newToken}, {Server: newToken}, {Server: oldToken, Agent: agentToken}}
	f.accepted = &token.Token{Server: oldToken, Agent: agentToken}

	got, err := f.reconcile()
	require.NoError(t, err)
	require.True(t, token.Token{Server: oldToken, Agent: agentToken} == *got)
	secret := f.read(t)
	require.Equal(t, map[string][]byte{"value": []byte(oldToken), "agent-token": []byte(agentToken)}, secret.Data)
	require.ElementsMatch(t, []metav1.OwnerReference{clustersecret.Reference(f.ControlPlane), clustersecret.ClusterReference(f.Cluster)}, secret.OwnerReferences)
	require.Contains(t, secret.Labels, controlplanev1.ManagedLabel)
	require.Equal(t, []string{"server:" + newToken, "server:" + oldToken, "node:" + agentToken}, f.asked)
	require.Zero(t, f.recovered)
	events := strings.Join(f.events(), "\n")
	require.Contains(t, events, token.RestoredEvent)
	require.NotContains(t, events, secretPart)
}

func TestReconcile_WaitsForAServerBeforeRestoringAToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.copies = []token.Token{{Server: oldToken}}
	_, err := f.reconcile()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
	f.requireAbsent(t)

	f.accepted = &token.Token{Server: oldToken}
	got, err := f.reconcile()
	require.NoError(t, err)
	require.True(t, got.Server == oldToken && got.Agent == "")
	require.NotContains(t, f.read(t).Data, "agent-token")
}

// No server runs until the snapshot is restored, and the restore needs the token.
func TestReconcile_SkipsVerificationDuringASnapshotRestore(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized, f.Unverifiable = true, true
	f.copies = []token.Token{{Server: oldToken}, {Server: newToken}}
	got, err := f.reconcile()
	require.NoError(t, err)
	require.Equal(t, oldToken, got.Server)
	require.Empty(t, f.asked)
}

func TestReconcile_RestoresTheServerTokenFromARunningServer(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.copies = []token.Token{{Server: oldToken}}
	f.onServer = &token.Token{Server: newToken, Agent: agentToken}
	f.accepted = f.onServer

	got, err := f.reconcile()
	require.NoError(t, err)
	require.True(t, *f.onServer == *got)
	require.Equal(t, newToken, string(f.read(t).Data["value"]))
}

func TestReconcile_RestoresTheAgentTokenFromARunningServer(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.copies = []token.Token{{Server: oldToken, Agent: newToken}}
	f.onServer = &token.Token{Server: oldToken, Agent: agentToken}
	f.accepted = f.onServer

	got, err := f.reconcile()
	require.NoError(t, err)
	require.True(t, *f.onServer == *got)
}

func TestReconcile_LeavesAnInvalidTokenUntouched(t *testing.T) {
	t.Parallel()
	for name, data := range map[string]map[string]string{
		"no value":                      {"other": "5ec2e7"},
		"empty value":                   {"value": ""},
		"two lines":                     {"value": oldToken + "\n" + newToken},
		"only white space":              {"value": " \n"},
		"shaped like a bootstrap token": {"value": "5ec2e7.0123456789abcdef"},
		"full form that is none":        {"value": "K105ec2e7"},
		"empty agent token":             {"value": oldToken, "agent-token": ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Initialized = true
			before := f.create(t, data)
			_, err := f.reconcile()
			f.requireReason(t, err, controlplanev1.TokenInvalidReason)
			require.Empty(t, f.cached.Writes())
			require.Equal(t, before.ResourceVersion, f.read(t).ResourceVersion)
		})
	}
}

func TestReconcile_UsesTheUsersSecret(t *testing.T) {
	t.Parallel()
	t.Run("of Cluster API's type: adopted", func(t *testing.T) {
		f := newFixture(t)
		f.create(t, map[string]string{"value": oldToken}, func(s *corev1.Secret) { s.Labels = nil })
		got, err := f.reconcile()
		require.NoError(t, err)
		require.True(t, token.Token{Server: oldToken} == *got)
		require.True(t, metav1.IsControlledBy(f.read(t), f.ControlPlane))
		require.NotContains(t, f.read(t).Labels, controlplanev1.ManagedLabel)
	})
	t.Run("of another type: only labelled", func(t *testing.T) {
		f := newFixture(t)
		f.create(t, map[string]string{"value": oldToken, "agent-token": agentToken}, func(s *corev1.Secret) {
			s.Type, s.Labels = corev1.SecretTypeOpaque, nil
		})
		got, err := f.reconcile()
		require.NoError(t, err)
		require.True(t, token.Token{Server: oldToken, Agent: agentToken} == *got)
		secret := f.read(t)
		require.Empty(t, secret.OwnerReferences)
		require.Equal(t, map[string]string{"cluster.x-k8s.io/cluster-name": "c", "clusterctl.cluster.x-k8s.io/move": ""}, secret.Labels)
		require.Len(t, f.cached.Writes(), 1)
	})
	t.Run("without the label that the cache selects by: found by the API server", func(t *testing.T) {
		f := newFixture(t)
		f.create(t, map[string]string{"value": oldToken})
		f.Client = envtest.FailOn(f.Client.(client.WithWatch), envtest.Get, 1, notFound())
		got, err := f.reconcile()
		require.NoError(t, err)
		require.True(t, got.Server == oldToken)
	})
}

func notFound() error { return apierrors.NewNotFound(corev1.Resource("secrets"), "c-token") }

// A read error must not be treated as NotFound: Reconcile returns it and writes nothing.
func TestReconcile_ReturnsErrorsAndWritesNothing(t *testing.T) {
	t.Parallel()
	broken := apierrors.NewInternalError(errors.New("etcd is on fire"))
	fail := func(c any, verb envtest.Verb, nth int) client.WithWatch {
		return envtest.FailOn(c.(client.WithWatch), verb, nth, broken)
	}
	for name, arrange := range map[string]func(f *fixture){
		"cached read":                    func(f *fixture) { f.Client = fail(f.Client, envtest.Get, 1) },
		"live read of the Secret":        func(f *fixture) { f.APIReader = fail(f.APIReader, envtest.Get, 1) },
		"live read of the control plane": func(f *fixture) { f.APIReader = fail(f.APIReader, envtest.Get, 2) },
		"live read of the Cluster":       func(f *fixture) { f.APIReader = fail(f.APIReader, envtest.Get, 3) },
		"live list of the Machines":      func(f *fixture) { f.APIReader = fail(f.APIReader, envtest.List, 1) },
		"bootstrap data": func(f *fixture) {
			f.Initialized = true
			f.Copies = func(context.Context) ([]token.Token, error) { return nil, broken }
		},
		"the server": func(f *fixture) {
			f.Initialized = true
			f.Recover = func(context.Context) (*token.Token, error) { return nil, broken }
		},
		"create": func(f *fixture) { f.Client = fail(f.Client, envtest.Create, 1) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			arrange(f)
			got, err := f.reconcile()
			require.ErrorIs(t, err, broken)
			require.Nil(t, got)
			require.Empty(t, f.cached.Writes())
			f.requireAbsent(t)
			f.requireNoSecretsLeaked(t, err)
		})
	}
}

func TestReconcile_RecoversFromAFailedPatch(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.create(t, map[string]string{"value": oldToken})
	working := f.Client
	f.Client = envtest.FailOn(working.(client.WithWatch), envtest.Patch, 1, errors.New("connection lost"))
	_, err := f.reconcile()
	require.ErrorContains(t, err, "connection lost")

	f.Client = working
	_, err = f.reconcile()
	require.NoError(t, err)
	wantOwners := []metav1.OwnerReference{clustersecret.Reference(f.ControlPlane), clustersecret.ClusterReference(f.Cluster)}
	require.ElementsMatch(t, wantOwners, f.read(t).OwnerReferences)
}

func TestReconcile_UsesTheDataOfAConcurrentWriter(t *testing.T) {
	t.Parallel()
	t.Run("value changed before our patch", func(t *testing.T) {
		f := newFixture(t)
		f.create(t, map[string]string{"value": oldToken})
		f.Client = envtest.Before(f.Client.(client.WithWatch), envtest.Patch, 1, func(envtest.Call) error {
			other := f.read(t)
			other.Data["value"] = []byte(newToken)
			return env.Client.Update(context.Background(), other)
		})
		got, err := f.reconcile()
		require.NoError(t, err)
		require.True(t, got.Server == newToken)
		require.Equal(t, newToken, string(f.read(t).Data["value"]))
	})
	t.Run("Secret made before our create", func(t *testing.T) {
		f := newFixture(t)
		f.Client = envtest.Before(f.Client.(client.WithWatch), envtest.Create, 1, func(envtest.Call) error {
			f.create(t, map[string]string{"value": oldToken})
			return nil
		})
		got, err := f.reconcile()
		require.NoError(t, err)
		require.True(t, got.Server == oldToken)
		require.True(t, metav1.IsControlledBy(f.read(t), f.ControlPlane))
	})
}
