package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestReconcile_ProtectsOnlyTheProvidersCopyOfTheUserData(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	for _, kind := range []string{"VSphereMachine", "AWSMachine"} {
		config := f.machine(strings.ToLower(kind), bootstrapv1.RoleJoin, func(machine *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) {
			machine.Spec.InfrastructureRef.Kind = kind
		})
		f.mustReconcile(config)
		data := string(f.secret(config).Data["value"])
		assert.Equal(t, kind == "VSphereMachine", strings.Contains(data, "preK3sCommands/guestinfo"), kind)
		assert.Equal(t, kind == "AWSMachine", strings.Contains(data, "preK3sCommands/aws"), kind)
	}
}
