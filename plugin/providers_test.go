package plugin_test

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/providers"
)

// The tests in this file are not parallel, because commands list the providers' Deployments in all namespaces.

const staleWarning = "The status may be outdated, because provider control-plane-k3s has not renewed its Lease since "

// shard is a control plane provider for a fixture's namespace. Its Pod is ready, and its Lease is valid for a minute.
type shard struct {
	t          *testing.T
	deployment *appsv1.Deployment
	lease      *coordinationv1.Lease
	once       sync.Once
}

// addShard returns a provider that has just renewed its Lease for the last time, as if its host had failed.
func (f *fixture) addShard(t *testing.T) *shard {
	t.Helper()
	s := &shard{t: t, deployment: providers.Deployment(t, "control-plane-k3s")}
	s.deployment.Namespace = f.cluster.Namespace
	manager := &s.deployment.Spec.Template.Spec.Containers[0]
	manager.Args = append(manager.Args, "--namespace="+f.cluster.Namespace, "--leader-elect-retry-period=300ms")
	// The provider's clock is a day ahead.
	renewed := time.Now().Add(24 * time.Hour)
	s.lease = &coordinationv1.Lease{Namespace: f.cluster.Namespace, Name: "capk3s-control-plane", Spec: coordinationv1.LeaseSpec{
		HolderIdentity: new("pod_id"), LeaseDurationSeconds: new(int32(60)),
		AcquireTime: &metav1.MicroTime{Time: renewed.Add(-time.Hour)}, RenewTime: &metav1.MicroTime{Time: renewed},
	}}
	createUntilCleanup(t, s.deployment)
	createUntilCleanup(t, s.lease)
	s.deployment.Status = appsv1.DeploymentStatus{ObservedGeneration: 1, Replicas: 1, ReadyReplicas: 1}
	require.NoError(t, env.Client.Status().Update(t.Context(), s.deployment))
	return s
}

func createUntilCleanup(t *testing.T, object client.Object) {
	t.Helper()
	require.NoError(t, env.Client.Create(t.Context(), object))
	t.Cleanup(func() { assert.NoError(t, client.IgnoreNotFound(env.Client.Delete(context.Background(), object))) })
}

// resume renews the Lease until the test ends. Its argument lets [fixture.runWatched] call it.
func (s *shard) resume(context.CancelFunc) {
	s.once.Do(func() {
		var renewals sync.WaitGroup
		s.t.Cleanup(renewals.Wait)
		renewals.Go(func() {
			wait.UntilWithContext(s.t.Context(), func(ctx context.Context) {
				s.lease.Spec.RenewTime.Time = s.lease.Spec.RenewTime.Add(100 * time.Millisecond)
				if err := env.Client.Update(ctx, s.lease); ctx.Err() == nil {
					assert.NoError(s.t, err)
				}
			}, 100*time.Millisecond)
		})
	})
}

// warned is the part of a JSON result that describes the providers.
type warned struct {
	ProviderProblem, Result string
	Warnings                []string
	Complete                bool
}

func TestCommands_DoNotTrustTheStatusOfAStoppedProvider(t *testing.T) {
	for name, test := range map[string]func(*testing.T){
		"status": statusWarnsFirst, "rollout status": rolloutStatusWaits, "upgrade": upgradeWaits, "restore": restoreWaits, "token rotate": rotationWaits,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t)
		})
	}
}

func statusWarnsFirst(t *testing.T) {
	f := newFixture(t)
	provider := f.addShard(t)
	var r ran
	require.Eventually(t, func() bool {
		r = f.run(t, "status", "c")
		return strings.HasPrefix(r.out, "Warning: "+staleWarning)
	}, 30*time.Second, 200*time.Millisecond)
	assert.Zero(t, r.code)
	assert.Equal(t, 1, strings.Count(r.out, staleWarning))
	result, _ := runJSON[warned](t, f, "status", "c")
	assert.Contains(t, result.ProviderProblem, staleWarning)
	assert.Contains(t, result.Warnings, result.ProviderProblem)

	tenant := f.limited(t, rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}})
	result, r = runJSON[warned](t, tenant, "status", "c")
	assert.Zero(t, result, r.err)
	assert.Regexp(t, "^Warning: a lost cluster may still appear to be available", f.run(t, "restore", "--all", "--from", "latest").err)

	provider.resume(nil)
	require.Eventually(t, func() bool { return !strings.Contains(f.run(t, "status", "c").out, staleWarning) }, 30*time.Second, 200*time.Millisecond)
}

func rolloutStatusWaits(t *testing.T) {
	f := newFixture(t)
	f.finishRollout(t)
	provider := f.addShard(t)
	r := f.run(t, "rollout", "status", "c", "--timeout=100ms")
	assert.Equal(t, 1, r.code)
	assert.NotContains(t, r.out, "successfully")
	assert.Regexp(t, "^Warning: "+staleWarning+".*\nError: timed out .*\n"+staleWarning, r.err)

	// A single reading has only the API server's times, which are in whole seconds.
	var result warned
	require.Eventually(t, func() bool {
		result, r = runJSON[warned](t, f, "rollout", "status", "c", "--watch=false")
		return !result.Complete
	}, 30*time.Second, 200*time.Millisecond)
	assert.Zero(t, r.code)
	assert.Contains(t, result.ProviderProblem, staleWarning)

	r = f.runWatched(t, staleWarning, provider.resume, "rollout", "status", "c")
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, "successfully rolled out")
}

