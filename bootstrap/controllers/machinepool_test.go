package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

// machinePool creates a MachinePool that names the config p.
func (f *fixture) machinePool(version string) *clusterv1.MachinePool {
	f.t.Helper()
	pool := &clusterv1.MachinePool{
		Namespace: f.cluster.Namespace, Name: "p", Labels: map[string]string{clusterv1.ClusterNameLabel: "c"},
		Spec: clusterv1.MachinePoolSpec{
			ClusterName: "c",
			Template:    clusterv1.MachineTemplateSpec{Spec: envtest.Machine(f.cluster, "p").Spec},
		},
	}
	pool.Spec.Template.Spec.Version = version
	env.Create(f.t, pool)
	return pool
}

// poolConfig creates a config of the pool.
func (f *fixture) poolConfig(pool *clusterv1.MachinePool, name string, spec bootstrapv1.KThreesConfigSpec) *bootstrapv1.KThreesConfig {
	f.t.Helper()
	config := &bootstrapv1.KThreesConfig{
		Namespace: f.cluster.Namespace, Name: name, Labels: map[string]string{clusterv1.ClusterNameLabel: "c"},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(pool, clusterv1.GroupVersion.WithKind("MachinePool"))},
		Spec:            spec,
	}
	env.Create(f.t, config)
	return config
}

// usedPool is a pool whose machines boot from the data of the config that comes with it.
func (f *fixture) usedPool(spec bootstrapv1.KThreesConfigSpec) (*clusterv1.MachinePool, *bootstrapv1.KThreesConfig) {
	f.t.Helper()
	pool := f.machinePool("v1.35.1+k3s1")
	config := f.poolConfig(pool, "p", spec)
	f.mustReconcile(config)
	f.update(pool, func() { pool.Spec.Template.Spec.Bootstrap.DataSecretName = new("p") })
	f.mustReconcile(config)
	f.events()
	f.counter.Reset()
	return pool, config
}

func TestReconcile_MachinePoolJoinsWithItsVersion(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	pool := f.machinePool("")
	config := f.poolConfig(pool, "p", bootstrapv1.KThreesConfigSpec{})
	f.mustReconcile(config)
	f.requireWaiting(config, bootstrapv1.WaitingForVersionReason, "Waiting for spec.template.spec.version of MachinePool p")
	f.update(pool, func() { pool.Spec.Template.Spec.Version = "v1.35.1+k3s2" })
	f.mustReconcile(config)
	require.Equal(t, "v1.35.1+k3s2", f.requireData(config).run[3])
}

// A MachinePool can add machines at any time, so its data must follow changes to the inputs.
func TestReconcile_NextMachinesOfAPoolGetWhatIsNew(t *testing.T) {
	t.Parallel()
	spec := bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{
		{Path: "/f", ContentFrom: bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: "content", Key: "key"}}},
	}}
	tests := map[string]struct {
		change func(*fixture, *clusterv1.MachinePool, *bootstrapv1.KThreesConfig)
		check  func(*fixture, userData)
	}{
		"an upgrade": {
			func(f *fixture, pool *clusterv1.MachinePool, _ *bootstrapv1.KThreesConfig) {
				f.update(pool, func() { pool.Spec.Template.Spec.Version = "v1.35.1+k3s2" })
			},
			func(f *fixture, data userData) { require.Equal(f.t, "v1.35.1+k3s2", data.run[3]) },
		},
		"a rotated token": {
			func(f *fixture, _ *clusterv1.MachinePool, _ *bootstrapv1.KThreesConfig) {
				secret := f.readSecret("c-token")
				f.rotate(secret)
			},
			func(f *fixture, data userData) {
				require.Equal(f.t, f.fullToken(k3s.NodeUser, "rotated"), data.config["token"])
			},
		},
		"another setting": {
			func(f *fixture, _ *clusterv1.MachinePool, config *bootstrapv1.KThreesConfig) {
				f.update(config, func() { config.Spec.PreK3sCommands = []string{"new"} })
			},
			func(f *fixture, data userData) {
				require.Equal(f.t, "new", data.files["/etc/cluster-api/k3s/preK3sCommands/000"])
			},
		},
		"another content": {
			func(f *fixture, _ *clusterv1.MachinePool, _ *bootstrapv1.KThreesConfig) {
				secret := f.readSecret("content")
				f.update(secret, func() { secret.Data["key"] = []byte("new") })
			},
			func(f *fixture, data userData) { require.Equal(f.t, "new", data.files["/f"]) },
		},
		"a lost Secret": {
			func(f *fixture, _ *clusterv1.MachinePool, config *bootstrapv1.KThreesConfig) { f.deleteSecret(config) },
			func(f *fixture, data userData) { require.Equal(f.t, "v1.35.1+k3s1", data.run[3]) },
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			env.Create(t, envtest.Secret(f.cluster, "content", map[string]string{"key": "old"}, opaque))
			pool, config := f.usedPool(spec)
			tt.change(f, pool, config)
			f.mustReconcile(config)
			tt.check(f, f.requireData(config))
			require.Len(t, f.events(), 1)

			f.counter.Reset()
			f.mustReconcile(config)
			require.Empty(t, f.counter.Writes())
			require.Empty(t, f.events())
		})
	}
}

