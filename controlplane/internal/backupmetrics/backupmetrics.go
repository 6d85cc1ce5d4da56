// Package backupmetrics exports the record of a cluster's last backup. A cluster without a record has no series, so a user of a
// different backup tool gets no alert.
package backupmetrics

import (
	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/capk3s/capk3s/internal/backuprecord"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
)

var (
	lastBackupTime = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "capk3s_last_backup_timestamp_seconds",
		Help: "Unix time at which clusterctl k3s last backed up a part of the cluster: its keys or its data.",
	}, []string{"namespace", "name", "cluster_name", "part"})

	outdated = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "capk3s_backup_outdated",
		Help: "Whether the last backup lacks the cluster's current token or CAs.",
	}, []string{"namespace", "name", "cluster_name"})
)

func init() { metrics.Registry.MustRegister(lastBackupTime, outdated) }

// Update exports the record of a control plane. tokens and set are nil while they are unusable, as during a token rotation. The
// previous result of the comparison is then kept.
func Update(controlPlane metav1.Object, cluster string, tokens *token.Token, set *certs.Set) {
	record := backuprecord.Of(controlPlane)
	namespace, name := controlPlane.GetNamespace(), controlPlane.GetName()
	for part, saved := range map[string]metav1.Time{"keys": record.KeysSavedAt, "data": record.DataSavedAt} {
		if saved.IsZero() {
			lastBackupTime.DeleteLabelValues(namespace, name, cluster, part)
		} else {
			lastBackupTime.WithLabelValues(namespace, name, cluster, part).Set(float64(saved.Unix()))
		}
	}
	switch {
	case record.KeysSavedAt.IsZero():
		outdated.DeleteLabelValues(namespace, name, cluster)
	case tokens == nil || set == nil:
	case record.Keys == backuprecord.KeysOf(tokens, set):
		outdated.WithLabelValues(namespace, name, cluster).Set(0)
	default:
		outdated.WithLabelValues(namespace, name, cluster).Set(1)
	}
}

// Delete removes the series of a control plane that is no longer reconciled.
func Delete(controlPlane client.ObjectKey) {
	labels := prometheus.Labels{"namespace": controlPlane.Namespace, "name": controlPlane.Name}
	lastBackupTime.DeletePartialMatch(labels)
	outdated.DeletePartialMatch(labels)
}
