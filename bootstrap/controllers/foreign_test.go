package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func newForeignFixture(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t).initialize()
	f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneRef.Kind = "K3kControlPlane" })
	return f
}

func TestReconcile_WorkerOfADifferentProviderNeedsOnlyTheToken(t *testing.T) {
	t.Parallel()
	full := "K10" + strings.Repeat("a", 64) + "::node:password"
	for name, tc := range map[string]struct {
		data         map[string]string
		cluster      string
		want, reason string
	}{
		"short form":        {data: map[string]string{"value": "an-example-join-token"}, cluster: "c", want: "an-example-join-token"},
		"copied file":       {data: map[string]string{"value": full + "\r\n"}, want: full},
		"agent token":       {data: map[string]string{"value": serverToken, "agent-token": agentToken}, cluster: "c", want: agentToken},
		"wrong key":         {data: map[string]string{"token": serverToken}, cluster: "c", reason: controlplanev1.TokenInvalidReason},
		"different cluster": {data: map[string]string{"value": serverToken}, cluster: "d", reason: bootstrapv1.ForeignSecretReason},
	} {
		t.Run(name, func(t *testing.T) {
			f := newForeignFixture(t)
			worker := f.machine("worker", "worker")
			f.mustReconcile(worker)
			f.requireWaiting(worker, bootstrapv1.WaitingForTokenReason, "Waiting for the token")
			secret := envtest.Secret(f.cluster, "c-token", tc.data, func(s *corev1.Secret) { s.Labels[clusterv1.ClusterNameLabel] = tc.cluster })
			env.Create(t, secret)
			version := secret.ResourceVersion

			f.mustReconcile(worker)

			if tc.reason != "" {
				f.requireWaiting(worker, tc.reason, "Secret c-token")
			} else {
				require.Equal(t, tc.want, f.requireData(worker).config["token"])
			}
			env.Refresh(t, secret)
			require.Equal(t, version, secret.ResourceVersion)
		})
	}
}

func TestReconcile_PoolOfADifferentProviderFollowsTheToken(t *testing.T) {
	t.Parallel()
	f := newForeignFixture(t)
	secret := envtest.Secret(f.cluster, "c-token", map[string]string{"value": "first-token"})
	env.Create(t, secret)
	_, pool := f.usedPool(bootstrapv1.KThreesConfigSpec{})
	f.update(secret, func() { secret.Data["value"] = []byte("second-token") })

	f.mustReconcile(pool)

	require.Equal(t, "second-token", f.requireData(pool).config["token"])
}

func TestReconcile_ServerOfADifferentProviderStillNeedsTheCAs(t *testing.T) {
	t.Parallel()
	f := newForeignFixture(t)
	f.createToken()
	server := f.machine("server", bootstrapv1.RoleJoin)

	f.mustReconcile(server)

	f.requireWaiting(server, bootstrapv1.WaitingForCertificatesReason, "certificate authorities")
}
