package inplace

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// SkipRemediationValue is the value of the skip-remediation annotation during an update. It distinguishes that annotation from one
// that a user has set.
const SkipRemediationValue = "in-place-update"

// Status is a reason of the UpdatingInPlace condition, and its message.
type Status struct {
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

// Condition returns the UpdatingInPlace condition. action says how the user continues after a failure that is not retried.
func (s Status) Condition(action string) metav1.Condition {
	c := metav1.Condition{Type: controlplanev1.UpdatingInPlaceCondition, Status: metav1.ConditionFalse, Reason: s.Reason, Message: s.Message}
	switch s.Reason {
	case controlplanev1.UpdatingReason:
		c.Status = metav1.ConditionTrue
	case controlplanev1.UpdateOverdueReason:
		c.Status = metav1.ConditionUnknown
	case controlplanev1.UpdateRefusedReason:
		c.Message += " The operator will try again"
	case controlplanev1.RolledBackReason, controlplanev1.UpdateFailedReason:
		c.Message += " " + action
	}
	return c
}
