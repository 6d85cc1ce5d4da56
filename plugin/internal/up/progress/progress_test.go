package progress

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

func TestProgress_CountsOnlyNewStates(t *testing.T) {
	t.Parallel()
	var printed strings.Builder
	p := New(&printed)
	p.Say("lab", "one")
	p.Say("lab", "two")
	advanced := p.LastProgress()
	for range 3 {
		p.Say("lab", "one")
		p.ShowActivity("lab", "two")
		p.sayFailure("lab", "Waiting", io.EOF)
		p.sayFailure("lab", "Waiting", io.ErrClosedPipe)
	}
	assert.Equal(t, advanced, p.LastProgress())
	assert.Equal(t, 2, strings.Count(printed.String(), "The last attempt failed"))
}

func TestProgress_PrintsTheCauseOfADelayOnlyAfterAStall(t *testing.T) {
	t.Parallel()
	var printed strings.Builder
	now := time.Now()
	p := New(&printed)
	p.UseClock(func() time.Time { return now })
	delay := &DelayError{Reason: "1 of 3 servers are ready", Cause: "a raw condition"}
	p.sayDelay("lab", "Waiting", delay)
	now = now.Add(stall.ReportAfter - time.Second)
	p.sayDelay("lab", "Waiting", delay)
	assert.Equal(t, " 0:00 lab: Waiting: 1 of 3 servers are ready\n", printed.String())
	assert.Contains(t, p.Latest(), delay.Cause)

	advanced := p.LastProgress()
	for range 2 {
		now = now.Add(time.Second)
		p.sayDelay("lab", "Waiting", delay)
	}
	assert.Equal(t, " 0:00 lab: Waiting: 1 of 3 servers are ready\n 2:00 lab: Waiting: 1 of 3 servers are ready: a raw condition\n", printed.String())
	assert.Equal(t, advanced, p.LastProgress())
}
