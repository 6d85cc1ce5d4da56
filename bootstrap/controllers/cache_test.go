package controllers

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	"github.com/capk3s/capk3s/test/envtest"
)

// trimmed returns a client that reads like a cache with the given transform and without lag.
func trimmed(c client.WithWatch, transform toolscache.TransformFunc) client.WithWatch {
	trim := func(object runtime.Object) error {
		result, err := transform(object.DeepCopyObject())
		if err == nil {
			reflect.ValueOf(object).Elem().Set(reflect.ValueOf(result.(runtime.Object).DeepCopyObject()).Elem())
		}
		return err
	}
	return interceptor.NewClient(c, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
			if err := c.Get(ctx, key, object, options...); err != nil {
				return err
			}
			return trim(object)
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if err := c.List(ctx, list, options...); err != nil {
				return err
			}
			return meta.EachListItem(list, trim)
		},
	})
}

// cacheTransforms lists the caches that a Reconciler can be given.
var cacheTransforms = map[string]toolscache.TransformFunc{
	"bootstrap provider": cachetrim.ForBootstrap,
	"both providers":     cachetrim.ForControlPlane,
	"complete":           func(object any) (any, error) { return object, nil },
}

// restart replaces the reconciler with a new one. The result returns the requests since its previous call that a cache would not serve.
func (f *fixture) restart(transform toolscache.TransformFunc) func() []envtest.Call {
	cached, cachedCalls := envtest.Count(env.Client)
	live, liveCalls := envtest.Count(env.Client)
	f.r = &Reconciler{Client: trimmed(cached, transform), APIReader: live, Recorder: f.recorder}
	return func() []envtest.Call {
		defer cachedCalls.Reset()
		defer liveCalls.Reset()
		// The operator does not cache ConfigMaps.
		configMaps := slices.DeleteFunc(cachedCalls.Reads(), func(call envtest.Call) bool { return call.Type != "*v1.ConfigMap" })
		return slices.Concat(liveCalls.Reads(), configMaps, cachedCalls.Writes())
	}
}

func (f *fixture) join(config *bootstrapv1.KThreesConfig) {
	f.t.Helper()
	machine := f.machineOf(config)
	f.updateStatus(machine, func() { machine.Status.NodeRef.Name = machine.Name })
}

func TestReconcile_SettledConfigCausesNoRequestAfterARestart(t *testing.T) {
	t.Parallel()
	for name, transform := range cacheTransforms {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete()
			f.restart(transform)
			first := f.used("first", bootstrapv1.RoleInit)
			f.initialize()
			large := f.machine("large", "worker", withSpec(func(s *bootstrapv1.KThreesConfigSpec) {
				s.Files = []bootstrapv1.File{{Path: "/a", Content: strings.Repeat("x", 9000)}, {Path: "/b", Content: strings.Repeat("y", 9000)}}
			}))
			withoutSecret := f.used("without-secret", "worker")
			f.join(withoutSecret)
			f.deleteSecret(withoutSecret)
			configs := []*bootstrapv1.KThreesConfig{first, large, withoutSecret, f.used("server", bootstrapv1.RoleJoin), f.used("worker", "worker")}
			for _, config := range configs {
				f.mustReconcile(config)
			}
			require.False(t, f.lockIsHeld())

			requests := f.restart(transform)
			// Each process looks once for the init lock that a cluster's first server may have left.
			f.mustReconcile(first)
			require.Len(t, requests(), 1)
			for _, config := range configs {
				f.mustReconcile(config)
				require.Empty(t, requests(), config.Name)
				require.True(t, conditions.IsTrue(config, bootstrapv1.ReadyCondition), config.Name)
			}
			require.Contains(t, conditions.GetMessage(large, bootstrapv1.DataSecretAvailableCondition), "exceeds the user data limit")
		})
	}
}

func TestReconcile_ScaleUpReadsTheTokenAndCAsOnce(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	requests := f.restart(cachetrim.ForBootstrap)
	credentials := func() []envtest.Call {
		return slices.DeleteFunc(requests(), func(call envtest.Call) bool { return !strings.HasPrefix(call.Name, "c-") })
	}
	f.used("first", "worker")
	require.Len(t, credentials(), 7)
	f.used("second", "worker")
	require.Empty(t, credentials())

	f.rotate(f.readSecret("c-token"))
	third := f.used("third", "worker")
	require.Len(t, credentials(), 1)
	require.Contains(t, f.requireData(third).config["token"], "rotated")
}

func TestReconcile_UnchangedPoolReadsOnlyUncachedSecrets(t *testing.T) {
	t.Parallel()
	for name, transform := range cacheTransforms {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			requests := f.restart(transform)
			content := envtest.Secret(f.cluster, "content", map[string]string{"key": "old"}, opaque)
			env.Create(t, content)
			_, config := f.usedPool(bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{{Path: "/f", ContentFrom: sourceOf("content", "key")}}})
			requests()
			f.mustReconcile(config)
			require.Empty(t, requests())

			secret := f.secret(config)
			f.update(secret, func() { secret.Data["value"], secret.Data["extra"] = []byte("edited"), []byte("x") })
			f.mustReconcile(config)
			require.Equal(t, "old", f.requireData(config).files["/f"], "an edit of the data is reverted")
			require.NotContains(t, f.secret(config).Data, "extra")
		})
	}
}

// The ownership of the Secret is checked in the cache, so its content must come from the same version.
func TestReconcile_PoolDoesNotOverwriteASecretThatIsNewerThanTheCache(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	_, config := f.usedPool(bootstrapv1.KThreesConfigSpec{})
	stale := f.secret(config)
	f.deleteSecret(config)
	foreign := envtest.Secret(f.cluster, config.Name, map[string]string{"value": "foreign"}, opaque)
	env.Create(t, foreign)

	f.restart(func(object any) (any, error) {
		if secret, ok := object.(*corev1.Secret); ok && secret.Name == stale.Name {
			object = stale
		}
		return cachetrim.ForBootstrap(object)
	})
	f.mustReconcile(config)
	require.Equal(t, foreign.ResourceVersion, f.secret(config).ResourceVersion)
}

func TestSecretWithOmittedContent_IsRejectedInAnUpdate(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	secret := &corev1.Secret{}
	require.NoError(t, f.r.Client.Get(ctx, client.ObjectKey{Namespace: f.cluster.Namespace, Name: "c-token"}, secret))
	require.Empty(t, secret.Data)
	require.ErrorContains(t, env.Client.Update(ctx, secret), "content omitted from the cache")
	require.Equal(t, serverToken, string(f.readSecret("c-token").Data["value"]))
}
