package envtest_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env) }

func TestBuilders_MakeObjectsThatTheAPIServerAccepts(t *testing.T) {
	cluster := envtest.Cluster(env.Namespace(t), "c")
	env.Create(t, cluster)
	controlPlane := envtest.ControlPlane(cluster)
	env.Create(t, controlPlane)
	machine := envtest.Machine(cluster, "m", envtest.OfControlPlane(controlPlane))
	env.Create(t, machine)
	env.Create(t, envtest.Config(machine), envtest.Secret(cluster, "s", map[string]string{"value": "x"}))

	require.True(t, metav1.IsControlledBy(machine, controlPlane))
}

func TestCount_TellsReadsFromWrites(t *testing.T) {
	ctx := context.Background()
	c, counter := envtest.Count(env.Client)
	configMap := &corev1.ConfigMap{Namespace: env.Namespace(t), Name: "x"}

	require.NoError(t, c.Create(ctx, configMap))
	require.NoError(t, c.Get(ctx, client.ObjectKeyFromObject(configMap), configMap))

	require.Equal(t, []envtest.Call{{Verb: envtest.Create, Type: "*v1.ConfigMap", Name: "x"}}, counter.Writes())
	require.Equal(t, []envtest.Call{{Verb: envtest.Get, Type: "*v1.ConfigMap", Name: "x"}}, counter.Reads())
	counter.Reset()
	require.Empty(t, counter.Calls())
}

func TestFailOn_FailsOnlyTheNthCall(t *testing.T) {
	env.Require(t)
	ctx := context.Background()
	broken := errors.New("broken")
	c := envtest.FailOn(env.Client, envtest.List, 2, broken)

	require.NoError(t, c.List(ctx, &corev1.NamespaceList{}))
	require.ErrorIs(t, c.List(ctx, &corev1.NamespaceList{}), broken)
	require.NoError(t, c.List(ctx, &corev1.NamespaceList{}))
}

func TestStartControllerManager_CollectsWhatLostItsOwner(t *testing.T) {
	env.StartControllerManager(t)
	ctx := context.Background()
	owner := &corev1.ConfigMap{Namespace: env.Namespace(t), Name: "owner"}
	env.Create(t, owner)
	owned := &corev1.ConfigMap{
		Namespace: owner.Namespace, Name: "owned",
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(owner, corev1.SchemeGroupVersion.WithKind("ConfigMap"))},
	}
	env.Create(t, owned)

	require.NoError(t, env.Client.Delete(ctx, owner))

	require.Eventually(t, func() bool {
		return apierrors.IsNotFound(env.Client.Get(ctx, client.ObjectKeyFromObject(owned), owned))
	}, time.Minute, 100*time.Millisecond)
}
