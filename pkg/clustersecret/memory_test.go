package clustersecret

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestMemorySet_RemovesExpiredEntriesInBatches(t *testing.T) {
	const entries = 1000
	var memory Memory[int, int]
	now, sweeps := time.Now(), 0
	for i := range 10 * entries {
		// Each entry outlives the next 1,000 calls, so one entry expires before every later call.
		now = now.Add(time.Second)
		before := len(memory.entries)
		memory.Set(i, i, now, entries*time.Second)
		if len(memory.entries) <= before {
			sweeps++
		}
		require.LessOrEqual(t, len(memory.entries), 2*entries)
		_, found := memory.Get(i-entries, now)
		require.False(t, found, "an expired entry is not returned, even before it is removed")
		_, found = memory.Get(max(0, i-entries+1), now)
		require.True(t, found)
	}
	require.LessOrEqual(t, sweeps, 10)
}
