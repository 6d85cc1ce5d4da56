package clustersecret_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env, envtest.Shared()) }

type fixture struct {
	*clustersecret.Keeper
	requests *envtest.Counter
	live     *envtest.Counter
	recorder *events.FakeRecorder
}

func newFixture(t *testing.T) *fixture {
	cluster := envtest.Cluster(env.Namespace(t), "c")
	env.Create(t, cluster)
	controlPlane := envtest.ControlPlane(cluster)
	env.Create(t, controlPlane)
	f := &fixture{recorder: events.NewFakeRecorder(100)}
	f.Keeper = &clustersecret.Keeper{
		Recorder: f.recorder, Cluster: cluster, ControlPlane: controlPlane, Now: time.Now().Truncate(time.Second),
	}
	var live client.WithWatch
	f.Client, f.requests = envtest.Count(env.Client)
	live, f.live = envtest.Count(env.Client)
	f.APIReader = live
	return f
}

func (f *fixture) secret(t *testing.T, change ...func(*corev1.Secret)) *corev1.Secret {
	secret := envtest.Secret(f.Cluster, "s", map[string]string{"key": "data"}, change...)
	env.Create(t, secret)
	return secret
}

func (f *fixture) read(t *testing.T) *corev1.Secret {
	secret := &corev1.Secret{Namespace: f.Cluster.Namespace, Name: "s"}
	env.Refresh(t, secret)
	return secret
}

func foreignController(secret *corev1.Secret) {
	secret.OwnerReferences = []metav1.OwnerReference{{
		APIVersion: "external-secrets.io/v1", Kind: "ExternalSecret", Name: "es", UID: "es-uid", Controller: new(true),
	}}
}

func TestEnsureMetadata_PatchesOnlyOnce(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	secret := f.secret(t, func(s *corev1.Secret) { s.Labels = map[string]string{"team": "a"} })

	kept, err := f.EnsureMetadata(context.Background(), secret)
	require.NoError(t, err)
	require.Len(t, f.requests.Writes(), 1)
	require.ElementsMatch(t, []metav1.OwnerReference{clustersecret.Reference(f.ControlPlane), clustersecret.ClusterReference(f.Cluster)}, kept.OwnerReferences)
	require.Equal(t, map[string]string{
		"team": "a", "cluster.x-k8s.io/cluster-name": "c", "clusterctl.cluster.x-k8s.io/move": "",
	}, f.read(t).Labels)
	require.Equal(t, []byte("data"), f.read(t).Data["key"])

	_, err = f.EnsureMetadata(context.Background(), kept)
	require.NoError(t, err)
	require.Len(t, f.requests.Writes(), 1)
	require.Empty(t, f.live.Calls())
}

func TestEnsureMetadata_AnnotatesInTheSamePatch(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	secret := f.secret(t, func(s *corev1.Secret) { s.Annotations = map[string]string{"team": "a", "old": "x"} })
	f.Annotations = map[string]string{"new": "y", "old": "", "never": ""}
	for range 2 {
		kept, err := f.EnsureMetadata(context.Background(), secret)
		require.NoError(t, err)
		require.Equal(t, map[string]string{"team": "a", "new": "y"}, kept.Annotations)
		require.Len(t, f.requests.Writes(), 1)
		secret = f.read(t)
	}
}

func TestEnsureMetadata_OnlyLabelsASecretOfADifferentType(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	secret := f.secret(t, foreignController, func(s *corev1.Secret) { s.Type = corev1.SecretTypeOpaque; s.Labels = nil })

	_, err := f.EnsureMetadata(context.Background(), secret)
	require.NoError(t, err)
	require.Equal(t, secret.OwnerReferences, f.read(t).OwnerReferences)
	require.Equal(t, "c", f.read(t).Labels[clusterv1.ClusterNameLabel])
	require.Contains(t, f.read(t).Labels, "clusterctl.cluster.x-k8s.io/move")
}

