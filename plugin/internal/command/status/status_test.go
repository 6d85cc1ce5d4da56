package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/backuprecord"
	"github.com/capk3s/capk3s/internal/snapshot"
)

func TestJudgeBackup_CountsOnlyDataThatIsOffTheServers(t *testing.T) {
	t.Parallel()
	older, newer := metav1.Unix(100, 0), metav1.Unix(200, 0)
	onDisk, inBucket := snapshot.Snapshot{Created: newer, Location: "file:///a"}, snapshot.Snapshot{Created: older, Location: "s3://b/a"}
	for name, tt := range map[string]struct {
		facts       backupFacts
		recoverable metav1.ConditionStatus
		dataSavedAt metav1.Time
	}{
		"only on a server": {backupFacts{snapshots: []snapshot.Snapshot{onDisk}}, metav1.ConditionFalse, metav1.Time{}},
		"in the bucket":    {backupFacts{snapshots: []snapshot.Snapshot{onDisk, inBucket}}, metav1.ConditionTrue, older},
		"a newer file": {
			backupFacts{snapshots: []snapshot.Snapshot{inBucket}, record: backuprecord.Record{DataSavedAt: newer}}, metav1.ConditionTrue, newer,
		},
		"an external datastore": {backupFacts{separateData: "the external datastore"}, metav1.ConditionUnknown, metav1.Time{}},
	} {
		tt.facts.record.KeysSavedAt = older
		tt.facts.current = &tt.facts.record.Keys
		judged := judgeBackup(tt.facts)
		assert.Equal(t, tt.recoverable, judged.Recoverable, name)
		assert.Equal(t, tt.dataSavedAt, judged.DataSavedAt, name)
	}
}

func TestHostOf_IsNotReadyWhileTheStatusMayBeOutdated(t *testing.T) {
	t.Parallel()
	object := &infrav1.KThreesSSHHost{Status: infrav1.KThreesSSHHostStatus{State: infrav1.HostClaimed}}
	machine := &clusterv1.Machine{}
	conditions.Set(machine, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue})
	assert.Equal(t, metav1.ConditionTrue, hostOf(object, machine, false).Ready)
	assert.Equal(t, metav1.ConditionUnknown, hostOf(object, machine, true).Ready)
}
