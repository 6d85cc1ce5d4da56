package status

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

func TestConditionCell_ShowsReconcilingAsAnActivityAndStalledAsAProblem(t *testing.T) {
	for conditionType, want := range map[string]output.Color{controlplanev1.ReconcilingCondition: output.Yellow, controlplanev1.StalledCondition: output.Red} {
		assert.Equal(t, want, conditionCell(metav1.Condition{Type: conditionType, Status: metav1.ConditionTrue}).Color, conditionType)
	}
}

func TestConditionsText_PrintsAMessageOnlyWithItsSource(t *testing.T) {
	s := &status{Conditions: []metav1.Condition{
		{Type: controlplanev1.ReconcilingCondition, Message: "the cause"}, {Type: controlplanev1.ScalingUpCondition, Message: "the cause"},
	}}
	var text strings.Builder
	s.conditionsText(&text, output.Palette{}, output.SeenMessages{})
	assert.Regexp(t, `ScalingUp.*the cause\nReconciling`, text.String())
	assert.Equal(t, 1, strings.Count(text.String(), "the cause"))
}

func TestReadinessOf_NamesTheProviderIDThatANodeNeeds(t *testing.T) {
	machine := &clusterv1.Machine{Spec: clusterv1.MachineSpec{ProviderID: "cloud://a"}}
	machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineNodeHealthyCondition, Reason: clusterv1.MachineNodeDoesNotExistReason}}
	_, message := readinessOf(machine)
	assert.Contains(t, message, "provider ID cloud://a. If the Node has registered without it")
}
