package status

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// healthCell returns the cell of a status that is True when all is well. An empty status has no color.
func healthCell(status metav1.ConditionStatus) output.Cell {
	colors := map[metav1.ConditionStatus]output.Color{
		metav1.ConditionTrue:    output.Green,
		metav1.ConditionFalse:   output.Red,
		metav1.ConditionUnknown: output.Yellow,
	}
	return output.Cell{Text: string(status), Color: colors[status]}
}

// progressCell is like healthCell, for a status that is False during a normal operation.
func progressCell(status metav1.ConditionStatus) output.Cell {
	if status == metav1.ConditionFalse {
		return output.Cell{Text: string(status), Color: output.Yellow}
	}
	return healthCell(status)
}

// activityCell returns the cell of a status that is True during an operation. False has no color, because it says nothing about health.
func activityCell(status metav1.ConditionStatus) output.Cell {
	if status == metav1.ConditionFalse {
		return output.Cell{Text: string(status)}
	}
	return output.Cell{Text: string(status), Color: output.Yellow}
}

// conditionCell returns the status of a control plane's condition.
func conditionCell(c metav1.Condition) output.Cell {
	switch c.Type {
	case controlplanev1.RollingOutCondition, controlplanev1.UpdatingInPlaceCondition, controlplanev1.ScalingUpCondition, controlplanev1.ScalingDownCondition,
		controlplanev1.RemediatingCondition, controlplanev1.WaitingForConsentCondition, controlplanev1.DeletingCondition, clusterv1.PausedCondition,
		controlplanev1.ReconcilingCondition:
		return activityCell(c.Status)
	case controlplanev1.StalledCondition:
		return output.Cell{Text: string(c.Status), Color: output.Red} // The condition is absent unless it is true.
	case controlplanev1.InitializedCondition, controlplanev1.MachinesUpToDateCondition:
		return progressCell(c.Status)
	}
	if c.Reason == controlplanev1.RestoringReason || c.Reason == controlplanev1.TokenRotatingReason {
		return progressCell(c.Status)
	}
	return healthCell(c.Status)
}
