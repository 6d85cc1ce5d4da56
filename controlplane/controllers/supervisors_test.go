package controllers

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestSupervisors_KeepAClientForAsLongAsItCanBeUsed(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 1)
	s, err := f.readScope(context.Background(), f.cluster, f.controlPlane)
	require.NoError(t, err)
	require.NoError(t, f.reconcileSecrets(context.Background(), s))
	get := func() *k3s.Supervisor {
		supervisor, err := f.supervisors.get(s)
		require.NoError(t, err)
		return supervisor
	}

	first := get()
	assert.Same(t, first, get())

	s.cluster = s.cluster.DeepCopy()
	s.cluster.Spec.ControlPlaneEndpoint.Port++
	moved := get()
	assert.NotSame(t, first, moved, "the endpoint changed")

	s.now = s.now.Add(supervisorCertificateTTL)
	assert.NotSame(t, moved, get(), "the certificate expired")
}

// A snapshot from before a rotation brings the former CAs back, which may have a root of the user's.
func TestTrustedServerCAs_HaveTheRootWhileServersMayUseFormerOnes(t *testing.T) {
	t.Parallel()
	s := newScope(1)
	s.certificates = newCertificates(t)
	bundle := string(s.certificates.ServerCABundle())
	for want, records := range map[string][]initialization.Record{
		bundle: {
			{Served: true, FormerCAs: []string{"m0"}}, {Restore: &initialization.Restore{Snapshot: "s"}},
		},
		string(s.certificates.TrustedServerCAs()): {{Served: true}},
	} {
		for _, r := range records {
			record(t, s, &r)
			require.Equal(t, want, string(trustedServerCAs(s)))
		}
	}
}
