package credentials

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/backupmetrics"
	"github.com/capk3s/capk3s/internal/backuprecord"
)

// backupSeries returns the values of a control plane's series, by the metric's name and its label "part".
func backupSeries(t *testing.T, controlPlane client.Object) map[string]float64 {
	t.Helper()
	families, err := metrics.Registry.Gather()
	require.NoError(t, err)
	series := map[string]float64{}
	for _, family := range families {
		for _, metric := range family.GetMetric() {
			labels := map[string]string{}
			for _, label := range metric.GetLabel() {
				labels[label.GetName()] = label.GetValue()
			}
			if labels["name"] == controlPlane.GetName() {
				series[family.GetName()+labels["part"]] = metric.GetGauge().GetValue()
			}
		}
	}
	return series
}

func TestReconcile_ComparesTheBackupRecordWithTheKeys(t *testing.T) {
	const outdated, saved = "capk3s_backup_outdated", "capk3s_last_backup_timestamp_seconds"
	f := newFixture(t)
	controlPlane := f.EffectiveOwner().Object
	f.reconcile(t)
	assert.Empty(t, backupSeries(t, controlPlane), "a different tool may make the backups")

	keys, err := backuprecord.ReadKeys(t.Context(), f.Client, f.key())
	require.NoError(t, err)
	require.NoError(t, backuprecord.Annotate(controlPlane, backuprecord.Record{KeysSavedAt: metav1.Unix(100, 0), Keys: keys}))
	f.reconcile(t)
	assert.Equal(t, map[string]float64{outdated: 0, saved + "keys": 100}, backupSeries(t, controlPlane))

	keys.Token = "previous"
	require.NoError(t, backuprecord.Annotate(controlPlane, backuprecord.Record{KeysSavedAt: metav1.Unix(200, 0), Keys: keys, DataSavedAt: metav1.Unix(300, 0)}))
	result := f.reconcile(t)
	want := map[string]float64{outdated: 1, saved + "keys": 200, saved + "data": 300}
	assert.Equal(t, want, backupSeries(t, controlPlane))

	backupmetrics.Update(controlPlane, f.Cluster.Name, nil, result.Certificates)
	assert.Equal(t, want, backupSeries(t, controlPlane), "an unusable token does not end the alert")

	backupmetrics.Delete(client.ObjectKeyFromObject(controlPlane))
	assert.Empty(t, backupSeries(t, controlPlane))

	f.reconcile(t)
	delete(controlPlane.GetAnnotations(), controlplanev1.BackupAnnotation)
	f.reconcile(t)
	assert.Empty(t, backupSeries(t, controlPlane))
}
