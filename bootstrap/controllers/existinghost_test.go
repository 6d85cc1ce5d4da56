package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestReconcile_ClaimsTheHostOfARemoteMachine(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", "worker", func(machine *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) {
		machine.Spec.InfrastructureRef.Kind = "RemoteMachine"
	})
	f.mustReconcile(config)
	require.NotContains(t, strings.Join(f.events(), "\n"), "LargeBootstrapData")
	require.Contains(t, string(f.secret(config).Data["value"]), "machine='"+config.Namespace+"/m ("+string(config.OwnerReferences[0].UID)+")'")
}
