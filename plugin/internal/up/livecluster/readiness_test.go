package livecluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

func TestControlPlaneProblem_IgnoresARetiredServer(t *testing.T) {
	t.Parallel()
	live := &State{Scope: &target.Scope{Cluster: &clusterv1.Cluster{}, ControlPlane: target.NewControlPlane(target.KindControlPlane)}}
	require.Empty(t, live.controlPlaneProblem())

	live.Machines.Items = []clusterv1.Machine{{
		Name: "retired", DeletionTimestamp: new(metav1.Now()),
		Labels:      map[string]string{clusterv1.MachineControlPlaneLabel: ""},
		Annotations: map[string]string{controlplanev1.RetiredAnnotation: "", controlplanev1.DiskHookAnnotation: ""},
	}}
	assert.Empty(t, live.controlPlaneProblem())
}

func TestControlPlaneProblem_IgnoresWarningsAboutTheSpec(t *testing.T) {
	t.Parallel()
	live := &State{Scope: &target.Scope{Cluster: &clusterv1.Cluster{}, ControlPlane: target.NewControlPlane(target.KindControlPlane)}}
	live.KThrees().Status.Conditions = []metav1.Condition{
		{Type: controlplanev1.SpecValidCondition, Status: metav1.ConditionFalse, Reason: controlplanev1.SettingsIgnoredReason},
	}
	assert.Empty(t, live.controlPlaneProblem())

	live.KThrees().Status.Conditions[0].Reason = controlplanev1.SpecInvalidReason
	assert.NotEmpty(t, live.controlPlaneProblem())
}
