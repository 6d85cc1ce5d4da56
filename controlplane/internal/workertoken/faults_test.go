package workertoken

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// crashing returns a client that fails every write once *remaining writes have succeeded. *remaining is then negative.
func crashing(remaining *int) client.WithWatch {
	unlessCrashed := func(write func() error) error {
		if *remaining--; *remaining < 0 {
			return errors.New("crashed")
		}
		return write()
	}
	return interceptor.NewClient(env.Client, interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			return unlessCrashed(func() error { return c.Create(ctx, o, opts...) })
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			return unlessCrashed(func() error { return c.Patch(ctx, o, p, opts...) })
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
			return unlessCrashed(func() error { return c.Delete(ctx, o, opts...) })
		},
		SubResourcePatch: func(ctx context.Context, c client.Client, _ string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
			return unlessCrashed(func() error { return c.Status().Patch(ctx, o, p, opts...) })
		},
	})
}

func TestReconcile_RecoversFromACrashBeforeAnyWrite(t *testing.T) {
	t.Parallel()
	steps := []struct {
		change func(*fixture)
		reason string
		// validFor is zero if the workload cluster must not have the token.
		validFor time.Duration
	}{
		{func(*fixture) {}, bootstrapv1.JoinTokenCreatedReason, 0},
		{(*fixture).giveData, bootstrapv1.JoinTokenValidReason, lifetime},
		{func(f *fixture) { f.skip(extensionInterval) }, bootstrapv1.JoinTokenValidReason, lifetime},
		{(*fixture).giveNode, bootstrapv1.JoinTokenRevokedReason, 0},
		{(*fixture).reopen, bootstrapv1.JoinTokenValidReason, lifetime},
		{func(f *fixture) { f.update(f.machine, func() { f.machine.Annotations = nil }) }, bootstrapv1.JoinTokenRevokedReason, 0},
	}
	for writes, crashed := 0, true; crashed; writes++ {
		f, remaining := newFixture(t), writes
		crashed = false
		f.restart(crashing(&remaining), crashing(&remaining))
		tokens := map[string]bool{}
		for _, step := range steps {
			step.change(f)
			if _, err := f.tryReconcile(); remaining >= 0 {
				require.NoError(t, err)
			} else if !crashed {
				crashed = true
				f.requireExpiryIsRecorded()
				f.restart(env.Client, env.Client)
			}
			f.reconcile(step.reason)
			tokens[f.token().Value()] = true
			if step.validFor == 0 {
				require.Nil(t, f.remote(), "after a crash at write %d", writes)
			} else {
				f.requireValidFor(step.validFor)
			}
		}
		require.Len(t, tokens, 1)
		f.requireRest(bootstrapv1.JoinTokenRevokedReason)
		require.True(t, crashed || writes > 15, "the scenario has only %d writes", writes)
	}
}

// requireExpiryIsRecorded checks that the token cannot outlive its recorded expiry, after which it would not be revoked.
func (f *fixture) requireExpiryIsRecorded() {
	f.Helper()
	if f.secret() == nil || f.remote() == nil {
		return
	}
	expires, err := time.Parse(time.RFC3339, string(f.remote().Data["expiration"]))
	require.NoError(f, err)
	require.False(f, expires.After(readState(f.secret()).Expires))
}

func TestReconcile_RecordsTheJoinWhileUnreachableAndStopsAtExpiry(t *testing.T) {
	t.Parallel()
	f := newFixture(t).booting()
	f.disconnect()
	f.giveNode()
	assert.Equal(t, retryInterval, f.reconcile(bootstrapv1.WaitingForWorkloadClusterReason))
	assert.Contains(t, f.message(), "to revoke the join token")
	f.move()
	f.disconnect()
	f.skip(lifetime)
	f.reconcile(bootstrapv1.JoinTokenRevokedReason)
	f.requireRest(bootstrapv1.JoinTokenRevokedReason)
	f.requireValidFor(0)
}

func TestReconcile_SendsNoRequestsAfterATimeout(t *testing.T) {
	t.Parallel()
	f := newFixture(t).booting()
	f.restart(env.Client, envtest.FailOn(env.Client, envtest.Get, 1, context.DeadlineExceeded))
	for range 3 {
		f.reconcile(bootstrapv1.WaitingForWorkloadClusterReason)
	}
	assert.Len(t, f.workload.Calls(), 1)
	assert.Len(t, f.r.outages.All(f.clock.Now()), 1, "other clusters are not affected")
	f.skip(retryInterval)
	f.reconcile(bootstrapv1.JoinTokenValidReason)
}

func TestReconcile_DoesNotRepeatTheMessageOfAWebhook(t *testing.T) {
	t.Parallel()
	const quoted = "the data of the Secret"
	denied := apierrors.NewForbidden(corev1.Resource("secrets"), "s", errors.New(quoted))
	f := newFixture(t)
	f.restart(envtest.FailOn(env.Client, envtest.Create, 1, denied), envtest.FailOn(env.Client, envtest.Create, 1, denied))
	_, err := f.tryReconcile()
	require.EqualError(t, err, "creating Secret w-k3s-join: the API server returned status 403 Forbidden")

	f.reconcile(bootstrapv1.JoinTokenCreatedReason)
	f.giveData()
	f.reconcile(bootstrapv1.WaitingForWorkloadClusterReason)
	assert.Contains(t, f.message(), "status 403 Forbidden")
	assert.NotContains(t, fmt.Sprint(f.events()), quoted)
}
