package monitoring

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// now is when queries are evaluated.
var now = time.Date(2026, 6, 1, 12, 0, 0, 0, time.UTC)

// tokenAge is the age of a healthy cluster's join tokens.
const tokenAge = 40 * 24 * time.Hour

// state is what there is to scrape.
type state struct {
	controlPlane *controlplanev1.KThreesControlPlane
	// hosted, if it is set, is scraped instead of controlPlane.
	hosted *controlplanev1.KThreesHostedControlPlane
	config *bootstrapv1.KThreesConfig
	// up has the providers that Prometheus finds, with 1 for those that answer.
	up map[string]float64
	// values holds the operator's metrics whose value is not 1.
	values map[string]float64
	// leaders are the Pods that export the state, and shard is their watch filter.
	leaders []string
	shard   string
	// empty is true if the shard has no objects.
	empty bool
	// honorLabels is the setting of the PodMonitor. Without it, Prometheus renames namespace to exported_namespace.
	honorLabels bool
	// kubeStateMetrics is true if kube-state-metrics also exports the objects.
	kubeStateMetrics bool
}

// healthy is a cluster without a problem, but for the changes.
func healthy(change func(*state)) state {
	s := state{
		controlPlane: &controlplanev1.KThreesControlPlane{
			TypeMeta: metav1.TypeMeta{APIVersion: controlplanev1.GroupVersion.String(), Kind: "KThreesControlPlane"},
			ObjectMeta: metav1.ObjectMeta{
				Namespace: "default", Name: "servers", Generation: 1,
				OwnerReferences: []metav1.OwnerReference{{Kind: "Cluster", Name: "example"}},
			},
			Spec: controlplanev1.KThreesControlPlaneSpec{Replicas: new(int32(3)), Version: "v1.36.3+k3s1"},
			Status: controlplanev1.KThreesControlPlaneStatus{
				ObservedGeneration: 1,
				Replicas:           new(int32(3)),
				ReadyReplicas:      new(int32(3)),
				AvailableReplicas:  new(int32(3)),
				UpToDateReplicas:   new(int32(3)),
				Token: controlplanev1.TokenStatus{
					CreatedAt: metav1.NewTime(now.Add(-tokenAge)),
					Rotation:  controlplanev1.TokenRotationStatus{Phase: controlplanev1.TokenRotationCompleted},
				},
				Conditions: []metav1.Condition{
					{Type: controlplanev1.AvailableCondition, Status: metav1.ConditionTrue, Reason: clusterv1.AvailableReason},
					{Type: controlplanev1.InitializedCondition, Status: metav1.ConditionTrue, Reason: controlplanev1.InitializedReason},
					{Type: controlplanev1.TokenAvailableCondition, Status: metav1.ConditionTrue, Reason: clusterv1.AvailableReason},
					{Type: controlplanev1.CertificatesAvailableCondition, Status: metav1.ConditionTrue, Reason: clusterv1.AvailableReason},
					{Type: controlplanev1.EtcdClusterHealthyCondition, Status: metav1.ConditionTrue, Reason: controlplanev1.EtcdHealthyReason},
					{Type: controlplanev1.SnapshotsUpToDateCondition, Status: metav1.ConditionTrue, Reason: clusterv1.UpToDateReason},
					{Type: controlplanev1.RollingOutCondition, Status: metav1.ConditionFalse, Reason: clusterv1.NotRollingOutReason},
					{Type: controlplanev1.DeletingCondition, Status: metav1.ConditionFalse, Reason: clusterv1.NotDeletingReason},
					{Type: clusterv1.PausedCondition, Status: metav1.ConditionFalse, Reason: clusterv1.NotPausedReason},
				},
			},
		},
		config: &bootstrapv1.KThreesConfig{
			TypeMeta: metav1.TypeMeta{APIVersion: bootstrapv1.GroupVersion.String(), Kind: "KThreesConfig"},
			ObjectMeta: metav1.ObjectMeta{
				Namespace: "default", Name: "servers-x7k2p",
				Labels:      map[string]string{clusterv1.ClusterNameLabel: "example"},
				Annotations: map[string]string{clusterv1.MachineCertificatesExpiryDateAnnotation: now.AddDate(1, 0, 0).Format(time.RFC3339)},
			},
		},
		up: map[string]float64{"bootstrap-k3s": 1, "control-plane-k3s": 1},
		values: map[string]float64{
			"capk3s_etcd_database_size_bytes": 79, "capk3s_etcd_database_quota_bytes": 100, "capk3s_machine_waiting_for_consent": absent,
			"capk3s_backup_outdated": 0,
		},
		leaders:     []string{"first"},
		honorLabels: true,
	}
	if change != nil {
		change(&s)
	}
	return s
}

