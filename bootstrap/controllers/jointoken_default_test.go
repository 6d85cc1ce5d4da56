package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/test/envtest"
)

const unlockDropIn = "/etc/systemd/system/k3s-agent.service.d/20-unlock.conf"

// withoutJoinToken removes the joinToken that the fixture gives a worker.
func (f *fixture) withoutJoinToken(config *bootstrapv1.KThreesConfig) *bootstrapv1.KThreesConfig {
	f.t.Helper()
	f.update(config, func() { config.Spec.JoinToken = "" })
	return config
}

func TestReconcile_NewWorkerGetsItsOwnTokenByDefault(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"KThreesControlPlane", "KThreesHostedControlPlane"} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t).complete().initialize()
			f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneRef.Kind = kind })
			config := f.withoutJoinToken(f.machine("w", "worker"))
			generation := config.Generation
			f.mustReconcile(config)
			f.requireWaiting(config, bootstrapv1.WaitingForTokenReason, "to create Secret w-k3s-join")
			assert.True(t, joinsecret.IsRequestedBy(config))
			assert.Contains(t, secretKeys(config), "w-k3s-join")

			hash := f.createJoinSecret(func(*corev1.Secret) {})
			f.mustReconcile(config)
			data := f.requireData(config)
			assert.Equal(t, "K10"+hash+"::"+machineToken, data.config["token"])
			assert.NotContains(t, data.all(), agentToken)
			assert.NotContains(t, data.all(), serverToken)
			assert.Contains(t, data.files, unlockDropIn)
			assert.Equal(t, generation, config.Generation, "the spec belongs to the template")

			// A move or a backup drops the status, possibly before the Machine references the data.
			f.updateStatus(config, func() { config.Status = bootstrapv1.KThreesConfigStatus{ObservedGeneration: 1} })
			f.mustReconcile(config)
			assert.Equal(t, data.raw, f.requireData(config).raw)
		})
	}
}

func TestReconcile_WorkerWithItsOwnTokenMayNotExposeTheClustersToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.withoutJoinToken(f.machine("w", "worker", withSpec(func(s *bootstrapv1.KThreesConfigSpec) {
		s.AgentConfig.NodeLabels = []string{"t=" + serverToken}
	})))
	f.createJoinSecret(func(*corev1.Secret) {})
	f.mustReconcile(config)
	f.requireWaiting(config, bootstrapv1.InvalidConfigReason, "nodeLabels[0] appears to contain a join token")
}

func TestReconcile_DefaultsToTheSharedTokenElsewhere(t *testing.T) {
	t.Parallel()
	withoutBootstrapTokens := bootstrapv1.ServerConfig{KubeAPIServerArg: []string{"enable-bootstrap-token-auth=false"}}
	on := func(kind string) func(*fixture) *bootstrapv1.KThreesConfig {
		return func(f *fixture) *bootstrapv1.KThreesConfig {
			return f.withoutJoinToken(f.machine("w", "worker", func(m *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) { m.Spec.InfrastructureRef.Kind = kind }))
		}
	}
	for name, create := range map[string]func(*fixture) *bootstrapv1.KThreesConfig{
		"KThreesSSHMachine": on("KThreesSSHMachine"),
		"RemoteMachine":     on("RemoteMachine"),
		"server":            func(f *fixture) *bootstrapv1.KThreesConfig { return f.machine("s", bootstrapv1.RoleJoin) },
		"long name": func(f *fixture) *bootstrapv1.KThreesConfig {
			return f.withoutJoinToken(f.machine(strings.Repeat("w", 245), "worker"))
		},
		"different control plane": func(f *fixture) *bootstrapv1.KThreesConfig {
			f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneRef.Kind = "OtherControlPlane" })
			return f.withoutJoinToken(f.machine("w", "worker"))
		},
		"servers without bootstrap tokens": func(f *fixture) *bootstrapv1.KThreesConfig {
			f.machine("s", bootstrapv1.RoleJoin, withSpec(func(s *bootstrapv1.KThreesConfigSpec) { s.ServerConfig = withoutBootstrapTokens }))
			return f.withoutJoinToken(f.machine("w", "worker"))
		},
		"MachinePool with a copied annotation": func(f *fixture) *bootstrapv1.KThreesConfig {
			config := f.poolConfig(f.machinePool(envtest.Version), "p", bootstrapv1.KThreesConfigSpec{})
			f.update(config, func() { config.Annotations = map[string]string{bootstrapv1.DefaultJoinTokenAnnotation: "PerMachine"} })
			return config
		},
		"Shared, set while waiting for the token": func(f *fixture) *bootstrapv1.KThreesConfig {
			config := f.withoutJoinToken(f.machine("w", "worker"))
			f.mustReconcile(config)
			f.update(config, func() { config.Spec.JoinToken = bootstrapv1.SharedJoinToken })
			return config
		},
		"rendered by an earlier release": func(f *fixture) *bootstrapv1.KThreesConfig {
			config := f.withoutJoinToken(f.used("w", "worker"))
			f.updateStatus(config, func() { config.Status = bootstrapv1.KThreesConfigStatus{ObservedGeneration: 1} })
			return config
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t).complete().initialize()
			config := create(f)
			f.mustReconcile(config)
			require.Equal(t, config.Name, config.Status.DataSecretName, "there is no join Secret, so only the shared token yields data")
			assert.NotContains(t, config.Annotations, bootstrapv1.DefaultJoinTokenAnnotation)
			assert.NotContains(t, string(f.secret(config).Data["value"]), unlockDropIn)
		})
	}
}
