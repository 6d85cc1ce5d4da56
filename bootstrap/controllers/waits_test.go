package controllers

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestReconcile_ReportsEachMissingInput(t *testing.T) {
	t.Parallel()
	fromSecret := bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: "content", Key: "key"}}
	tests := map[string]struct {
		prepare   func(*fixture) *bootstrapv1.KThreesConfig
		reason    string
		message   string
		condition string
		then      func(*fixture)
	}{
		"infrastructure": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig {
				f.updateStatus(f.cluster, func() { f.cluster.Status.Initialization.InfrastructureProvisioned = new(false) })
				return f.complete().initialize().machine("m", "worker")
			},
			reason: bootstrapv1.WaitingForInfrastructureReason, message: "Waiting for the infrastructure of Cluster c",
			then: func(f *fixture) { f.provision() },
		},
		"endpoint": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig {
				f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{} })
				return f.complete().initialize().machine("m", "worker")
			},
			reason: bootstrapv1.WaitingForEndpointReason, message: "spec.controlPlaneEndpoint",
			then: func(f *fixture) {
				f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "h", Port: 1} })
			},
		},
		"version": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig {
				return f.complete().initialize().machine("m", "worker", func(m *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) { m.Spec.Version = "" })
			},
			reason: bootstrapv1.WaitingForVersionReason, message: "Waiting for spec.version of Machine m",
			then: func(f *fixture) {
				machine := &clusterv1.Machine{Namespace: f.cluster.Namespace, Name: "m"}
				f.update(machine, func() { machine.Spec.Version = envtest.Version })
			},
		},
		"control plane, as a worker": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig { return f.complete().machine("m", "worker") },
			reason:  bootstrapv1.WaitingForControlPlaneReason, message: "control plane of Cluster c",
			then: func(f *fixture) { f.initialize() },
		},
		"control plane, as a server that joins": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig { return f.complete().machine("m", bootstrapv1.RoleJoin) },
			reason:  bootstrapv1.WaitingForControlPlaneReason, message: "control plane of Cluster c",
			then: func(f *fixture) { f.initialize() },
		},
		"control plane, as a server without an order": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig { return f.complete().machine("m", "no order") },
			reason:  bootstrapv1.WaitingForControlPlaneReason, message: "control plane of Cluster c",
			then: func(f *fixture) { f.initialize() },
		},
		"token": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig {
				f.createCAs()
				return f.machine("m", bootstrapv1.RoleInit)
			},
			reason: bootstrapv1.WaitingForTokenReason, message: "token of Cluster c", condition: bootstrapv1.TokenAvailableCondition,
			then: func(f *fixture) { f.createToken() },
		},
		"certificates": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig {
				f.createToken()
				return f.machine("m", bootstrapv1.RoleInit)
			},
			reason: bootstrapv1.WaitingForCertificatesReason, message: "certificate authorities of Cluster c",
			condition: bootstrapv1.CertificatesAvailableCondition,
			then:      func(f *fixture) { f.createCAs() },
		},
		"content": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig {
				return f.complete().initialize().machine("m", "worker", func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) {
					c.Spec.Files = []bootstrapv1.File{{Path: "/a", Content: "a"}, {Path: "/b", ContentFrom: fromSecret}}
				})
			},
			reason: bootstrapv1.WaitingForSecretReason, message: "Waiting for Secret content, referenced by spec.files[1].contentFrom.secret",
			then: func(f *fixture) {
				env.Create(f.t, envtest.Secret(f.cluster, "content", map[string]string{"key": ""}, opaque))
			},
		},
		"key of content": {
			prepare: func(f *fixture) *bootstrapv1.KThreesConfig {
				env.Create(f.t, envtest.Secret(f.cluster, "content", map[string]string{"other": "x"}, opaque, func(s *corev1.Secret) { s.Labels = nil }))
				return f.complete().initialize().machine("m", "worker", func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) {
					c.Spec.Files = []bootstrapv1.File{{Path: "/b", ContentFrom: fromSecret}}
				})
			},
			reason: bootstrapv1.WaitingForSecretReason, message: "Waiting for key key of Secret content",
			then: func(f *fixture) {
				secret := f.readSecret("content")
				f.update(secret, func() { secret.Data["key"] = []byte("x") })
			},
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			config := tt.prepare(f)
			f.mustReconcile(config)
			f.requireWaiting(config, tt.reason, tt.message)
			if tt.condition != "" {
				require.True(t, conditions.IsFalse(config, tt.condition))
				require.Equal(t, tt.reason, conditions.GetReason(config, tt.condition))
			}
			require.Equal(t, 1, strings.Count(strings.Join(f.events(), "\n"), "Normal "+tt.reason), "one event")

			f.counter.Reset()
			f.mustReconcile(config)
			require.Empty(t, f.counter.Writes(), "nothing is written while nothing changes")
			require.Empty(t, f.events())

			tt.then(f)
			f.mustReconcile(config)
			f.requireData(config)
			require.True(t, conditions.IsTrue(config, bootstrapv1.TokenAvailableCondition))
			require.True(t, conditions.IsTrue(config, bootstrapv1.CertificatesAvailableCondition))
		})
	}
}

