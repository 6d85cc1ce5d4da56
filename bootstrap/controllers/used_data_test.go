package controllers

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// used is a worker's config whose Machine has taken the bootstrap data, as Cluster API does.
func (f *fixture) used(name, order string) *bootstrapv1.KThreesConfig {
	f.t.Helper()
	config := f.machine(name, order)
	f.mustReconcile(config)
	f.requireData(config)
	f.take(config)
	f.mustReconcile(config)
	f.events()
	f.counter.Reset()
	return config
}

func (f *fixture) take(config *bootstrapv1.KThreesConfig) {
	f.t.Helper()
	machine := f.machineOf(config)
	f.update(machine, func() { machine.Spec.Bootstrap.DataSecretName = new(config.Name) })
}

func (f *fixture) machineOf(config *bootstrapv1.KThreesConfig) *clusterv1.Machine {
	f.t.Helper()
	machine := &clusterv1.Machine{Namespace: config.Namespace, Name: config.Name}
	env.Refresh(f.t, machine)
	return machine
}

func (f *fixture) loseStatus(config *bootstrapv1.KThreesConfig) {
	f.t.Helper()
	f.updateStatus(config, func() { config.Status = bootstrapv1.KThreesConfigStatus{} })
}

func (f *fixture) deleteSecret(config *bootstrapv1.KThreesConfig) {
	f.t.Helper()
	require.NoError(f.t, env.Client.Delete(ctx, f.secret(config)))
}

func TestReconcile_NothingToDoWritesNothing(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.used("m", "worker")
	for range 3 {
		f.mustReconcile(config)
	}
	require.Empty(t, f.counter.Writes())
	require.Empty(t, f.events())
}

func TestReconcile_SpecChangesAfterwardsDontChangeTheData(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.used("m", "worker")
	before := f.secret(config)
	f.update(config, func() { config.Spec.PreK3sCommands = []string{"late"} })
	f.mustReconcile(config)
	require.Equal(t, before.ResourceVersion, f.secret(config).ResourceVersion)
	require.Equal(t, config.Generation, config.Status.ObservedGeneration)
}

func TestReconcile_StatusIsRebuiltAfterAMove(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.used("m", "worker")
	before := f.secret(config)
	f.loseStatus(config)
	f.mustReconcile(config)
	f.mustReconcile(config)
	f.requireData(config)
	require.Equal(t, before.ResourceVersion, f.secret(config).ResourceVersion)
}

// The config's status must be restored even if the Cluster's status was lost too.
func TestReconcile_StatusIsRebuiltBeforeAnythingElseIsThere(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.used("m", "worker")
	f.loseStatus(config)
	f.updateStatus(f.cluster, func() { f.cluster.Status = clusterv1.ClusterStatus{} })
	require.NoError(t, env.Client.Delete(ctx, f.readSecret("c-token")))
	f.mustReconcile(config)
	f.mustReconcile(config)
	f.requireData(config)
}

func TestReconcile_OwnerReferenceIsPutRight(t *testing.T) {
	t.Parallel()
	stale := func(config *bootstrapv1.KThreesConfig) metav1.OwnerReference {
		ref := *metav1.NewControllerRef(config, bootstrapv1.GroupVersion.WithKind("KThreesConfig"))
		ref.UID = types.UID("stale")
		return ref
	}
	human := metav1.OwnerReference{APIVersion: "v1", Kind: "ConfigMap", Name: "human", UID: "human"}
	tests := map[string]struct {
		refs func(*bootstrapv1.KThreesConfig) []metav1.OwnerReference
		kept []metav1.OwnerReference
	}{
		"none":      {func(*bootstrapv1.KThreesConfig) []metav1.OwnerReference { return nil }, nil},
		"stale UID": {func(c *bootstrapv1.KThreesConfig) []metav1.OwnerReference { return []metav1.OwnerReference{stale(c)} }, nil},
		"another version": {func(c *bootstrapv1.KThreesConfig) []metav1.OwnerReference {
			ref := stale(c)
			ref.UID, ref.APIVersion = c.UID, "bootstrap.cluster.x-k8s.io/v1beta2"
			return []metav1.OwnerReference{ref}
		}, nil},
		"somebody's besides": {func(c *bootstrapv1.KThreesConfig) []metav1.OwnerReference {
			return []metav1.OwnerReference{human, stale(c)}
		}, []metav1.OwnerReference{human}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			config := f.used("m", "worker")
			secret := f.secret(config)
			data := secret.Data
			f.update(secret, func() { secret.OwnerReferences = tt.refs(config) })

			f.mustReconcile(config)

			secret = f.secret(config)
			ours := *metav1.NewControllerRef(config, bootstrapv1.GroupVersion.WithKind("KThreesConfig"))
			require.Equal(t, append(tt.kept, ours), secret.OwnerReferences)
			require.Equal(t, data, secret.Data)
			require.Len(t, f.counter.Writes(), 1)
			f.mustReconcile(config)
			require.Len(t, f.counter.Writes(), 1)
		})
	}
}