// object returns the control plane, of either kind.
func (s state) object() client.Object {
	if s.hosted != nil {
		return s.hosted
	}
	return s.controlPlane
}

// hosted applies the changes, and then replaces the control plane with a hosted control plane in the same state.
func hosted(changes ...func(*state)) func(*state) {
	return func(s *state) {
		spec, status := &s.controlPlane.Spec, &s.controlPlane.Status
		meta.RemoveStatusCondition(&status.Conditions, controlplanev1.EtcdClusterHealthyCondition)
		meta.RemoveStatusCondition(&status.Conditions, controlplanev1.SnapshotsUpToDateCondition)
		status.Conditions = append(status.Conditions, metav1.Condition{
			Type: controlplanev1.ResourcesReadyCondition, Status: metav1.ConditionTrue, Reason: clusterv1.ReadyReason,
		})
		for _, change := range changes {
			change(s)
		}
		s.hosted = &controlplanev1.KThreesHostedControlPlane{
			TypeMeta:   metav1.TypeMeta{APIVersion: controlplanev1.GroupVersion.String(), Kind: controlplanev1.KThreesHostedControlPlaneKind},
			ObjectMeta: s.controlPlane.ObjectMeta,
			Spec:       controlplanev1.KThreesHostedControlPlaneSpec{Replicas: spec.Replicas, Version: spec.Version},
			Status: controlplanev1.KThreesHostedControlPlaneStatus{
				ObservedGeneration: status.ObservedGeneration, Conditions: status.Conditions, Replicas: status.Replicas,
				ReadyReplicas: status.ReadyReplicas, AvailableReplicas: status.AvailableReplicas, UpToDateReplicas: status.UpToDateReplicas,
			},
		}
	}
}

func unavailable(reason string) func(*state) {
	return condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, reason)
}

func resourcesNotReady(reason string) func(*state) {
	return condition(controlplanev1.ResourcesReadyCondition, metav1.ConditionFalse, reason)
}

// condition changes one of the conditions of the control plane.
func condition(conditionType string, status metav1.ConditionStatus, reason string) func(*state) {
	return func(s *state) {
		for i := range s.controlPlane.Status.Conditions {
			if c := &s.controlPlane.Status.Conditions[i]; c.Type == conditionType {
				c.Status, c.Reason = status, reason
				return
			}
		}
		panic("no condition " + conditionType)
	}
}

func rollingOut(upToDate int32) func(*state) {
	return func(s *state) {
		condition(controlplanev1.RollingOutCondition, metav1.ConditionTrue, clusterv1.RollingOutReason)(s)
		s.controlPlane.Status.UpToDateReplicas = &upToDate
	}
}

func rotationPhase(phase controlplanev1.TokenRotationPhase) func(*state) {
	return func(s *state) { s.controlPlane.Status.Token.Rotation.Phase = phase }
}

// updatingInPlace adds the UpdatingInPlace condition, which only a control plane with the strategy InPlace has.
func updatingInPlace(status metav1.ConditionStatus, reason string) func(*state) {
	return func(s *state) {
		conditions := &s.controlPlane.Status.Conditions
		*conditions = append(*conditions, metav1.Condition{Type: controlplanev1.UpdatingInPlaceCondition, Status: status, Reason: reason})
	}
}

// withCondition sets a condition whose reason does not matter.
func withCondition(conditionType string, status metav1.ConditionStatus) func(*state) {
	return func(s *state) {
		meta.SetStatusCondition(&s.controlPlane.Status.Conditions, metav1.Condition{Type: conditionType, Status: status, Reason: "Any"})
	}
}

// ledBy returns the same state, exported by different Pods.
func (s state) ledBy(pods ...string) state {
	s.leaders = pods
	return s
}
