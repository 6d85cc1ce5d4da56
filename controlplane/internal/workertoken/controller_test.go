package workertoken

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestReconcile_TokenIsValidOnlyWhileTheWorkerJoins(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.setInitialized(metav1.ConditionFalse)
	f.reconcile(bootstrapv1.WaitingForControlPlaneReason)
	require.Nil(t, f.secret())

	f.setInitialized(metav1.ConditionTrue)
	f.reconcile(bootstrapv1.JoinTokenCreatedReason)
	token := f.token()
	assert.True(t, metav1.IsControlledBy(f.secret(), f.machine))
	assert.Nil(t, f.remote(), "the Machine has no bootstrap data yet")
	f.requireRest(bootstrapv1.JoinTokenCreatedReason)

	f.giveData()
	assert.Equal(t, 5*time.Minute, f.reconcile(bootstrapv1.JoinTokenValidReason))
	assert.Equal(t, corev1.SecretTypeBootstrapToken, f.remote().Type)
	assert.Equal(t, map[string][]byte{
		"token-id": []byte(token.ID), "token-secret": []byte(token.Secret), "expiration": []byte("2030-01-01T12:15:00Z"),
		"usage-bootstrap-authentication": []byte("true"), "auth-extra-groups": []byte("system:bootstrappers:k3s:default-node-token"),
		"description": []byte("Join token of Machine " + f.machine.Namespace + "/w"),
	}, f.remote().Data)

	f.restart(env.Client, env.Client)
	f.skip(time.Minute)
	assert.Equal(t, 4*time.Minute, f.reconcile(bootstrapv1.JoinTokenValidReason))
	assert.Empty(t, append(f.cached.Writes(), f.workload.Writes()...), "between two extensions")

	f.giveNode()
	f.reconcile(bootstrapv1.JoinTokenRevokedReason)
	assert.Nil(t, f.remote())
	assert.Equal(t, token, f.token())
	f.requireRest(bootstrapv1.JoinTokenRevokedReason)

	events := f.events()
	assert.Len(t, events, 4, "one for each reason")
	for _, event := range events {
		assert.NotContains(t, event, token.Secret)
	}
}

func TestReconcile_SlowBootKeepsTheTokenValidForTwoHours(t *testing.T) {
	t.Parallel()
	f := newFixture(t).booting()
	for f.clock.Since(start) < 115*time.Minute {
		f.skip(5 * time.Minute)
		f.reconcile(bootstrapv1.JoinTokenValidReason)
		f.requireValidFor(15 * time.Minute)
	}
	f.skip(10 * time.Minute)
	f.skip(f.reconcile(bootstrapv1.JoinTokenValidReason))
	f.reconcile(bootstrapv1.JoinTokenExpiredReason)
	f.requireValidFor(0)
	f.requireRest(bootstrapv1.JoinTokenExpiredReason)

	f.reopen()
	f.reconcile(bootstrapv1.JoinTokenValidReason)
	f.requireValidFor(15 * time.Minute)
	f.giveNode()
	f.reconcile(bootstrapv1.JoinTokenRevokedReason)
	assert.Nil(t, f.remote(), "joining ends the reopened period")
}

func TestReconcile_WaitingForAHostDoesNotUseUpTheTimeToJoin(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.reconcile(bootstrapv1.JoinTokenCreatedReason)
	f.giveData()
	for range maxExtensions + 3 {
		f.skip(f.reconcile(bootstrapv1.JoinTokenValidReason))
	}
	f.provision()
	for provisioned := f.clock.Now(); f.clock.Since(provisioned) < time.Hour; {
		f.skip(f.reconcile(bootstrapv1.JoinTokenValidReason))
	}
	f.requireValidFor(10 * time.Minute)
}

func TestReconcile_InterruptedJoinGetsTheSameTokenAgain(t *testing.T) {
	t.Parallel()
	for name, interrupt := range map[string]func(*fixture){
		"pause": func(f *fixture) {
			f.pause(true)
			f.skip(24 * time.Hour)
			f.requireRest(bootstrapv1.JoinTokenValidReason)
			f.pause(false)
		},
		"outage": func(f *fixture) {
			f.disconnect()
			for range maxExtensions + 1 {
				f.skip(time.Hour)
				assert.Equal(f, retryInterval, f.reconcile(bootstrapv1.WaitingForWorkloadClusterReason))
			}
			f.restart(env.Client, env.Client)
		},
		"move":             func(f *fixture) { f.skip(24 * time.Hour); f.move() },
		"snapshot restore": func(*fixture) {},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t).booting()
			token := f.token()
			f.remove(f.remote())
			interrupt(f)
			f.reconcile(bootstrapv1.JoinTokenValidReason)
			f.requireValidFor(15 * time.Minute)
			assert.Equal(t, token, f.token())
			assert.True(t, metav1.IsControlledBy(f.secret(), f.machine))
		})
	}
}

func TestReconcile_MoveKeepsAJoinedTokenRevoked(t *testing.T) {
	t.Parallel()
	f := newFixture(t).joined()
	f.move()
	require.False(t, f.machine.Status.NodeRef.IsDefined())
	f.reconcile(bootstrapv1.JoinTokenRevokedReason)
	assert.Empty(t, f.workload.Calls())
	assert.True(t, metav1.IsControlledBy(f.secret(), f.machine))
}

