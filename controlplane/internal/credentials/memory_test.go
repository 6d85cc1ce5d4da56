package credentials

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestSupervisor_ReusesTheClientWhileItIsValid(t *testing.T) {
	f := newFixture(t)
	set := f.reconcile(t).Certificates
	get := func() *k3s.Supervisor {
		supervisor, err := f.Memory.Supervisor(f.Cluster, set, f.Record, f.Now)
		require.NoError(t, err)
		return supervisor
	}

	first := get()
	assert.Same(t, first, get())

	f.Cluster.Spec.ControlPlaneEndpoint = newFixture(t).Cluster.Spec.ControlPlaneEndpoint
	moved := get()
	assert.NotSame(t, first, moved, "the endpoint changed")

	f.Now = f.Now.Add(certs.SupervisorCertificateTTL)
	renewed := get()
	assert.NotSame(t, moved, renewed, "the certificate expired")

	set = newFixture(t).reconcile(t).Certificates
	assert.NotSame(t, renewed, get(), "the CAs changed")
}

// A snapshot from before a rotation restores the previous CAs, whose root may be user-supplied.
func TestTrustedServerCAs_IncludeTheRootWhileServersMayUsePreviousCAs(t *testing.T) {
	// The operator's own root is always trusted, so only a user-supplied root shows the difference.
	f := newFixture(t)
	generated := f.reconcile(t).Certificates
	f.deleteSecret(t, certs.Root.SecretName(f.Cluster.Name))
	supplied, err := certs.Lookup(t.Context(), f.Client, f.key())
	require.NoError(t, err)
	require.NotEqual(t, string(supplied.ServerCABundle()), string(supplied.TrustedServerCAs()))

	for _, set := range []*certs.Set{generated, supplied} {
		for name, tc := range map[string]struct {
			record initialization.Record
			want   []byte
		}{
			"during a rotation": {initialization.Record{Served: true, FormerCAs: []string{"m0"}}, set.ServerCABundle()},
			"during a restore":  {initialization.Record{Restore: &initialization.Restore{Snapshot: "s"}}, set.ServerCABundle()},
			"otherwise":         {initialization.Record{Served: true}, set.TrustedServerCAs()},
		} {
			assert.Equal(t, string(tc.want), string(trustedServerCAs(set, &tc.record)), name)
		}
	}
}