func TestEnsureMetadata_RejectsTheSecretOfADifferentCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	secret := f.secret(t, func(s *corev1.Secret) { s.Labels[clusterv1.ClusterNameLabel] = "other" })

	_, err := f.EnsureMetadata(context.Background(), secret)
	var reason *refusal.Error
	require.ErrorAs(t, err, &reason)
	require.Equal(t, controlplanev1.ForeignSecretReason, reason.Reason)
	require.Empty(t, f.requests.Writes())
}

// A cluster can be recreated with the same name before the garbage collector has deleted the previous cluster's Secrets.
func TestEnsureMetadata_RejectsLeftoversOfADeletedCluster(t *testing.T) {
	t.Parallel()
	ownedBy := func(name string) func(*corev1.Secret) {
		return func(secret *corev1.Secret) {
			reference := clustersecret.Reference(&controlplanev1.KThreesControlPlane{Name: name, UID: "dead"})
			secret.OwnerReferences = []metav1.OwnerReference{reference}
		}
	}
	dead := ownedBy("cp")
	marked := func(secret *corev1.Secret) { secret.Labels[controlplanev1.ManagedLabel] = "" }
	for name, tc := range map[string]struct {
		arrange []func(*corev1.Secret)
		new     bool
		left    string // Part of the expected error, or empty if the Secret is adopted.
	}{
		"made for the deleted cluster":                      {[]func(*corev1.Secret){marked, dead}, true, "Waiting for the garbage collector"},
		"made for one of a ClusterClass":                    {[]func(*corev1.Secret){marked, ownedBy("c-x7k2p")}, true, "belongs to KThreesControlPlane c-x7k2p"},
		"of this cluster, whose control plane was restored": {[]func(*corev1.Secret){marked, dead}, false, ""},
		"restored without its owner":                        {[]func(*corev1.Secret){marked}, true, ""},
		"the user's":                                        {[]func(*corev1.Secret){dead}, true, ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.ControlPlane.Name = "cp"
			f.Initialized = !tc.new
			_, err := f.EnsureMetadata(context.Background(), f.secret(t, tc.arrange...))
			if tc.left == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, tc.left)
			require.Empty(t, f.requests.Writes())
		})
	}
}

func TestEnsureMetadata_RetriesAfterAConflict(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	secret := f.secret(t)
	human := metav1.OwnerReference{APIVersion: "v1", Kind: "ConfigMap", Name: "notes", UID: "u1"}
	f.Client = envtest.Before(f.Client.(client.WithWatch), envtest.Patch, 1, func(envtest.Call) error {
		other := f.read(t)
		other.OwnerReferences = append(other.OwnerReferences, human)
		return env.Client.Update(context.Background(), other)
	})

	_, err := f.EnsureMetadata(context.Background(), secret)
	require.NoError(t, err)
	wantOwners := []metav1.OwnerReference{human, clustersecret.Reference(f.ControlPlane), clustersecret.ClusterReference(f.Cluster)}
	require.ElementsMatch(t, wantOwners, f.read(t).OwnerReferences)
}

func TestEnsureMetadata_ChangesNothingFromAStaleCache(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	stale := f.secret(t)
	_, err := f.EnsureMetadata(context.Background(), stale.DeepCopy())
	require.NoError(t, err)
	version := f.read(t).ResourceVersion

	_, err = f.EnsureMetadata(context.Background(), stale)
	require.NoError(t, err)
	require.Equal(t, version, f.read(t).ResourceVersion)
}