func upgradeWaits(t *testing.T) {
	f := newFleet(t, "a")
	f.startControllers(t)
	provider := f.addShard(t)
	for _, version := range []string{older, newer} {
		result, r := runJSON[upgrade](t, f.fixture, "upgrade", "a", "--version", version, "--timeout=2s")
		assert.Equal(t, 1, r.code)
		assert.Regexp(t, "^Warning: "+staleWarning, r.err)
		assert.Contains(t, result.message("a"), "not healthy after 2s: "+staleWarning)
	}
	result, _ := runJSON[upgrade](t, f.fixture, "upgrade", "a", "--version", older, "--dry-run")
	assert.Equal(t, "Upgrading", result.states()["a"])
	assert.Equal(t, "Waiting for the providers to confirm the result", result.message("a"), "the version is unchanged")

	r := f.runWatched(t, staleWarning, provider.resume, "upgrade", "a", "--version", newer)
	assert.Zero(t, r.code, r.err)
}

func restoreWaits(t *testing.T) {
	f := newFixture(t)
	f.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "s", RequestedAt: ago(time.Hour)}
	require.NoError(t, env.Client.Update(t.Context(), f.controlPlane))
	f.report(t, controlplanev1.RestoringReason, "is restoring")
	provider := f.addShard(t)
	confirming := false
	r := f.runWatched(t, "/c: ", func(context.CancelFunc) {
		if confirming {
			provider.resume(nil)
			return
		}
		confirming = true
		f.report(t, controlplanev1.RestoredReason, "has ended")
	}, "restore", "c", "--from", "s")
	assert.Zero(t, r.code, r.err)
	assert.Regexp(t, "(?s)Warning: "+staleWarning+".*/c: Waiting for the providers to confirm the result\n.*/c: has ended", r.err)
}

func rotationWaits(t *testing.T) {
	f := newRotatableFixture(t)
	f.requestRotation(t, ago(time.Hour))
	f.reportRotation(t, controlplanev1.TokenRotationCleaningUp, "")
	provider := f.addShard(t)
	result, r := runJSON[warned](t, f, "token", "rotate", "c", "--wait=false", "--timeout=6s")
	assert.Equal(t, 1, r.code)
	assert.Contains(t, result.ProviderProblem, staleWarning)
	assert.Regexp(t, "Error: timed out .*\n"+staleWarning, r.err)
	assert.Regexp(t, "^Warning: "+staleWarning, f.run(t, "token", "rotate", "c", "--dry-run").err)

	r = f.runWatched(t, "\n", func(context.CancelFunc) {
		if f.controlPlane.Status.Token.Rotation.Phase == controlplanev1.TokenRotationCompleted {
			provider.resume(nil)
		} else if f.controlPlane.Status.Token.Rotation.Message != "" {
			f.reportRotation(t, controlplanev1.TokenRotationCompleted, "")
		} else {
			f.reportRotation(t, controlplanev1.TokenRotationCleaningUp, "is cleaning up")
		}
	}, "token", "rotate", "c")
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, "Waiting for the providers to confirm the result")
	assert.Contains(t, r.out, "Completed")
}

func TestStatus_WarnsIfTheProvidersLackTheirCertManager(t *testing.T) {
	f := newFixture(t)
	provider := f.addShard(t)
	warns := func() bool { return strings.Contains(f.run(t, "status", "c").out, "cert-manager is not installed") }
	assert.False(t, warns(), "the providers have a different source of certificates")

	webhooks := &admissionv1.ValidatingWebhookConfiguration{}
	providers.Object(t, "control-plane-k3s", "ValidatingWebhookConfiguration", webhooks)
	createUntilCleanup(t, webhooks)
	assert.True(t, warns())

	service := &corev1.Service{}
	providers.Object(t, "control-plane-k3s", "Service", service)
	service.Namespace, service.Annotations = f.cluster.Namespace, map[string]string{"need-a-cert.cattle.io/secret-name": "certificate"}
	createUntilCleanup(t, service)
	assert.False(t, warns(), "Rancher issues the certificate")
	require.NoError(t, env.Client.Delete(t.Context(), service))

	// These are the labels in cert-manager's release.
	certManager := &appsv1.Deployment{
		Spec:      provider.deployment.Spec,
		Namespace: f.cluster.Namespace, Name: "cert-manager",
		Labels: map[string]string{"app.kubernetes.io/name": "cert-manager", "app.kubernetes.io/component": "controller"},
	}
	createUntilCleanup(t, certManager)
	assert.False(t, warns())
}
