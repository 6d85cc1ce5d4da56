package stall

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestObserve_PrintsOnceAndStopsOnlyForALastingFault(t *testing.T) {
	t.Parallel()
	// Examination n is n times 30 seconds after the start. Zero stands for never.
	for name, tc := range map[string]struct {
		finding    func(n int) Finding
		progressAt int
		printed    []int
		stop       int
	}{
		"final":              {finding: func(int) Finding { return Finding{Final: true} }, printed: []int{4}, stop: 6},
		"not final":          {finding: func(n int) Finding { return Finding{Quote: fmt.Sprint("port ", n)} }, printed: []int{4}},
		"alternating errors": {finding: func(n int) Finding { return Finding{Quote: []string{"x", "y"}[n%2]} }, printed: []int{4, 5}},
		"endless errors":     {finding: func(n int) Finding { return Finding{Quote: string(rune('g' + n))} }, printed: []int{4, 5, 6, 7, 8}},
		"new failures":       {finding: func(n int) Finding { return Finding{Final: true, Attempts: n} }, printed: []int{4}, stop: 6},
		"no new failure":     {finding: func(int) Finding { return Finding{Final: true, Attempts: 7} }, printed: []int{4}},
		"intermittent":       {finding: func(n int) Finding { return Finding{Final: n%3 != 0} }, printed: []int{4}},
		"late":               {finding: func(n int) Finding { return Finding{Final: n >= 9} }, printed: []int{4}, stop: 11},
		"progress meanwhile": {finding: func(int) Finding { return Finding{Final: true} }, progressAt: 5, printed: []int{4}, stop: 11},
	} {
		var tracker Tracker
		var printed []int
		var stop int
		at := func(n int) time.Time { return time.Unix(0, 0).Add(time.Duration(n) * Interval) }
		for n, progress := 1, 0; n < 20 && stop == 0; n++ {
			if n == tc.progressAt {
				progress = n
			}
			fresh, final := tracker.Observe([]Finding{tc.finding(n)}, at(n), at(progress))
			if len(fresh) > 0 {
				printed = append(printed, n)
			}
			if final != nil {
				stop = n
			}
		}
		assert.Equal(t, tc.printed, printed, name)
		assert.Equal(t, tc.stop, stop, name)
	}
}

func TestActive_OmitsATotalUntilItChanges(t *testing.T) {
	t.Parallel()
	var tracker Tracker
	total := func(text string) []Activity { return []Activity{{Subject: "pi1", Text: text, IsTotal: true}} }
	assert.Empty(t, tracker.Active(total("1 MB")))
	assert.Empty(t, tracker.Active(total("1 MB")))
	assert.Equal(t, total("2 MB"), tracker.Active(total("2 MB")))
}
