package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

const machineToken = "abcdef.0123456789abcdef"

func perMachine(_ *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
	config.Spec.JoinToken = bootstrapv1.PerMachineJoinToken
}

// createJoinSecret creates the join Secret of Machine w as the control plane provider does, and returns the CA hash on it.
func (f *fixture) createJoinSecret(change func(*corev1.Secret)) string {
	f.t.Helper()
	machine := envtest.Machine(f.cluster, "w")
	env.Refresh(f.t, machine)
	secret, err := joinsecret.Generate(machine)
	require.NoError(f.t, err)
	hash, err := k3s.CAHash([]byte(f.serverCA.cert + f.root.cert))
	require.NoError(f.t, err)
	secret.Data[joinsecret.Key], secret.Annotations = []byte(machineToken), map[string]string{bootstrapv1.JoinCAHashAnnotation: hash}
	change(secret)
	env.Create(f.t, secret)
	return hash
}

func TestReconcile_PerMachineWorkerGetsOnlyItsOwnToken(t *testing.T) {
	t.Parallel()
	for name, createSharedToken := range map[string]func(*fixture){
		"verified shared token": (*fixture).createToken,
		"unverified shared token": func(f *fixture) {
			env.Create(f.t, envtest.Secret(f.cluster, "c-token", map[string]string{"value": serverToken, "agent-token": agentToken}))
		},
		"no shared token": func(*fixture) {},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t).initialize()
			f.createCAs()
			createSharedToken(f)
			config := f.machine("w", "worker", perMachine)
			f.mustReconcile(config)
			f.requireWaiting(config, bootstrapv1.WaitingForTokenReason, "Waiting for the control plane provider to create Secret w-k3s-join")
			assert.True(t, conditions.IsFalse(config, bootstrapv1.TokenAvailableCondition))

			hash := f.createJoinSecret(func(*corev1.Secret) {})
			f.mustReconcile(config)
			data := f.requireData(config)
			assert.Equal(t, "K10"+hash+"::"+machineToken, data.config["token"])
			assert.NotContains(t, data.all(), agentToken)
			assert.NotContains(t, data.all(), serverToken)
			assert.NotContains(t, data.all(), "::node:")
		})
	}
}

func TestReconcile_PerMachineWorkerRefusesAnUnusableJoinSecret(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change          func(*corev1.Secret)
		reason, message string
	}{
		"no CA hash": {func(s *corev1.Secret) { s.Annotations = nil }, bootstrapv1.WaitingForCertificatesReason, "to verify the server CA in Secret c-ca"},
		"different CA hash": {
			func(s *corev1.Secret) { s.Annotations[bootstrapv1.JoinCAHashAnnotation] = strings.Repeat("0", 64) },
			bootstrapv1.WaitingForCertificatesReason, "to verify the server CA in Secret c-ca",
		},
		"previous Machine": {
			func(s *corev1.Secret) { s.OwnerReferences[0].UID = "previous" },
			bootstrapv1.ForeignSecretReason, "Secret w-k3s-join holds the join token of a previous Machine",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t).complete().initialize()
			config := f.machine("w", "worker", perMachine)
			f.createJoinSecret(tc.change)
			f.mustReconcile(config)
			f.requireWaiting(config, tc.reason, tc.message)
		})
	}
}

func TestReconcile_RefusesPerMachineWhereItCannotWork(t *testing.T) {
	t.Parallel()
	for cause, create := range map[string]func(*fixture) *bootstrapv1.KThreesConfig{
		"K3s servers": func(f *fixture) *bootstrapv1.KThreesConfig { return f.machine("s", bootstrapv1.RoleJoin, perMachine) },
		"all instances of a MachinePool": func(f *fixture) *bootstrapv1.KThreesConfig {
			return f.poolConfig(f.machinePool(envtest.Version), "p", bootstrapv1.KThreesConfigSpec{JoinToken: bootstrapv1.PerMachineJoinToken})
		},
		"only a KThreesControlPlane": func(f *fixture) *bootstrapv1.KThreesConfig {
			f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneRef.Kind = "OtherControlPlane" })
			return f.machine("w", "worker", perMachine)
		},
		"a server has enable-bootstrap-token-auth=false": func(f *fixture) *bootstrapv1.KThreesConfig {
			f.machine("s", bootstrapv1.RoleJoin, withSpec(func(s *bootstrapv1.KThreesConfigSpec) {
				s.ServerConfig.KubeAPIServerArg = []string{"enable-bootstrap-token-auth=false"}
			}))
			return f.machine("w", "worker", perMachine)
		},
		"the Machine's name is too long": func(f *fixture) *bootstrapv1.KThreesConfig {
			return f.machine(strings.Repeat("w", 245), "worker", perMachine)
		},
	} {
		t.Run(cause, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t).complete().initialize()
			config := create(f)
			f.mustReconcile(config)
			f.requireWaiting(config, bootstrapv1.InvalidConfigReason, "spec.joinToken cannot be PerMachine, because "+cause)
		})
	}
}

func TestReconcile_RefusesTheNameOfAJoinSecret(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("w-k3s-join", "worker")
	f.mustReconcile(config)
	f.requireWaiting(config, bootstrapv1.ForeignSecretReason, "names that end in -k3s-join are reserved")
}

func TestReconcile_AnExistingPoolKeepsTheNameOfAJoinSecret(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	pool := f.machinePool("v1.35.1+k3s1")
	f.update(pool, func() { pool.Spec.Template.Spec.Bootstrap.ConfigRef.Name = "p-k3s-join" })
	config := f.poolConfig(pool, "p-k3s-join", bootstrapv1.KThreesConfigSpec{})
	env.Create(t, withOwner(envtest.Secret(f.cluster, config.Name, map[string]string{"value": "from an earlier release"}), config))
	f.mustReconcile(config)
	assert.True(t, conditions.IsTrue(config, bootstrapv1.DataSecretAvailableCondition))
	assert.True(t, conditions.IsTrue(config, bootstrapv1.TokenAvailableCondition))
}

func TestWorkerSpec_IgnoresAWrittenOutSharedJoinToken(t *testing.T) {
	assert.Equal(t, workerSpec(bootstrapv1.KThreesConfigSpec{}), workerSpec(bootstrapv1.KThreesConfigSpec{JoinToken: bootstrapv1.SharedJoinToken}))
}