func TestReconcile_RejectsSpecThatCannotBeRendered(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		change  func(*clusterv1.Machine, *bootstrapv1.KThreesConfig)
		message string
	}{
		"version": {
			func(m *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) { m.Spec.Version = "v1.36.3" },
			`spec.version of Machine m: "v1.36.3" is not a valid K3s version: write it as v1.36.5+k3s1`,
		},
		"content": {
			func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) {
				c.Spec.Files = []bootstrapv1.File{{Path: "/f", Content: "!", Encoding: bootstrapv1.Base64}}
			},
			"spec.files[0]: the content of file /f is not valid base64",
		},
		"owner": {
			func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) {
				c.Spec.Files = []bootstrapv1.File{{Path: "/f", Content: "c", Owner: "root root"}}
			},
			"spec.files[0]: the owner of file /f must be user:group",
		},
		"setting": {
			func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) {
				c.Spec.AgentConfig.ExtraConfig = bootstrapv1.ExtraConfig{"debug": apiextensionsv1.JSON{Raw: []byte(`"perhaps"`)}}
			},
			"spec.agentConfig.extraConfig: the value of debug must be true or false",
		},
		"setting that an agent doesn't know": {
			func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) {
				c.Spec.AgentConfig.ExtraConfig = bootstrapv1.ExtraConfig{"snapshoter": apiextensionsv1.JSON{Raw: []byte(`"native"`)}}
			},
			"spec.agentConfig.extraConfig: snapshoter is not a known setting, so the K3s agent would not start",
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			config := f.machine("m", "worker", tt.change)
			f.mustReconcile(config)
			f.requireWaiting(config, bootstrapv1.InvalidConfigReason, tt.message)
			require.Contains(t, strings.Join(f.events(), "\n"), "Warning InvalidConfig ")
		})
	}
}

func TestReconcile_ReportsInvalidTokenWithoutLeakingIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t).initialize()
	f.createCAs()
	env.Create(t, envtest.Secret(f.cluster, "c-token", map[string]string{"value": "K10" + serverToken}))
	config := f.machine("m", "worker")
	f.mustReconcile(config)
	f.requireWaiting(config, "TokenInvalid", "Secret c-token")
	require.NotContains(t, conditions.GetMessage(config, bootstrapv1.DataSecretAvailableCondition), serverToken)
	require.True(t, conditions.IsFalse(config, bootstrapv1.TokenAvailableCondition))
}

// A read error must never be treated as NotFound.
func TestReconcile_ErrorsAreReturned(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", "worker")
	f.mustReconcile(f.machine("other", "worker"))
	broken := errors.New("broken")
	for nth := 1; nth <= 40; nth++ {
		failing := envtest.FailOn(env.Client, envtest.Get, nth, broken)
		f.r.Client, f.r.APIReader = trimmed(failing, cachetrim.ForBootstrap), failing
		_, err := f.reconcile(config)
		if conditions.IsTrue(config, bootstrapv1.DataSecretAvailableCondition) {
			require.Greater(t, nth, 10, "every read was tried")
			return
		}
		require.ErrorIs(t, err, broken, "read %d", nth)
		require.Nil(t, f.secret(config))
	}
	require.Fail(t, "never succeeded")
}