// rotate gives workers a token that the servers accept.
func (f *fixture) rotate(secret *corev1.Secret) {
	f.t.Helper()
	f.update(secret, func() {
		secret.Data["agent-token"] = []byte("rotated")
		f.verify(secret)
	})
}

func TestReconcile_APoolWithNothingNewIsLeftAlone(t *testing.T) {
	t.Parallel()
	for name, spec := range map[string]bootstrapv1.KThreesConfigSpec{
		"cloud-config": {AgentConfig: bootstrapv1.AgentConfig{NodeLabels: []string{"a=1", "b=2"}}},
		"compressed":   {Compression: bootstrapv1.CompressionGzip},
		"Ignition":     {Format: bootstrapv1.Ignition},
		"hardened":     {Profile: bootstrapv1.ProfileCIS},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			_, config := f.usedPool(spec)
			for range 3 {
				f.mustReconcile(config)
			}
			require.Empty(t, f.counter.Writes())
			require.Empty(t, f.events())
		})
	}
}

// A pool keeps its existing data when new data cannot be rendered.
func TestReconcile_APoolKeepsItsDataUntilThereAreNewOnes(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	pool, config := f.usedPool(bootstrapv1.KThreesConfigSpec{})
	before := f.secret(config)

	require.NoError(t, env.Client.Delete(ctx, f.readSecret("c-token")))
	f.loseStatus(config) // as a restore does
	f.mustReconcile(config)
	f.mustReconcile(config)
	require.Equal(t, bootstrapv1.WaitingForTokenReason, conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition))
	require.Equal(t, "p", config.Status.DataSecretName)
	require.True(t, *config.Status.Initialization.DataSecretCreated)
	require.Equal(t, before.ResourceVersion, f.secret(config).ResourceVersion)

	f.createToken()
	secret := f.readSecret("c-token")
	f.update(secret, func() { secret.Data["agent-token"] = []byte("mistyped") })
	f.mustReconcile(config)
	require.Equal(t, controlplanev1.TokenUnverifiedReason, conditions.GetReason(config, bootstrapv1.TokenAvailableCondition))
	require.Equal(t, before.ResourceVersion, f.secret(config).ResourceVersion)

	f.rotate(secret)
	f.update(pool, func() { pool.Spec.Template.Spec.Version = "latest" })
	f.mustReconcile(config)
	require.Equal(t, bootstrapv1.InvalidConfigReason, conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition))
	require.Equal(t, before.ResourceVersion, f.secret(config).ResourceVersion)
}

// The pool names the data of the old config until the new one has its own.
func TestReconcile_APoolCanTakeAnotherConfig(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	pool, _ := f.usedPool(bootstrapv1.KThreesConfigSpec{})
	f.update(pool, func() { pool.Spec.Template.Spec.Bootstrap.ConfigRef.Name = "q" })
	config := f.poolConfig(pool, "q", bootstrapv1.KThreesConfigSpec{PreK3sCommands: []string{"q"}})
	f.mustReconcile(config)
	require.Equal(t, "q", f.requireData(config).files["/etc/cluster-api/k3s/preK3sCommands/000"])
}

func TestManager_APoolsDataFollowTheToken(t *testing.T) {
	f := newFixture(t).complete().initialize()
	_, config := f.usedPool(bootstrapv1.KThreesConfigSpec{})
	f.startManager()
	secret := f.readSecret("c-token")
	f.rotate(secret)
	require.Eventually(t, func() bool {
		return f.requireData(config).config["token"] == f.fullToken(k3s.NodeUser, "rotated")
	}, 5*soon, 20*time.Millisecond, "the manager starts meanwhile")
}
