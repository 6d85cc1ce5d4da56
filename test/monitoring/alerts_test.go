package monitoring

import (
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/prometheus/prometheus/model/rulefmt"
	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/renewal"
)

func TestAlerts_FireForWhatTheyAreAbout(t *testing.T) {
	covered := map[string]bool{}
	stopped := []string{"CAPK3sInPlaceUpdateStopped"}
	for name, tt := range map[string]struct {
		// was is the state until ten minutes ago, if that was another one.
		was, is func(*state)
		want    []string
	}{
		"nothing is wrong": {},
		"the API doesn't answer": {
			is:   condition(controlplanev1.AvailableCondition, metav1.ConditionUnknown, controlplanev1.ConnectionDownReason),
			want: []string{"CAPK3sControlPlaneUnavailable"},
		},
		"a paused cluster was not available": {
			is: func(s *state) {
				unavailable(clusterv1.NotAvailableReason)(s)
				condition(clusterv1.PausedCondition, metav1.ConditionTrue, clusterv1.PausedReason)(s)
			},
			want: []string{"CAPK3sControlPlaneUnavailable"},
		},
		"the conditions for kstatus are true": {is: func(s *state) {
			withCondition("Reconciling", metav1.ConditionTrue)(s)
			withCondition("Stalled", metav1.ConditionTrue)(s)
		}},
		"the cluster is being created": {is: func(s *state) {
			condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, controlplanev1.NotInitializedReason)(s)
			condition(controlplanev1.InitializedCondition, metav1.ConditionFalse, controlplanev1.NotInitializedReason)(s)
		}},
		"the cluster is being deleted": {is: func(s *state) {
			condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, clusterv1.NotAvailableReason)(s)
			condition(controlplanev1.DeletingCondition, metav1.ConditionTrue, controlplanev1.WaitingForWorkersDeletionReason)(s)
		}},
		"only the control plane was deleted": {
			is: func(s *state) {
				condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, clusterv1.NotAvailableReason)(s)
				condition(controlplanev1.DeletingCondition, metav1.ConditionTrue, controlplanev1.WaitingForSuccessorReason)(s)
			},
			want: []string{"CAPK3sControlPlaneUnavailable"},
		},
		"a member of etcd is lost": {
			is:   condition(controlplanev1.EtcdClusterHealthyCondition, metav1.ConditionFalse, controlplanev1.EtcdNotHealthyReason),
			want: []string{"CAPK3sEtcdQuorumAtRisk"},
		},
		"etcd is almost full": {is: func(s *state) { s.values["capk3s_etcd_database_size_bytes"] = 80 }, want: []string{"CAPK3sEtcdAlmostFull"}},
		"etcd has an alarm": {
			is:   condition(controlplanev1.EtcdClusterHealthyCondition, metav1.ConditionFalse, controlplanev1.EtcdAlarmReason),
			want: []string{"CAPK3sEtcdAlarm"},
		},
		"the token is lost": {
			is:   condition(controlplanev1.TokenAvailableCondition, metav1.ConditionFalse, controlplanev1.TokenLostReason),
			want: []string{"CAPK3sTokenUnavailable"},
		},
		"the servers refuse the token": {
			is:   condition(controlplanev1.TokenAvailableCondition, metav1.ConditionFalse, controlplanev1.TokenDriftedReason),
			want: []string{"CAPK3sTokenUnavailable"},
		},
		"the tokens were never rotated":   {is: rotationPhase("")},
		"a token rotation is stuck":       {is: rotationPhase(controlplanev1.TokenRotationRestarting), want: []string{"CAPK3sTokenRotationStuck"}},
		"a token rotation does not start": {is: rotationPhase(controlplanev1.TokenRotationPending), want: []string{"CAPK3sTokenRotationDelayed"}},
		"a token rotation is refused":     {is: rotationPhase(controlplanev1.TokenRotationRefused), want: []string{"CAPK3sTokenRotationRefused"}},
		"a token rotation has ended":      {was: rotationPhase(controlplanev1.TokenRotationRestarting)},
		"certificate authorities are lost": {
			is:   condition(controlplanev1.CertificatesAvailableCondition, metav1.ConditionFalse, controlplanev1.CertificatesLostReason),
			want: []string{"CAPK3sCertificatesUnavailable"},
		},
		"a certificate authority expires soon": {
			is:   condition(controlplanev1.CertificatesAvailableCondition, metav1.ConditionTrue, controlplanev1.CertificatesExpireSoonReason),
			want: []string{"CAPK3sCertificateAuthorityExpiresSoon"},
		},
		"the certificates of a server expire soon": {
			is: func(s *state) {
				s.config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation] = now.Add(20 * 24 * time.Hour).Format(time.RFC3339)
			},
			want: []string{"CAPK3sServerCertificatesExpireSoon"},
		},
		"a worker renews its certificates": {
			is: func(s *state) {
				s.config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation] = now.Format(time.RFC3339)
				s.config.Annotations[renewal.Annotation] = "true"
			},
		},
		"the renewal of a server has failed": {
			is:   condition(controlplanev1.CertificatesAvailableCondition, metav1.ConditionTrue, controlplanev1.MachineCertificatesExpireSoonReason),
			want: []string{"CAPK3sServerCertificatesExpireSoon"},
		},
		"no snapshot was taken": {
			is:   condition(controlplanev1.SnapshotsUpToDateCondition, metav1.ConditionFalse, controlplanev1.SnapshotOverdueReason),
			want: []string{"CAPK3sSnapshotOverdue"},
		},
		"the last backup has previous keys": {is: func(s *state) { s.values["capk3s_backup_outdated"] = 1 }, want: []string{"CAPK3sBackupOutdated"}},
		"a different tool makes the backups": {is: func(s *state) {
			s.values["capk3s_backup_outdated"] = absent
			s.values["capk3s_last_backup_timestamp_seconds"] = absent
		}},
		"a rollout replaces no server": {is: rollingOut(1), want: []string{"CAPK3sRolloutStuck"}},
		"a deletion waits for consent": {
			is: func(s *state) { s.values["capk3s_machine_waiting_for_consent"] = 1 }, want: []string{"CAPK3sMachineWaitingForConsent"},
		},
		"a rollout goes on":         {was: rollingOut(1), is: rollingOut(2)},
		"a provider doesn't answer": {is: func(s *state) { s.up["bootstrap-k3s"] = 0 }, want: []string{"CAPK3sOperatorDown"}},
		"a provider isn't there":    {is: func(s *state) { delete(s.up, "control-plane-k3s") }, want: []string{"CAPK3sOperatorDown"}},

		"no server needs an update":   {is: updatingInPlace(metav1.ConditionFalse, controlplanev1.NotUpdatingReason)},
		"an update is running":        {is: updatingInPlace(metav1.ConditionTrue, controlplanev1.UpdatingReason)},
		"an update was rolled back":   {is: updatingInPlace(metav1.ConditionFalse, controlplanev1.RolledBackReason), want: stopped},
		"an update has failed":        {is: updatingInPlace(metav1.ConditionFalse, controlplanev1.UpdateFailedReason), want: stopped},
		"an update was refused":       {is: updatingInPlace(metav1.ConditionFalse, controlplanev1.UpdateRefusedReason), want: stopped},
		"an update is overdue":        {is: updatingInPlace(metav1.ConditionUnknown, controlplanev1.UpdateOverdueReason), want: stopped},
		"an update needs new servers": {is: updatingInPlace(metav1.ConditionFalse, controlplanev1.ReplacementRequiredReason), want: stopped},
		"updates are disabled":        {is: updatingInPlace(metav1.ConditionFalse, controlplanev1.InPlaceUpdatesDisabledReason), want: stopped},
		"a cluster is deleted after a failed update": {is: func(s *state) {
			updatingInPlace(metav1.ConditionFalse, controlplanev1.UpdateFailedReason)(s)
			condition(controlplanev1.DeletingCondition, metav1.ConditionTrue, controlplanev1.WaitingForWorkersDeletionReason)(s)
		}},

		"hosted: nothing is wrong": {is: hosted()},
		"hosted: scaled to zero": {is: hosted(unavailable(controlplanev1.ScaledToZeroReason), func(s *state) {
			*s.controlPlane.Spec.Replicas, *s.controlPlane.Status.ReadyReplicas = 0, 0
		})},
		"hosted: unavailable": {is: hosted(unavailable(clusterv1.NotAvailableReason)), want: []string{"CAPK3sControlPlaneUnavailable"}},
		"hosted: being created": {is: hosted(unavailable(clusterv1.NotAvailableReason),
			condition(controlplanev1.InitializedCondition, metav1.ConditionFalse, controlplanev1.NotInitializedReason))},
		"hosted: being deleted": {is: hosted(unavailable(controlplanev1.DataLostReason), resourcesNotReady(controlplanev1.ClaimDeletingReason),
			condition(controlplanev1.DeletingCondition, metav1.ConditionTrue, controlplanev1.WaitingForServersDeletionReason))},
		"hosted: the data is lost": {
			is: hosted(unavailable(controlplanev1.DataLostReason)), want: []string{"CAPK3sControlPlaneUnavailable", "CAPK3sHostedDataLost"},
		},
		"hosted: the claim is being deleted": {is: hosted(resourcesNotReady(controlplanev1.ClaimDeletingReason)), want: []string{"CAPK3sHostedClaimDeleting"}},
		"hosted: a name is taken":            {is: hosted(resourcesNotReady(controlplanev1.ForeignObjectReason)), want: []string{"CAPK3sHostedResourcesNotReady"}},
		"hosted: the token is lost": {
			is:   hosted(condition(controlplanev1.TokenAvailableCondition, metav1.ConditionFalse, controlplanev1.TokenLostReason)),
			want: []string{"CAPK3sTokenUnavailable"},
		},
		"hosted: certificate authorities are lost": {
			is:   hosted(condition(controlplanev1.CertificatesAvailableCondition, metav1.ConditionFalse, controlplanev1.CertificatesLostReason)),
			want: []string{"CAPK3sCertificatesUnavailable"},
		},
		"hosted: a certificate authority expires soon": {
			is:   hosted(condition(controlplanev1.CertificatesAvailableCondition, metav1.ConditionTrue, controlplanev1.CertificatesExpireSoonReason)),
			want: []string{"CAPK3sCertificateAuthorityExpiresSoon"},
		},
		"hosted: a rollout replaces no Pod": {is: hosted(rollingOut(1)), want: []string{"CAPK3sRolloutStuck"}},
		"hosted: a rollout progresses":      {was: hosted(rollingOut(1)), is: hosted(rollingOut(2))},
		"hosted: one of three servers is not ready": {
			is: hosted(func(s *state) { *s.controlPlane.Status.ReadyReplicas = 2 }), want: []string{"CAPK3sHostedServerNotReady"},
		},
		"hosted: the feature gate is off": {
			is:   hosted(func(s *state) { s.controlPlane.Status = controlplanev1.KThreesControlPlaneStatus{} }),
			want: []string{"CAPK3sHostedNotReconciled"},
		},
	} {
		for _, alert := range tt.want {
			covered[alert] = true
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			// Each alert must survive an outage of three minutes and a change of leader, in a scrape that renames the namespace.
			is := healthy(tt.is)
			is.honorLabels = false
			was := is
			if tt.was != nil {
				was = healthy(tt.was)
			}
			server := replay(t, since{history, was}, since{10 * time.Minute, is}, since{4 * time.Minute, is.ledBy()}, since{time.Minute, is.ledBy("second")})
			assert.Equal(t, tt.want, server.firing())
			for _, rule := range rules(t) {
				for _, alert := range server.firingOf(rule.Alert) {
					for _, label := range labelsIn(rule) {
						assert.NotEmpty(t, alert.Get(label), "label %s of %s", label, rule.Alert)
					}
					if alert.Has("cluster_name") {
						assert.Equal(t, "default", alert.Get("namespace"), rule.Alert)
						assert.Equal(t, now.Add(-history), server.activeSince[alert.String()], "the timer of %s was reset", rule.Alert)
					}
				}
			}
		})
	}
	covered["CAPK3sMetricsAbsent"] = true // See TestAlerts_OneFiresIfTheMetricsAreAbsent.
	for _, rule := range rules(t) {
		assert.True(t, rule.Record != "" || covered[rule.Alert], "no case has %s", rule.Alert)
	}
}

var templateLabel = regexp.MustCompile(`\$labels\.(\w+)`)

// labelsIn are the labels that the text of an alert shows.
func labelsIn(rule rulefmt.Rule) []string {
	var names []string
	for _, match := range templateLabel.FindAllStringSubmatch(rule.Annotations["summary"], -1) {
		names = append(names, match[1])
	}
	return slices.Compact(names)
}
