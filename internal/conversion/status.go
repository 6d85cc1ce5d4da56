package conversion

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1beta1 "github.com/capk3s/capk3s/bootstrap/api/v1beta1"
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1beta1 "github.com/capk3s/capk3s/controlplane/api/v1beta1"
	controlplanev1beta2 "github.com/capk3s/capk3s/controlplane/api/v1beta2"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func configStatusFrom(old *bootstrapv1beta1.KThreesConfigStatus) bootstrapv1.KThreesConfigStatus {
	return bootstrapv1.KThreesConfigStatus{
		Conditions:         conditionsFrom(old.Conditions),
		Initialization:     bootstrapv1.KThreesConfigInitializationStatus{DataSecretCreated: trueOrNil(old.Ready)},
		DataSecretName:     old.DataSecretName,
		ObservedGeneration: old.ObservedGeneration,
	}
}

func configStatusTo(status *bootstrapv1.KThreesConfigStatus) bootstrapv1beta1.KThreesConfigStatus {
	return bootstrapv1beta1.KThreesConfigStatus{
		Ready:              ptr.Deref(status.Initialization.DataSecretCreated, false),
		DataSecretName:     status.DataSecretName,
		ObservedGeneration: status.ObservedGeneration,
		Conditions:         conditionsTo(status.Conditions),
	}
}

// controlPlaneStatusFrom converts a v1beta2 control plane status to the storage version. It converts only the fields that Cluster
// API needs until the next reconcile recomputes the status. It drops the conditions in status.v1beta2: those of this operator are
// also in status.conditions, and it would never update those of cluster-api-k3s.
func controlPlaneStatusFrom(old *controlplanev1beta2.KThreesControlPlaneStatus) controlplanev1.KThreesControlPlaneStatus {
	status := controlplanev1.KThreesControlPlaneStatus{
		Conditions:         conditionsFrom(old.Conditions),
		Initialization:     controlplanev1.InitializationStatus{ControlPlaneInitialized: trueOrNil(old.Initialized)},
		Selector:           old.Selector,
		Replicas:           old.Replicas,
		ReadyReplicas:      old.ReadyReplicas,
		UpToDateReplicas:   old.UpdatedReplicas,
		Version:            old.Version,
		ObservedGeneration: old.ObservedGeneration,
	}
	if old.Replicas != nil {
		status.AvailableReplicas = new(max(0, *old.Replicas-ptr.Deref(old.UnavailableReplicas, 0)))
	}
	// These counters have the same definitions as those of the storage version.
	status.ReadyReplicas = cmp.Or(old.V1Beta2.ReadyReplicas, status.ReadyReplicas)
	status.AvailableReplicas = cmp.Or(old.V1Beta2.AvailableReplicas, status.AvailableReplicas)
	status.UpToDateReplicas = cmp.Or(old.V1Beta2.UpToDateReplicas, status.UpToDateReplicas)
	if old.Version != "" {
		status.Versions = []clusterv1.StatusVersion{{Version: old.Version, Replicas: max(0, ptr.Deref(old.Replicas, 0))}}
	}
	if last := old.LastRemediation; last != nil {
		status.LastRemediation = controlplanev1.LastRemediationStatus{
			Machine: last.Machine, Time: last.Timestamp, RetryCount: new(last.RetryCount),
		}
	}
	return status
}

func controlPlaneStatusTo(status *controlplanev1.KThreesControlPlaneStatus) controlplanev1beta2.KThreesControlPlaneStatus {
	old := controlplanev1beta1.KThreesControlPlaneStatus{
		Selector:           status.Selector,
		Replicas:           status.Replicas,
		ReadyReplicas:      status.ReadyReplicas,
		UpdatedReplicas:    status.UpToDateReplicas,
		Initialized:        ptr.Deref(status.Initialization.ControlPlaneInitialized, false),
		ObservedGeneration: status.ObservedGeneration,
		Conditions:         conditionsTo(status.Conditions),
	}
	old.Ready = old.Initialized && ptr.Deref(status.ReadyReplicas, 0) > 0
	if status.Replicas != nil && status.AvailableReplicas != nil {
		old.UnavailableReplicas = new(max(0, *status.Replicas-*status.AvailableReplicas))
	}
	if last := status.LastRemediation; last != (controlplanev1.LastRemediationStatus{}) {
		old.LastRemediation = &controlplanev1beta1.LastRemediation{
			Machine: last.Machine, Timestamp: last.Time, RetryCount: ptr.Deref(last.RetryCount, 0),
		}
	}
	return controlplanev1beta2.KThreesControlPlaneStatus{
		KThreesControlPlaneStatus: old,
		Version:                   status.Version,
		V1Beta2: controlplanev1beta2.V1Beta2Status{
			Conditions:        status.Conditions,
			ReadyReplicas:     status.ReadyReplicas,
			AvailableReplicas: status.AvailableReplicas,
			UpToDateReplicas:  status.UpToDateReplicas,
		},
	}
}

// conditionsFrom converts v1beta1 conditions. It keeps the conditions that this operator wrote, and drops those that
// cluster-api-k3s wrote:
//   - True conditions without a reason. Keeping them would make the API server reject every status update.
//   - False conditions with a severity, which only cluster-api-k3s sets.
//   - All Unknown conditions. The operator will set its own again, but would never update those of cluster-api-k3s.
func conditionsFrom(old []bootstrapv1beta1.Condition) []metav1.Condition {
	var conditions []metav1.Condition
	for _, c := range old {
		if c.Reason == "" || c.Severity != "" || c.Status == string(metav1.ConditionUnknown) {
			continue
		}
		conditions = append(conditions, metav1.Condition{
			Type: c.Type, Status: metav1.ConditionStatus(c.Status), LastTransitionTime: c.LastTransitionTime,
			Reason: c.Reason, Message: c.Message,
		})
	}
	return conditions
}

func conditionsTo(conditions []metav1.Condition) []bootstrapv1beta1.Condition {
	var old []bootstrapv1beta1.Condition
	for _, c := range conditions {
		old = append(old, bootstrapv1beta1.Condition{
			Type: c.Type, Status: string(c.Status), LastTransitionTime: c.LastTransitionTime, Reason: c.Reason, Message: c.Message,
		})
	}
	return old
}

func trueOrNil(value bool) *bool {
	if !value {
		return nil
	}
	return &value
}
