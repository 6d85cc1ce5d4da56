package lifecycle

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/text"
)

const (
	// errorPatience is how long all reconciles must have failed before the status shows the error.
	errorPatience = 15 * time.Second

	// errorRefresh is the least time between two updates of the message. Errors can differ in each attempt, and each update of the
	// status starts a reconcile without a backoff.
	errorRefresh = time.Minute

	maxErrorMessage = 2 << 10
)

// ReportError sets the Reconciled condition in memory if the reconciles keep failing, and removes it if err is nil.
func (m *Memory) ReportError(controlPlane conditions.Setter, err error, now time.Time) {
	switch {
	case err == nil:
		m.nextErrorReport = time.Time{}
		conditions.Delete(controlPlane, controlplanev1.ReconciledCondition)
	case m.nextErrorReport.IsZero():
		m.nextErrorReport = now.Add(errorPatience)
	case !now.Before(m.nextErrorReport):
		m.nextErrorReport = now.Add(errorRefresh)
		conditions.Set(controlPlane, metav1.Condition{
			Type: controlplanev1.ReconciledCondition, Status: metav1.ConditionFalse, Reason: clusterv1.InternalErrorReason,
			Message: "The operator keeps retrying after an error: " + text.Truncate(err.Error(), maxErrorMessage),
		})
	}
}
