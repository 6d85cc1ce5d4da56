package snapshots

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
)

func TestIsOverdue_IgnoresAnInvalidSchedule(t *testing.T) {
	longAgo := testTime.Add(-9999 * time.Hour)
	assert.True(t, isOverdue("0 */12 * * *", longAgo, testTime))
	for _, schedule := range []string{"TZ=Europe/Berlin", "CRON_TZ=UTC", "never"} {
		assert.False(t, isOverdue(schedule, longAgo, testTime), schedule)
	}
}

func TestCatalog_IgnoresASnapshotFromAClockThatWasFarAhead(t *testing.T) {
	c := newCatalog(taken("before-ahead", inBucket, -370*24*time.Hour), taken("old", inBucket, 72*time.Hour))
	assert.False(t, c.HasFresh("before-", time.Time{}))
	assert.Equal(t, "old", c.Resolve(controlplanev1.LatestSnapshot).Name)

	condition := c.Condition(&etcd.View{Initialized: true}, func(*clusterv1.Machine) bool { return false }, "")
	assert.Equal(t, controlplanev1.SnapshotOverdueReason, condition.Reason)
	assert.Contains(t, condition.Message, "Snapshot before-ahead is dated in the future")

	assert.True(t, newCatalog(taken("before-zone", onDisk, -2*time.Hour)).HasFresh("before-", time.Time{}), "a clock in a wrong time zone")
}
