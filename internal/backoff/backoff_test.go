package backoff

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestRetries_DoubleTheDelayUntilForgottenOrExpired(t *testing.T) {
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	var retries Retries
	fail := func(operation string) time.Duration {
		retries.Add(operation, "timeout", now)
		return retries.All(now)[operation].Next.Sub(now)
	}
	for _, seconds := range []time.Duration{10, 20, 40, 80, 160, 300, 300, 300} {
		assert.Equal(t, seconds*time.Second, fail("save"))
	}
	assert.Equal(t, "timeout", retries.All(now)["save"].Cause)
	assert.Equal(t, 10*time.Second, fail("upload"), "each operation has its own delay")

	retries.Forget("save")
	assert.Equal(t, 10*time.Second, fail("save"))

	assert.Len(t, retries.All(now.Add(time.Hour)), 2)
	assert.Empty(t, retries.All(now.Add(time.Hour+11*time.Second)))
}
