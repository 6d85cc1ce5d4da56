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
	// Progress is never undone, so the record that shows more progress is newer. The first difference decides. The newer record:
	//   - accepted or rejected a restore request at a later time,
	//   - has no restore in progress,
	//   - chose its first server at a later time, or
	//   - shows that the API server has responded.
	return cmp.Or(
		x.restoreDecidedAt().Compare(y.restoreDecidedAt()),
		compareBool(!x.Restores(), !y.Restores()),
		x.Time.Compare(y.Time.Time),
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
