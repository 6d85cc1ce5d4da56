package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestReconcile_ClearsGuestInfoOnlyOnVSphere(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	for kind, clears := range map[string]bool{"VSphereMachine": true, "AWSMachine": false} {
		config := f.machine(strings.ToLower(kind), bootstrapv1.RoleJoin, func(machine *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) {
			machine.Spec.InfrastructureRef.Kind = kind
		})
		f.mustReconcile(config)
		assert.Equal(t, clears, strings.Contains(string(f.secret(config).Data["value"]), "guestinfo"), kind)
	}
}
