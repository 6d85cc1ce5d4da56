package controllers

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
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

	machine.Spec.InfrastructureRef.Kind = infrav1.MachineKind
	assert.Same(t, machine, decide(s).delete, "on an existing host")
}

func TestDecide_KeepsAnUnreachableServerOnlyOnAnExistingHost(t *testing.T) {
	for name, request := range map[string]func(*scope){
		"a rollout": func(s *scope) {
			s.ControlPlane.Spec.Version = nextPatch
			s.ControlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0))
		},
		"a scale-down": func(s *scope) { s.ControlPlane.Spec.Replicas = new(int32(1)) },
	} {
		t.Run(name, func(t *testing.T) {
			s := protectedScope()
			request(s)
			setNode(s, "m1", corev1.NodeReady, corev1.ConditionUnknown)
			machine := s.Machines["m1"]
			require.Same(t, machine, decide(s).delete)

			machine.Spec.InfrastructureRef.Kind = infrav1.MachineKind
			p := decide(s)
			assert.Nil(t, p.delete)
			assert.Contains(t, waitMessages(p), "kubectl annotate machine m1 -n ns controlplane.cluster.x-k8s.io/k3s-delete-local-volumes=true")

			machine.Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true"
			assert.Same(t, machine, decide(s).delete)
		})
	}
}

func TestDecide_DeletesAFailedServerWithProtectedVolumesOnlyWithConsent(t *testing.T) {
	s := updatingScope(2 * time.Minute)
	machine := s.Machines["m1"]
	machine.Spec.InfrastructureRef.Kind = infrav1.MachineKind
	machine.Annotations[controlplanev1.ProtectLocalVolumesAnnotation] = "true"
	require.True(t, s.mayDeleteServer(), "the volumes are listed")
	require.Same(t, machine, decide(s).delete, "without volumes")

	s.volumes.items = []localvolume.Volume{{Claim: "shop/orders", Node: "m1"}}
	p := decide(s)
	assert.Nil(t, p.delete)
	assert.Contains(t, rollingOutCondition(s, &p).Message, "kubectl annotate machine m1 ")

	machine.Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true"
	assert.Same(t, machine, decide(s).delete)
}

// The planners' own checks are skipped here, so the gate alone must keep the server.
func TestAdmit_BlocksADeletionThatTheUserHasNotAllowed(t *testing.T) {
	s := protectedScope()
	strategy := &s.ControlPlane.Spec.Rollout.Strategy
	reason := func() string {
		if blocked := (&plan{}).admit(s, disruption{machineChange: machineChange{delete: s.Machines["m0"]}}); blocked != nil {
			return blocked.Reason
		}
		return ""
	}
	strategy.Type = controlplanev1.InPlace
	assert.Equal(t, controlplanev1.ReplacementRequiredReason, reason())
	strategy.InPlace.Fallback = controlplanev1.FallbackReplace
	assert.Equal(t, controlplanev1.LocalVolumesReason, reason())
	s.Machines["m0"].Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true"
	assert.Empty(t, reason())

	strategy.InPlace.Fallback = controlplanev1.FallbackNever
	s.ControlPlane.Spec.Replicas = new(int32(1))
	assert.Empty(t, reason(), "a scale-down needs no fallback")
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
