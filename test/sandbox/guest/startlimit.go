//go:build linux

package guest

import "time"

// systemd's defaults: a service that would start more often in the interval is not restarted again.
const (
	startLimitBurst    = 5
	startLimitInterval = 10 * time.Second
)

// startLimit counts the starts of a service in the current interval.
type startLimit struct {
	starts  int
	elapsed time.Duration
}

// reached records a start, and reports whether the next one is refused if it follows after the given time.
func (l *startLimit) reached(after time.Duration) bool {
	l.starts, l.elapsed = l.starts+1, l.elapsed+after
	if l.elapsed > startLimitInterval {
		*l = startLimit{}
	}
	return l.starts >= startLimitBurst
}