func TestReconcile_CertificatesAndTokenAreNeverWritten(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for _, order := range []string{bootstrapv1.RoleInit, bootstrapv1.RoleJoin, "worker"} {
		f.mustReconcile(f.machine(order, order))
	}
	secrets := &corev1.SecretList{}
	require.NoError(t, env.Client.List(ctx, secrets, client.InNamespace(f.cluster.Namespace)))
	require.Empty(t, secrets.Items)

	f.complete().initialize()
	before := &corev1.SecretList{}
	require.NoError(t, env.Client.List(ctx, before, client.InNamespace(f.cluster.Namespace)))
	for _, order := range []string{bootstrapv1.RoleInit, bootstrapv1.RoleJoin, "worker"} {
		config := &bootstrapv1.KThreesConfig{Namespace: f.cluster.Namespace, Name: order}
		f.mustReconcile(config)
	}
	for i := range before.Items {
		require.Equal(t, before.Items[i].ResourceVersion, f.readSecret(before.Items[i].Name).ResourceVersion)
	}
}

func TestReconcile_PausedDoesNothing(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	f.update(f.cluster, func() { f.cluster.Spec.Paused = new(true) })
	config := f.machine("m", "worker")
	f.mustReconcile(config)
	require.True(t, conditions.IsTrue(config, clusterv1.PausedCondition))
	require.Nil(t, f.secret(config))
	f.counter.Reset()
	f.mustReconcile(config)
	require.Empty(t, f.counter.Writes())

	f.update(f.cluster, func() { f.cluster.Spec.Paused = new(false) })
	f.mustReconcile(config)
	f.mustReconcile(config)
	f.requireData(config)
	require.True(t, conditions.IsFalse(config, clusterv1.PausedCondition))
}

// Events of a Machine, a Cluster or a Secret lead to configs whatever their labels are.
func TestReconcile_LeavesConfigsOfAnotherInstanceAlone(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	f.r.WatchFilterValue = "mine"
	config := f.machine("m", "worker")
	for _, label := range []string{"", "another"} {
		f.update(config, func() { config.Labels[clusterv1.WatchLabel] = label })
		f.counter.Reset()
		f.mustReconcile(config)
		require.Empty(t, f.counter.Writes(), label)
	}
	f.update(config, func() { config.Labels[clusterv1.WatchLabel] = "mine" })
	f.mustReconcile(config)
	f.requireData(config)
}

func TestReconcile_WithoutOwnerOrClusterWaitsQuietly(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	orphan := &bootstrapv1.KThreesConfig{Namespace: f.cluster.Namespace, Name: "orphan"}
	env.Create(t, orphan)
	named := f.machine("other", "worker", func(m *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) { m.Spec.Bootstrap.ConfigRef.Name = "another" })
	lonely := f.machine("lonely", "worker", func(m *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) { m.Spec.ClusterName = "nowhere" })
	for _, config := range []*bootstrapv1.KThreesConfig{orphan, named, lonely} {
		f.counter.Reset()
		f.mustReconcile(config)
		require.Empty(t, f.counter.Writes(), config.Name)
		require.Nil(t, f.secret(config))
	}
	gone := &bootstrapv1.KThreesConfig{Namespace: f.cluster.Namespace, Name: "gone"}
	_, err := f.r.Reconcile(ctx, requestFor(gone.Namespace, gone.Name)[0])
	require.NoError(t, err)
	require.True(t, apierrors.IsNotFound(env.Client.Get(ctx, client.ObjectKeyFromObject(gone), gone)))
}

func TestReconcile_IgnoresConfigDeletedDuringReconcile(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	config := f.machine("m", "worker")
	// The first patch sets the condition Paused.
	f.r.Client = envtest.Before(env.Client, envtest.Patch, 2, func(envtest.Call) error { return env.Client.Delete(ctx, config) })
	for range 2 {
		_, err := f.r.Reconcile(ctx, requestFor(config.Namespace, config.Name)[0])
		require.NoError(t, err)
	}
	require.True(t, apierrors.IsNotFound(env.Client.Get(ctx, client.ObjectKeyFromObject(config), config)))
}
