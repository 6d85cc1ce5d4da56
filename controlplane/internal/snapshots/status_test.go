package snapshots

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestIsOverdue_IgnoresAnInvalidSchedule(t *testing.T) {
	longAgo := testTime.Add(-9999 * time.Hour)
	assert.True(t, isOverdue("0 */12 * * *", longAgo, testTime))
	for _, schedule := range []string{"TZ=Europe/Berlin", "CRON_TZ=UTC", "never"} {
		assert.False(t, isOverdue(schedule, longAgo, testTime), schedule)
	}
}
