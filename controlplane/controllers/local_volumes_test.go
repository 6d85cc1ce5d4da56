package controllers

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/hostpool"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/initialization"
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
		"no protection": {change: func(s *scope) {
			s.ControlPlane.Spec.MachineTemplate.ObjectMeta.Annotations = map[string]string{controlplanev1.ProtectLocalVolumesAnnotation: "false"}
		}},
		"a record only": {func(s *scope) {
			s.volumes = localVolumes{}
			for _, machine := range s.Machines {
				machine.Annotations[controlplanev1.LocalVolumesAnnotation] = "shop/recorded"
			}
		}, "claims shop/recorded"},
		"one server without volumes": {change: func(s *scope) { delete(s.volumes.claims, "m2") }},
		"consent":                    {change: func(s *scope) { s.Machines["m0"].Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true" }},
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

func TestDecide_NamesBothWaysOnInTheConditions(t *testing.T) {
	s := protectedScope()
	s.ControlPlane.Spec.Version = nextPatch
	p := decide(s)
	reportConsent(&p, s.Machines["m0"])
	for _, message := range []string{rollingOutCondition(s, &p).Message, consentCondition(s).Message} {
		assert.Regexp(t, "claims shop/m0.*feature gate InPlaceUpdates.*kubectl annotate machine m0 -n ns .*k3s-delete-local-volumes=true$", message)
	}

	s.ControlPlane.Spec.Version = testVersion
	p = decide(s)
	reportConsent(&p, s.Machines["m0"])
	assert.Equal(t, controlplanev1.NotWaitingReason, consentCondition(s).Reason)
}

func TestDecide_KeepsAnUnreachableServerUntilItIsDead(t *testing.T) {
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
			makeUnreachable(s, "m1", time.Minute)
			p := decide(s)
			assert.Nil(t, p.delete)
			assert.Contains(t, waitMessages(p), "kubectl annotate machine m1 -n ns controlplane.cluster.x-k8s.io/k3s-delete-local-volumes=true")

			makeUnreachable(s, "m1", time.Hour)
			assert.Same(t, s.Machines["m1"], decide(s).delete)
		})
	}
}

func TestDecide_KeepsADeadServerWithVolumesIfNoHostIsFree(t *testing.T) {
	s := protectedScope()
	s.ControlPlane.Spec.Version = nextPatch
	s.ControlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0))
	s.hosts = &hostpool.Pool{Name: "servers", Now: testTime}
	makeUnreachable(s, "m1", time.Hour)
	p := decide(s)
	assert.Nil(t, p.delete)
	assert.Contains(t, waitMessages(p), "No host is free")

	s.Machines["m1"].Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true"
	assert.Same(t, s.Machines["m1"], decide(s).delete)
}

func TestConsentCondition_SaysThatNoHostIsFreeForTheSuccessor(t *testing.T) {
	s := testScope(3)
	held := markDeleting(s, "m0")
	held.Annotations = map[string]string{controlplanev1.DiskHookAnnotation: "", controlplanev1.RetiredAnnotation: ""}
	conditions.Set(held, condition(controlplanev1.MachineWaitingForConsentCondition, metav1.ConditionTrue, controlplanev1.LocalVolumesReason, "claims"))
	s.SetRetiredAside()
	assert.Equal(t, "* claims", consentCondition(s).Message)

	conditions.Set(addServer(s, "m3"), condition(clusterv1.MachineInfrastructureReadyCondition, metav1.ConditionFalse, infrav1.WaitingForHostReason, ""))
	assert.Contains(t, consentCondition(s).Message, "No host is free for Machine m3")
}

func TestDecide_StartsNoRestoreWithoutConsentForTheVolumes(t *testing.T) {
	const claims = "Deleting Machine m1 would lose the local volumes of the claims shop/orders"
	s := newLostCluster(3)
	s.Machines["m1"].Annotations[controlplanev1.LocalVolumesAnnotation] = "shop/orders"
	p := decide(s)
	assert.Nil(t, p.record)
	assert.Contains(t, waitMessages(p), claims)
	assert.Len(t, p.withheld, 1)

	s.Machines["m1"].Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true"
	assert.True(t, decide(s).record.Restores())
}

func TestDecide_RejectsARestoreThatWouldDiscardVolumes(t *testing.T) {
	s := newDiscardingCluster()
	s.volumes.claims = localvolume.Claims{"m1": "shop/orders"}
	p := decide(s)
	assert.Empty(t, p.discard)
	require.Equal(t, initialization.RestoreRefused, p.record.Restore.Result)
	assert.Regexp(t, `(?s)No server was deleted.*claims shop/orders.*kubectl annotate machine m1 `, p.record.Restore.Message)

	s.Machines["m1"].Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true"
	assert.Len(t, decide(s).discard, 3)
}

func TestDecide_RestoresOnExistingHostsWithoutConsentForTheVolumes(t *testing.T) {
	withVolumes := func(s *scope) *scope {
		s.Machines["m1"].Annotations[controlplanev1.LocalVolumesAnnotation] = "shop/orders"
		s.Machines["m1"].Spec.InfrastructureRef.Kind = infrav1.MachineKind
		return s
	}
	assert.True(t, decide(withVolumes(newLostCluster(3))).record.Restores())
	assert.Len(t, decide(withVolumes(newDiscardingCluster())).discard, 3)
}

func TestDecide_ReplacesAYieldingServerWithAnyStrategyUnlessItHasVolumes(t *testing.T) {
	s := protectedScope()
	strategy := &s.ControlPlane.Spec.Rollout.Strategy
	strategy.Type = controlplanev1.InPlace
	strategy.InPlace.Fallback = controlplanev1.FallbackNever
	strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0))
	s.Machines["m1"].Annotations[controlplanev1.YieldsToVolumesAnnotation] = "pi1"
	assert.Nil(t, decide(s).delete)

	s.volumes.claims = localvolume.Claims{}
	p := decide(s)
	assert.Same(t, s.Machines["m1"], p.delete, waitMessages(p))
}

func makeUnreachable(s *scope, name string, since time.Duration) {
	s.workload.Nodes[name].Status.Conditions[0] = corev1.NodeCondition{
		Type: corev1.NodeReady, Status: corev1.ConditionUnknown, LastTransitionTime: metav1.NewTime(s.now.Add(-since)),
	}
}

func TestDecide_DeletesAFailedServerWithProtectedVolumesOnlyWithConsent(t *testing.T) {
	s := updatingScope(2 * time.Minute)
	machine := s.Machines["m1"]
	require.True(t, s.mayDeleteServer(), "the volumes are listed")
	require.Same(t, machine, decide(s).delete, "without volumes")

	s.volumes.claims = localvolume.Claims{"m1": "shop/orders"}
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
		if blocked := (&plan{}).admit(s, disruption{delete: s.Machines["m0"]}); blocked != nil {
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
	s.volumes.claims = localvolume.Claims{"m0": "shop/m0", "m1": "shop/m1", "m2": "shop/m2"}
	return s
}