func TestReconcile_ReopensTheTokenOfALockedOutWorker(t *testing.T) {
	t.Parallel()
	f := newFixture(t).joined()
	f.events()
	f.updateStatus(f.machine, func() { deleteNode(f.machine) })
	f.reconcile(bootstrapv1.WorkerLockedOutReason)
	assert.Contains(t, f.message(), "machine w bootstrap.cluster.x-k8s.io/k3s-reopen-join-token=$(date -u +%FT%TZ)")
	assert.Equal(t, []string{"Warning WorkerLockedOut " + f.message()}, f.events())
	assert.True(t, conditions.Has(f.machine, clusterv1.MachineNodeReadyCondition), "other conditions are kept")
	f.requireRest(bootstrapv1.WorkerLockedOutReason)

	f.reopen()
	f.skip(f.reconcile(bootstrapv1.JoinTokenValidReason))
	f.reconcile(bootstrapv1.JoinTokenValidReason)
	f.requireValidFor(10 * time.Minute)

	f.update(f.machine, func() { f.machine.Annotations = nil })
	f.reconcile(bootstrapv1.WorkerLockedOutReason)
	assert.Nil(t, f.remote())
}

func TestReconcile_RevokesTheToken(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*fixture){
		"Machine is being deleted": func(f *fixture) {
			f.update(f.machine, func() { f.machine.Finalizers = []string{clusterv1.MachineFinalizer} })
			f.remove(f.machine)
		},
		"joinToken was changed after rendering": func(f *fixture) {
			f.update(f.config, func() { f.config.Spec.JoinToken = bootstrapv1.SharedJoinToken })
			f.giveNode()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t).booting()
			change(f)
			f.reconcile(bootstrapv1.JoinTokenRevokedReason)
			assert.Nil(t, f.remote())
		})
	}
}

func TestReconcile_KeepsTheCAHashCurrentUntilRendering(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for _, step := range []struct{ hash, reason string }{
		{"", bootstrapv1.WaitingForCertificatesReason}, {"a", bootstrapv1.JoinTokenCreatedReason}, {"b", bootstrapv1.JoinTokenCreatedReason},
	} {
		f.recordCAHash(step.hash)
		f.reconcile(step.reason)
		assert.Equal(t, step.hash, f.secret().Annotations[bootstrapv1.JoinCAHashAnnotation])
	}
}

func TestReconcile_IgnoresOtherMachines(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*fixture){
		"config of an earlier release": func(f *fixture) { f.update(f.config, func() { f.config.Annotations = nil }) },
		"shared token":                 func(f *fixture) { f.update(f.config, func() { f.config.Spec.JoinToken = bootstrapv1.SharedJoinToken }) },
		"no config":                    func(f *fixture) { f.remove(f.config) },
		"no Cluster":                   func(f *fixture) { f.remove(f.cluster) },
		"server": func(f *fixture) {
			f.update(f.machine, func() { f.machine.Labels[clusterv1.MachineControlPlaneLabel] = "" })
		},
		"paused Machine": func(f *fixture) {
			f.update(f.machine, func() { f.machine.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} })
		},
		"different control plane": func(f *fixture) { f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneRef.Kind = "Other" }) },
		"different watch filter":  func(f *fixture) { f.r.WatchFilterValue = "a" },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t)
			change(f)
			assert.Zero(t, f.reconcile(""))
			assert.Empty(t, f.cached.Writes())
			assert.Empty(t, f.uncached.Calls())
		})
	}
}

func TestReconcile_LostSecretIsReplacedOnlyBeforeRendering(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.reconcile(bootstrapv1.JoinTokenCreatedReason)
	f.remove(f.secret())
	f.reconcile(bootstrapv1.JoinTokenCreatedReason)

	f.remove(f.secret())
	f.updateStatus(f.config, func() { f.config.Status.DataSecretName = "w" })
	f.reconcile(bootstrapv1.JoinTokenLostReason)
	f.giveData()
	f.reconcile(bootstrapv1.JoinTokenLostReason)

	f.giveNode()
	f.reconcile("")
	f.requireRest("")
	f.reopen()
	f.reconcile(bootstrapv1.JoinTokenLostReason)
	assert.Nil(t, f.secret())
}

func TestReconcile_NeverChangesAForeignSecret(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	foreign := envtest.Secret(f.cluster, "w-k3s-join", map[string]string{"token": "abcdef.0123456789abcdef"})
	env.Create(t, foreign)
	assert.Equal(t, retryInterval, f.reconcile(bootstrapv1.ForeignSecretReason))
	assert.Equal(t, foreign.ResourceVersion, f.secret().ResourceVersion)
}

func TestReconcile_NeverChangesAForeignTokenWithTheSameID(t *testing.T) {
	t.Parallel()
	f := newFixture(t).booting()
	foreign := f.remote()
	f.update(foreign, func() { foreign.Data["token-secret"] = []byte("0123456789abcdef") })
	f.skip(5 * time.Minute)
	f.reconcile(bootstrapv1.JoinTokenConflictReason)
	f.giveNode()
	f.reconcile(bootstrapv1.JoinTokenRevokedReason)
	assert.Equal(t, foreign, f.remote())
}
