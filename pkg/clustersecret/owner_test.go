package clustersecret_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

const secondKind = "KThreesHostedControlPlane"

// secondKindFixture has an owner that is not a KThreesControlPlane, and a nil Keeper.ControlPlane.
type secondKindFixture struct {
	*fixture
	phase        initialization.Phase
	fingerprints map[string]string
	rotateBefore time.Time
}

func newSecondKindFixture(t *testing.T) *secondKindFixture {
	f := &secondKindFixture{fixture: newFixture(t), phase: initialization.NotStarted}
	f.Cluster.Spec.ControlPlaneRef.Kind = secondKind
	require.NoError(t, env.Client.Update(t.Context(), f.Cluster))
	object := &metav1.PartialObjectMetadata{Namespace: f.Cluster.Namespace, Name: f.ControlPlane.Name, UID: "hosted"}
	f.ControlPlane = nil
	f.Owner = clustersecret.Owner{
		Object: object, Kind: controlplanev1.GroupVersion.WithKind(secondKind),
		ReadState: func(ctx context.Context, reader client.Reader, key client.ObjectKey) (clustersecret.OwnerState, error) {
			state := clustersecret.OwnerState{Cluster: &clusterv1.Cluster{}, Object: object, Initialization: initialization.State{Phase: f.phase}}
			return state, reader.Get(ctx, key, state.Cluster)
		},
	}
	return f
}

func (f *secondKindFixture) reconcileCAs(t *testing.T) (*certs.Set, error) {
	return certs.Reconcile(t.Context(), certs.Input{
		Keeper: *f.Keeper, Fingerprints: f.fingerprints, RotateBefore: f.rotateBefore,
		Recover: func(context.Context) (map[certs.Purpose]certs.KeyPair, error) {
			return map[certs.Purpose]certs.KeyPair{}, nil
		},
	})
}

func (f *secondKindFixture) reconcileToken(t *testing.T, serverCA certs.KeyPair) (*token.Token, error) {
	return token.Reconcile(t.Context(), token.Input{
		Keeper: *f.Keeper, ServerCA: serverCA, Checks: &token.Checks{},
		CheckToken: func(context.Context, string, string) (bool, error) { return false, context.DeadlineExceeded },
		Copies:     func(context.Context) ([]token.Token, error) { return nil, nil },
		Recover:    func(context.Context) (*token.Token, error) { return &token.Token{}, nil },
	})
}

// reconcileAll reconciles the CAs, the token, its copy and the kubeconfig, and returns the data of the Secrets by name.
func (f *secondKindFixture) reconcileAll(t *testing.T) map[string]map[string][]byte {
	t.Helper()
	set, err := f.reconcileCAs(t)
	require.NoError(t, err)
	f.fingerprints = set.Fingerprints()
	serverCA, _ := set.Pair(certs.ServerCA)
	current, err := f.reconcileToken(t, serverCA)
	require.NoError(t, err)
	require.NoError(t, token.KeepForSnapshots(t.Context(), *f.Keeper, current))
	require.NoError(t, certs.ReconcileKubeconfig(t.Context(), certs.KubeconfigInput{Keeper: *f.Keeper, Certificates: set}))

	data := map[string]map[string][]byte{}
	for _, secret := range f.secrets(t) {
		require.Len(t, secret.OwnerReferences, 2, secret.Name)
		require.True(t, clustersecret.OwnedByCluster(&secret, f.Cluster), secret.Name)
		require.Equal(t, secondKind, metav1.GetControllerOf(&secret).Kind, secret.Name)
		require.True(t, metav1.IsControlledBy(&secret, f.Owner.Object), secret.Name)
		data[secret.Name] = secret.Data
	}
	require.Len(t, data, len(certs.SecretNames("c"))+2)
	return data
}

func (f *fixture) secrets(t *testing.T) []corev1.Secret {
	list := &corev1.SecretList{}
	require.NoError(t, env.Client.List(t.Context(), list, client.InNamespace(f.Cluster.Namespace)))
	return list.Items
}

func (f *fixture) drainEvents() (events []string) {
	for len(f.recorder.Events) > 0 {
		events = append(events, <-f.recorder.Events)
	}
	return events
}

func controlledBy(kind schema.GroupVersionKind, name string) func(*corev1.Secret) {
	return func(secret *corev1.Secret) {
		secret.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(&metav1.ObjectMeta{Name: name, UID: "previous"}, kind)}
	}
}

