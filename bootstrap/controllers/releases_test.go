package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestReconcile_FollowsTheRoleThatTheFirstReleaseAssigned(t *testing.T) {
	t.Parallel()
	for order, tc := range map[string]struct{ clusterInitialized, initializes bool }{
		"init":      {false, true},
		"init-anew": {true, true},
		"join":      {true, false},
	} {
		t.Run(order, func(t *testing.T) {
			f := newFixture(t).complete()
			if tc.clusterInitialized {
				f.initialize()
			}
			config := f.machine("m", "", func(_ *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
				config.Annotations = map[string]string{"bootstrap.cluster.x-k8s.io/k3s-order": order}
			})
			f.mustReconcile(config)
			require.Equal(t, tc.initializes, f.requireData(config).config["cluster-init"] == true)
		})
	}
}
