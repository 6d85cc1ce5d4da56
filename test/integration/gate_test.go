package integration

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"path"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// createGate holds back the first request that creates a Secret with a given name.
type createGate struct {
	ctx  context.Context
	name string

	used            atomic.Bool
	arrived, opened chan struct{}
	status          chan int
}

// newCreateGate returns a gate that also opens when ctx ends.
func newCreateGate(ctx context.Context, name string) *createGate {
	return &createGate{ctx: ctx, name: name, arrived: make(chan struct{}), opened: make(chan struct{}), status: make(chan int, 1)}
}

func (g *createGate) awaitRequest(t *testing.T) {
	t.Helper()
	select {
	case <-g.arrived:
	case <-time.After(patience):
		require.FailNow(t, "the operator did not try to create Secret "+g.name)
	}
}

// open forwards the request, and returns the status code of the response; zero if there was none.
func (g *createGate) open() int {
	close(g.opened)
	return <-g.status
}

func (g *createGate) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		if !g.matches(r) || g.used.Swap(true) {
			return next.RoundTrip(r)
		}
		close(g.arrived)
		select {
		case <-g.opened:
		case <-g.ctx.Done():
		}
		defer close(g.status)
		response, err := next.RoundTrip(r)
		if err == nil {
			g.status <- response.StatusCode
		}
		return response, err
	})
}

func (g *createGate) matches(r *http.Request) bool {
	if r.Method != http.MethodPost || path.Base(r.URL.Path) != "secrets" {
		return false
	}
	body, err := r.GetBody()
	if err != nil {
		return false
	}
	content, err := io.ReadAll(body)
	return err == nil && bytes.Contains(content, []byte(g.name))
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }
