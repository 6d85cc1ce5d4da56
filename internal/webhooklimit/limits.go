// Package webhooklimit limits the requests to the webhook server, which any Pod can reach without authentication.
package webhooklimit

import (
	"errors"
	"io"
	"net/http"
	"sync/atomic"
	"time"
)

const (
	// maxBody limits a request. The API server converts a whole list in one request, so it fits 10,000 objects of 12 KiB.
	maxBody = 128 << 20

	// maxResponse leaves room for the annotations that a conversion adds.
	maxResponse = 160 << 20

	// maxBytes limits the bodies of all running requests together. The first freeBytes of each body do not count, so that large
	// requests cannot keep single objects from being converted.
	maxBytes  = 256 << 20
	freeBytes = 64 << 10

	// maxRequests limits the running requests. By default, an API server handles 600 requests at a time.
	maxRequests = 2000

	// timeout limits the time to send a request and to receive its response. The API server waits no longer.
	timeout = 30 * time.Second
)

var errBusy = errors.New("the running requests are too large in total")

// Limits holds the counters that the handlers of one server share. The zero value is ready to use.
type Limits struct {
	requests, bytes atomic.Int64
}

// Handler returns a handler that rejects a request beyond the limits, or ends its body with an error.
func (l *Limits) Handler(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		running := l.requests.Add(1)
		defer l.requests.Add(-1)
		switch {
		case running > maxRequests:
			w.Header().Set("Retry-After", "1")
			http.Error(w, "Too many requests are running", http.StatusTooManyRequests)
			return
		case r.ContentLength > maxBody:
			http.Error(w, "The request is too large. List the objects in pages", http.StatusRequestEntityTooLarge)
			return
		}
		// The deadlines fail only for a ResponseWriter without a connection.
		controller, deadline := http.NewResponseController(w), time.Now().Add(timeout)
		_, _ = controller.SetReadDeadline(deadline), controller.SetWriteDeadline(deadline)
		b := &body{ReadCloser: http.MaxBytesReader(w, r.Body, maxBody), limits: l}
		defer func() { l.bytes.Add(-b.counted()) }()
		r.Body = b
		next.ServeHTTP(w, r)
	})
}

// body counts bytes as they arrive, so that a client cannot reserve memory by announcing a length.
type body struct {
	io.ReadCloser
	limits *Limits
	size   int64
}

func (b *body) counted() int64 { return max(b.size-freeBytes, 0) }

func (b *body) grow(bytes int) error {
	before := b.counted()
	b.size += int64(bytes)
	if added := b.counted() - before; added > 0 && b.limits.bytes.Add(added) > maxBytes {
		return errBusy
	}
	if b.size > maxResponse {
		return errors.New("the response is too large: list the objects in pages")
	}
	return nil
}

// Grow counts the bytes by which a response exceeds its request. It does nothing outside [Limits.Handler].
func Grow(r *http.Request, bytes int) error {
	if b, limited := r.Body.(*body); limited && bytes > 0 {
		return b.grow(bytes)
	}
	return nil
}

func (b *body) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err := b.grow(n); err != nil {
		return 0, err
	}
	return n, err
}