func TestOwner_SecondKindCreatesAdoptsRenewsAndRotates(t *testing.T) {
	t.Parallel()
	f := newSecondKindFixture(t)
	created := f.reconcileAll(t)
	f.Initialized, f.phase = true, initialization.Served

	for name, previous := range map[string]func(*corev1.Secret){
		"a KThreesConfig":           controlledBy(bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind), "m"),
		"a stale UID after restore": controlledBy(f.Owner.Kind, f.Owner.Object.GetName()),
	} {
		for _, secret := range f.secrets(t) {
			previous(&secret)
			require.NoError(t, env.Client.Update(t.Context(), &secret))
		}
		f.drainEvents()
		require.Equal(t, created, f.reconcileAll(t), name)
		events := f.drainEvents()
		require.Len(t, events, len(created), name)
		require.False(t, slices.ContainsFunc(events, func(event string) bool { return !strings.Contains(event, "this "+secondKind) }), "%v", events)
	}

	f.Now = f.Now.AddDate(0, 7, 0)
	f.rotateBefore = f.Now
	rotated := f.reconcileAll(t)
	require.NotEqual(t, created["c-kubeconfig"], rotated["c-kubeconfig"])
	require.NotEqual(t, created["c-ca"]["tls.crt"], rotated["c-ca"]["tls.crt"])
	require.Equal(t, created["c-token"], rotated["c-token"])
}

func TestOwner_SecondKindGeneratesNothingOnceInitialized(t *testing.T) {
	t.Parallel()
	f := newSecondKindFixture(t)
	f.phase = initialization.Served
	// While Initialized is false, only ReadState shows that the cached state is stale.
	for _, f.Initialized = range []bool{false, true} {
		_, caErr := f.reconcileCAs(t)
		_, tokenErr := f.reconcileToken(t, certs.KeyPair{Key: []byte("key")})
		if f.Initialized {
			require.Equal(t, controlplanev1.CertificatesLostReason, refusal.In(caErr).Reason)
			require.Equal(t, controlplanev1.TokenLostReason, refusal.In(tokenErr).Reason)
		} else {
			require.ErrorContains(t, caErr, "initialized")
			require.ErrorContains(t, tokenErr, "initialized")
		}
		require.Empty(t, f.secrets(t))
	}
}

func TestOwner_SecondKindIgnoresClusterThatRefersToAKThreesControlPlane(t *testing.T) {
	t.Parallel()
	f := newSecondKindFixture(t)
	f.Cluster.Spec.ControlPlaneRef.Kind = controlplanev1.KThreesControlPlaneKind
	_, caErr := f.reconcileCAs(t)
	_, tokenErr := f.reconcileToken(t, certs.KeyPair{})
	for _, err := range []error{caErr, tokenErr, certs.ReconcileKubeconfig(t.Context(), certs.KubeconfigInput{Keeper: *f.Keeper})} {
		require.ErrorContains(t, err, "this "+secondKind)
		require.Equal(t, controlplanev1.ForeignClusterReason, refusal.In(err).Reason)
	}
}

func TestCheck_RecognizesLeftoversOfEveryK3sControlPlaneKind(t *testing.T) {
	t.Parallel()
	for _, f := range []*fixture{newFixture(t), newSecondKindFixture(t).fixture} {
		for kind, leftover := range map[string]bool{controlplanev1.KThreesControlPlaneKind: true, secondKind: true, "KubeadmControlPlane": false} {
			secret := envtest.Secret(f.Cluster, "s", nil, controlledBy(controlplanev1.GroupVersion.WithKind(kind), f.Cluster.Spec.ControlPlaneRef.Name))
			secret.Labels[controlplanev1.ManagedLabel] = ""
			require.Equal(t, leftover, refusal.In(f.Check(secret)) != nil, "%s finds a Secret of %s", f.EffectiveOwner().Kind.Kind, kind)
		}
	}
}

func TestEnsureMetadata_LimitsTakeoversPerTakeoversValue(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.secret(t)
	first := &clustersecret.Takeovers{}
	for i, takeovers := range []*clustersecret.Takeovers{first, first, {}, nil} {
		secret := f.read(t)
		foreignController(secret)
		require.NoError(t, env.Client.Update(t.Context(), secret))
		f.Takeovers = takeovers
		_, err := f.EnsureMetadata(t.Context(), secret)
		require.Equal(t, i == 1, err != nil, "takeover %d: %v", i, err)
	}
}
