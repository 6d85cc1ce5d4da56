package controllers

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/util/intstr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
)

func TestDecide_KeepsAServerWithProtectedVolumes(t *testing.T) {
	operations := map[string]func(*scope){
		"a rollout with a surge": func(s *scope) { s.ControlPlane.Spec.Version = nextPatch },
		"a rollout without a surge": func(s *scope) {
			s.ControlPlane.Spec.Version, s.ControlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = nextPatch, new(intstr.FromInt32(0))
		},
		"a scale-down": func(s *scope) { s.ControlPlane.Spec.Replicas = new(int32(1)) },
	}
	for name, tc := range map[string]struct {
		change func(*scope)
		waits  string
	}{
		"volumes":         {func(*scope) {}, "claims shop/m0"},
		"unknown volumes": {func(s *scope) { s.volumes = localVolumes{err: errors.New("timeout")} }, "to list the local volumes"},
		"no volumes":      {change: func(s *scope) { s.volumes = localVolumes{} }},
		"no protection":   {change: func(s *scope) { s.ControlPlane.Spec.MachineTemplate.ObjectMeta.Annotations = nil }},
		"consent":         {change: func(s *scope) { s.Machines["m0"].Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true" }},
	} {
		for operation, request := range operations {
			s := protectedScope()
			request(s)
			tc.change(s)
			p := decide(s)
			assert.Equal(t, tc.waits == "", p.create != nil || p.delete != nil, "%s with %s: %s", operation, name, waitMessages(p))
			if tc.waits != "" {
				assert.Contains(t, waitMessages(p), tc.waits, operation)
			}
		}
	}
}

func TestDecide_RemediatesAServerWithProtectedVolumes(t *testing.T) {
	s := protectedScope()
	machine := kill(s, "m0")
	assert.Same(t, machine, decide(s).delete)
}

// protectedScope returns three servers that each have a protected volume.
func protectedScope() *scope {
	s := testScope(3)
	s.ControlPlane.Spec.MachineTemplate.ObjectMeta.Annotations = map[string]string{controlplanev1.ProtectLocalVolumesAnnotation: "true"}
	for name := range s.Machines {
		s.volumes.items = append(s.volumes.items, localvolume.Volume{Claim: "shop/" + name, Node: name})
	}
	return s
}