// A foreign controller makes itself the controller again, and may also remove the operator's metadata.
func TestEnsureMetadata_TakesOverAtMostOnceInTenMinutes(t *testing.T) {
	t.Parallel()
	for name, takeBack := range map[string]func(*corev1.Secret){
		"that keeps our annotation":      func(*corev1.Secret) {},
		"that drops all it doesn't know": func(s *corev1.Secret) { s.Annotations, s.Labels = nil, nil },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			secret := f.secret(t, foreignController)
			ctx := context.Background()

			_, err := f.EnsureMetadata(ctx, secret)
			require.NoError(t, err)
			require.Contains(t, <-f.recorder.Events, "instead of ExternalSecret es")
			require.True(t, metav1.IsControlledBy(f.read(t), f.ControlPlane))

			for range 5 {
				secret = f.read(t)
				takeBack(secret)
				foreignController(secret)
				require.NoError(t, env.Client.Update(ctx, secret))
				f.Now = f.Now.Add(time.Minute)

				kept, err := f.EnsureMetadata(ctx, secret)
				contested := refusal.In(err)
				require.NotNil(t, contested)
				require.Contains(t, contested.Message, "ExternalSecret es keeps making itself the controller")
				require.Equal(t, secret.Name, kept.Name)
				require.InDelta(t, 10*time.Minute, contested.RetryAfter, float64(5*time.Minute))
			}
			require.Len(t, f.requests.Writes(), 1)

			f.Now = f.Now.Add(10 * time.Minute)
			_, err = f.EnsureMetadata(ctx, f.read(t))
			require.NoError(t, err)
			require.Len(t, f.requests.Writes(), 2)
			require.True(t, metav1.IsControlledBy(f.read(t), f.ControlPlane))
		})
	}
}

func TestGet_ConfirmsNotFoundWithTheAPIServer(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	_, err := f.Get(context.Background(), "s")
	require.True(t, apierrors.IsNotFound(err))
	require.Len(t, f.live.Reads(), 1)

	f.secret(t)
	secret, err := f.Get(context.Background(), "s")
	require.NoError(t, err)
	require.NotNil(t, secret)
	require.Len(t, f.live.Reads(), 1)
}

func TestMayGenerate(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		arrange func(t *testing.T, f *fixture)
		why     string
	}{
		"a new cluster": {func(*testing.T, *fixture) {}, ""},
		"evidence": {func(t *testing.T, f *fixture) {
			f.annotate(t, controlplanev1.InitializedAnnotation, "{}")
		}, "already initialized"},
		"evidence that the user set aside": {func(t *testing.T, f *fixture) {
			f.annotate(t, controlplanev1.InitializedAnnotation, "{}")
			f.annotate(t, controlplanev1.AllowInitAnnotation, "true")
		}, ""},
		"paused": {func(t *testing.T, f *fixture) {
			f.annotate(t, clusterv1.PausedAnnotation, "")
		}, "paused"},
		"control plane initialized": {func(t *testing.T, f *fixture) {
			f.Cluster.Status.Initialization.ControlPlaneInitialized = new(true)
			require.NoError(t, env.Client.Status().Update(context.Background(), f.Cluster))
			f.Cluster.Status = clusterv1.ClusterStatus{}
		}, "already initialized"},
		"another control plane of that name": {func(_ *testing.T, f *fixture) { f.ControlPlane.UID = "dead" }, "recreated"},
		"being deleted": {func(t *testing.T, f *fixture) {
			f.ControlPlane.Finalizers = []string{controlplanev1.Finalizer}
			require.NoError(t, env.Client.Update(context.Background(), f.ControlPlane))
			require.NoError(t, env.Client.Delete(context.Background(), f.ControlPlane.DeepCopy()))
		}, "being deleted"},
		"a machine without data": {func(t *testing.T, f *fixture) {
			env.Create(t, envtest.Machine(f.Cluster, "m"))
		}, ""},
		"a machine with data": {func(t *testing.T, f *fixture) {
			env.Create(t, envtest.Machine(f.Cluster, "m", func(m *clusterv1.Machine) {
				m.Spec.Bootstrap.DataSecretName = new("m")
			}))
		}, "Machine m has bootstrap data"},
		"the Cluster now names another control plane": {func(t *testing.T, f *fixture) {
			other := f.Cluster.DeepCopy()
			other.Spec.ControlPlaneRef.Name = "other"
			require.NoError(t, env.Client.Update(context.Background(), other))
		}, "references KThreesControlPlane other"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			tc.arrange(t, f)
			err := f.MayGenerate(context.Background())
			if tc.why == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, tc.why)
		})
	}
}

// annotate changes only the object in the API server, so the Keeper's copy is stale.
func (f *fixture) annotate(t *testing.T, key, value string) {
	live := f.ControlPlane.DeepCopy()
	env.Refresh(t, live)
	metav1.SetMetaDataAnnotation(&live.ObjectMeta, key, value)
	require.NoError(t, env.Client.Update(context.Background(), live))
}
