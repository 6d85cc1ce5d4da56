package target

import (
	"net/http"
	"sync/atomic"
	"time"
)

// serverClock estimates the management cluster's time from the Date header of its responses. The operator compares a requested
// time with its own clock, which the clock of the user's computer may not match.
type serverClock struct {
	// offset is the server's time minus the local time, in nanoseconds. It is zero until a response has a valid Date header.
	offset atomic.Int64
}

// Now returns the management cluster's time in whole seconds, the precision of times in the API. It can be a second behind.
func (m *Management) Now() time.Time {
	return time.Now().Add(time.Duration(m.clock.offset.Load())).UTC().Truncate(time.Second)
}

// wrap returns a transport that sets the clock from each response.
func (c *serverClock) wrap(next http.RoundTripper) http.RoundTripper {
	return &clockTransport{clock: c, next: next}
}

type clockTransport struct {
	clock *serverClock
	next  http.RoundTripper
}

// RoundTrip implements [http.RoundTripper].
func (t *clockTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	if date, err := http.ParseTime(response.Header.Get("Date")); err == nil {
		t.clock.offset.Store(int64(time.Until(date)))
	}
	return response, nil
}

// WrappedRoundTripper returns the underlying transport, which client-go needs to cancel a request.
func (t *clockTransport) WrappedRoundTripper() http.RoundTripper { return t.next }
