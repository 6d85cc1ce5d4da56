package up

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/providers"
	"github.com/capk3s/capk3s/test/tier"
)

func TestUp_PrintsWhyTheClusterIsNotReady(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 4)
	s.up("-f ./lab.yaml --servers pi1,pi2,pi3,pi4")
	ctx := t.Context()
	setFalse := func(object interface {
		client.Object
		conditions.Setter
	}, name, condition string,
	) {
		require.NoError(t, env.Client.Get(ctx, s.key(name), object))
		conditions.Set(object, metav1.Condition{Type: condition, Status: metav1.ConditionFalse, Reason: "Broken", Message: "the cause"})
		require.NoError(t, env.Client.Status().Update(ctx, object))
	}
	for _, c := range []struct {
		reason string
		cause  func()
	}{
		{"host pi4 is not ready yet", func() { setFalse(&infrav1.KThreesSSHHost{}, "pi4", clusterv1.ReadyCondition) }},
		{"2 of 3 servers are ready: Machine joined-pi2 is not ready: the cause", func() {
			setFalse(&clusterv1.Machine{}, "joined-pi2", clusterv1.MachineReadyCondition)
		}},
		{"etcd does not have all its members yet: the cause", func() {
			setFalse(&controlplanev1.KThreesControlPlane{}, "lab-control-plane", controlplanev1.EtcdClusterHealthyCondition)
		}},
		{"the operator has not reported the servers yet", func() {
			require.NoError(t, livecluster.MergePatch(ctx, env.Client, s.controlPlane(), `{"spec":{"rollout":{"after":"2027-01-01T00:00:00Z"}}}`))
		}},
		// The conditions of a deleted Machine stay true while no provider runs.
		{"Machine joined-pi2 is being deleted", func() {
			machine := &clusterv1.Machine{Namespace: s.namespace, Name: "joined-pi2"}
			require.NoError(t, livecluster.MergePatch(ctx, env.Client, machine, `{"metadata":{"finalizers":[%q]}}`, clusterv1.MachineFinalizer))
			require.NoError(t, env.Client.Delete(ctx, machine))
		}},
	} {
		s.actAsProviders()
		c.cause()
		output := s.upInHaste("--servers pi4", func(*run) {}, func(text string) bool { return strings.Contains(text, c.reason) })
		require.Contains(t, output, "interrupted")
		require.Contains(t, output, "Waiting for all hosts to join: "+c.reason)
		state, _, _ := strings.Cut(c.reason, ": ")
		require.Contains(t, output, "Waiting for all hosts to join: "+state+"\n", "the cause is printed only after a stall")
	}
}

// The test is not parallel, because every command would find its provider.
func TestUp_ReportsNoSuccessWhileAProviderHasStopped(t *testing.T) {
	tier.Extended(t)
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	stopped := providers.Deployment(t, "control-plane-k3s")
	stopped.Namespace = s.namespace
	var isCreated bool
	output := s.upInHaste("--servers pi1", func(*run) {}, func(text string) bool {
		if !isCreated && strings.Contains(text, "Adding the hosts") {
			isCreated = true
			require.NoError(t, env.Client.Create(t.Context(), stopped))
			stopped.Status = appsv1.DeploymentStatus{ObservedGeneration: 1, Replicas: 1}
			require.NoError(t, env.Client.Status().Update(t.Context(), stopped))
		}
		return strings.Contains(text, "may be outdated")
	})
	require.NoError(t, env.Client.Delete(t.Context(), stopped))
	require.Contains(t, output, "interrupted")
	require.Contains(t, output, "the providers have not reported yet: The status may be outdated")
	require.Contains(t, output, "Waiting for all hosts to join: the providers have not reported yet\n")
}
