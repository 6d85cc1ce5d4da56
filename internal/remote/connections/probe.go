package connections

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// probePath is kube-apiserver's check of its datastore. A server that is cut off from etcd still serves most other paths, and
// keeps its watches open without sending any change.
const probePath = "/readyz/etcd"

var (
	errNoDatastore     = errors.New("the API server responds, but cannot read from its datastore")
	errRequestTimedOut = errors.New("a request timed out")
)

// probe returns nil if the API server works, and [errNoDatastore] if it responds but is cut off from its datastore.
func (c *connection) probe(ctx context.Context, timeout time.Duration) error {
	defer isolation.Wait(ctx)()
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	// Probes are most of the operator's work at rest, so first try a plain request whose response has no body.
	request, err := http.NewRequestWithContext(ctx, http.MethodHead, c.probeURL, nil)
	if err != nil {
		return fmt.Errorf("creating the health probe: %w", err)
	}
	status := 0
	if response, err := c.transport.RoundTrip(request); err == nil {
		response.Body.Close()
		status = response.StatusCode
	}
	if status == http.StatusOK {
		return nil
	}
	if ctx.Err() != nil {
		return fmt.Errorf("the API server did not respond within %s: %w", timeout, ctx.Err())
	}
	if err := c.getRoot(ctx); err != nil {
		return err
	}
	if status == http.StatusInternalServerError {
		return errNoDatastore
	}
	// The kubeconfig may lack the permission for probePath.
	return nil
}

// getRoot sends GET / with client-go, which retries after a connection reset or throttling, and returns typed API errors.
func (c *connection) getRoot(ctx context.Context) error {
	defer isolation.Wait(ctx)()
	if _, err := c.core.Get().AbsPath("/").SetHeader("Accept", runtime.ContentTypeJSON).DoRaw(ctx); err != nil {
		return fmt.Errorf("probing the API server: %w", err)
	}
	return nil
}

// timeoutDetector sets timedOut when the client or the API server gives up on a request.
type timeoutDetector struct {
	next     http.RoundTripper
	timedOut *atomic.Bool
}

// RoundTrip implements [http.RoundTripper].
func (d timeoutDetector) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := d.next.RoundTrip(request)
	deadline, limited := request.Context().Deadline()
	clientGaveUp := err != nil && limited && !time.Now().Before(deadline)
	serverGaveUp := err == nil && response.StatusCode == http.StatusGatewayTimeout
	if clientGaveUp || serverGaveUp {
		d.timedOut.Store(true)
	}
	return response, err
}