func TestReconcile_ForeignSecretIsLeftAsItIs(t *testing.T) {
	t.Parallel()
	other := metav1.OwnerReference{APIVersion: "v1", Kind: "ConfigMap", Name: "other", UID: "other", Controller: new(true)}
	tests := map[string]func(*corev1.Secret){
		"another type":      func(s *corev1.Secret) { s.Type = corev1.SecretTypeOpaque },
		"no label":          func(s *corev1.Secret) { s.Labels = nil },
		"another cluster":   func(s *corev1.Secret) { s.Labels[clusterv1.ClusterNameLabel] = "other" },
		"no owner, no mark": func(*corev1.Secret) {},
		"another controller": func(s *corev1.Secret) {
			s.OwnerReferences = []metav1.OwnerReference{other}
			s.Labels[bootstrapv1.DataSecretLabel] = ""
		},
	}
	for name, change := range tests {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			secret := envtest.Secret(f.cluster, "m", map[string]string{"value": "foreign"}, change)
			env.Create(t, secret)
			config := f.machine("m", "worker")
			f.mustReconcile(config)
			f.mustReconcile(config)
			require.Equal(t, bootstrapv1.ForeignSecretReason, conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition))
			require.Empty(t, config.Status.DataSecretName)
			require.Contains(t, strings.Join(f.events(), "\n"), "Warning ForeignSecret Secret m already exists and is not this KThreesConfig's bootstrap data")
			require.Equal(t, secret.ResourceVersion, f.secret(config).ResourceVersion)

			require.NoError(t, env.Client.Delete(ctx, secret))
			f.mustReconcile(config)
			f.requireData(config)
		})
	}
}

// A crash between the Secret and the status.
func TestReconcile_SecretThatNobodyUsedYetIsBroughtUpToDate(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", "worker")
	f.mustReconcile(config)
	before := f.secret(config)
	f.loseStatus(config)
	f.counter.Reset()
	f.mustReconcile(config)
	f.mustReconcile(config)
	f.requireData(config)
	require.Equal(t, before.ResourceVersion, f.secret(config).ResourceVersion, "the same data aren't written again")

	f.loseStatus(config)
	f.update(config, func() { config.Spec.PreK3sCommands = []string{"new"} })
	f.mustReconcile(config)
	f.mustReconcile(config)
	require.Equal(t, "new", f.requireData(config).files["/etc/cluster-api/k3s/preK3sCommands/000"])
	require.Equal(t, before.UID, f.secret(config).UID)
}

func TestReconcile_LostDataAreNotMadeAgain(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.used("m", "worker")
	f.deleteSecret(config)
	f.mustReconcile(config)
	require.Equal(t, bootstrapv1.DataSecretLostReason, conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition))
	require.Contains(t, conditions.GetMessage(config, bootstrapv1.ReadyCondition), "Delete the Machine")
	require.Nil(t, f.secret(config))

	machine := f.machineOf(config)
	f.updateStatus(machine, func() { machine.Status.NodeRef = clusterv1.MachineNodeReference{Name: "n"} })
	f.mustReconcile(config)
	require.True(t, conditions.IsTrue(config, bootstrapv1.ReadyCondition), "a node doesn't need them any more")
	require.Nil(t, f.secret(config))
}

func TestReconcile_LostDataThatNobodyTookAreMadeAgain(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", "worker")
	f.mustReconcile(config)
	f.deleteSecret(config)
	f.mustReconcile(config)
	f.requireData(config)
}

// The cached Machine may not show yet that it uses its bootstrap data.
func TestReconcile_AsksTheServerBeforeItWrites(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", "worker")
	f.r.APIReader = changingReader{env.Client, func() { f.take(config) }}
	_, err := f.reconcile(config)
	require.NoError(t, err)
	require.Nil(t, f.secret(config))
}

// changingReader changes a Machine right before it is read.
type changingReader struct {
	client.Reader
	change func()
}

// Get changes the fixture before it reads a Machine.
func (s changingReader) Get(c context.Context, key client.ObjectKey, object client.Object, opts ...client.GetOption) error {
	if _, ok := object.(*clusterv1.Machine); ok {
		s.change()
	}
	return s.Reader.Get(c, key, object, opts...)
}
