package isolation

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestTurns_WaitsUntilATurnEndsOrExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		turns, start := NewTurns(2, time.Minute), time.Now()
		slowDone := turns.Take(t.Context())
		time.AfterFunc(time.Second, turns.Take(t.Context()))
		assert.Zero(t, time.Since(start))

		turns.Take(t.Context())
		assert.Equal(t, time.Second, time.Since(start))
		turns.Take(t.Context())
		assert.Equal(t, time.Minute, time.Since(start))

		slowDone()
		turns.Take(t.Context())
		assert.Equal(t, time.Minute+time.Second, time.Since(start), "an expired turn must not be released twice")
	})
}
