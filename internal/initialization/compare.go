package initialization

import (
	"cmp"
	"encoding/json"
	"time"
)

// Compare reports which of two JSON-encoded [Record] values of one cluster is newer. The result is positive if a is newer,
// negative if b is newer, and 0 if the order cannot be determined. An empty or invalid value is older than any valid value.
func Compare(a, b string) int {
	var x, y Record
	xReadable, yReadable := json.Unmarshal([]byte(a), &x) == nil, json.Unmarshal([]byte(b), &y) == nil
	if !xReadable || !yReadable {
		return compareBool(xReadable, yReadable)
	}
	// Progress is never undone, so the record that shows more progress is newer. cmp.Or returns the first comparison that is not
	// a tie.
	return cmp.Or(
		// The newer record accepted or rejected a restore request at a later time.
		x.restoreDecidedAt().Compare(y.restoreDecidedAt()),
		// For the same request, a finished restore is newer than a restore in progress.
		compareBool(!x.Restores(), !y.Restores()),
		// The newer record chose its first server at a later time.
		x.Time.Compare(y.Time.Time),
		// For the same first server, the newer record shows that the API server has responded.
		compareBool(x.Served, y.Served),
	)
}

// restoreDecidedAt returns when the last restore request was accepted or refused, or zero if there was no request. It falls back
// to RequestedAt for records without DecidedAt.
func (r *Record) restoreDecidedAt() time.Time {
	switch {
	case r.Restore == nil:
		return time.Time{}
	case r.Restore.DecidedAt.IsZero():
		return r.Restore.RequestedAt.Time
	}
	return r.Restore.DecidedAt.Time
}

// compareBool orders false before true.
func compareBool(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}
