package webhooklimit

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
)

// letters is an endless body.
type letters struct{}

func (letters) Read(p []byte) (int, error) { return len(p), nil }

// server reads each body. It keeps the requests for the path /hold running until the test ends.
type server struct {
	http.Handler
	t    *testing.T
	held chan struct{}
}

func newServer(t *testing.T, limits *Limits) *server {
	s := &server{t: t, held: make(chan struct{})}
	s.Handler = limits.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, err := io.Copy(io.Discard, r.Body); err != nil {
			w.WriteHeader(http.StatusBadRequest)
		}
		if r.URL.Path == "/hold" {
			s.held <- struct{}{}
			<-r.Context().Done()
		}
	}))
	return s
}

func (s *server) post(path string, body io.Reader) int {
	response := httptest.NewRecorder()
	s.ServeHTTP(response, httptest.NewRequestWithContext(s.t.Context(), http.MethodPost, path, body))
	return response.Code
}

func (s *server) hold(requests int, size int64) {
	var group sync.WaitGroup
	s.t.Cleanup(group.Wait)
	for range requests {
		group.Go(func() { s.post("/hold", io.LimitReader(letters{}, size)) })
		<-s.held
	}
}

func TestHandler_AcceptsALargeListAndEndsAnEndlessBody(t *testing.T) {
	s := newServer(t, &Limits{})
	assert.Equal(t, http.StatusOK, s.post("/", io.LimitReader(letters{}, 10_000*12<<10)))
	assert.Equal(t, http.StatusBadRequest, s.post("/", letters{}))
}

func TestHandler_LimitsRunningRequestsAndReleasesThem(t *testing.T) {
	limits := &Limits{}
	t.Run("bytes", func(t *testing.T) {
		s := newServer(t, limits)
		s.hold(2, maxBody)
		assert.Equal(t, http.StatusBadRequest, s.post("/", io.LimitReader(letters{}, 1<<20)))
		assert.Equal(t, http.StatusOK, s.post("/", io.LimitReader(letters{}, freeBytes)), "a single object is still converted")
	})
	t.Run("requests", func(t *testing.T) {
		s := newServer(t, limits)
		s.hold(maxRequests, 1)
		assert.Equal(t, http.StatusTooManyRequests, s.post("/", http.NoBody))
	})
	assert.Equal(t, http.StatusOK, newServer(t, limits).post("/", io.LimitReader(letters{}, maxBody)))
	assert.Zero(t, limits.bytes.Load())
}
