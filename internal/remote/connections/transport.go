package connections

import (
	"context"
	"errors"
	"net"
	"net/http"
	"strings"
	"time"

	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/runtime"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/connrotation"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// streamBuffer limits the bytes that a server can send ahead of a throttled reader. The default is 4 MiB for each request.
const streamBuffer = 256 << 10

// newTransport returns an authenticating transport whose TCP connections are closed when lifetime ends. The transports that
// client-go creates cannot be closed while they are in use, and are shared by all clients with the same TLS settings.
func newTransport(lifetime context.Context, config *rest.Config) (http.RoundTripper, error) {
	tlsConfig, err := rest.TLSConfigFor(config)
	if err != nil {
		return nil, err
	}
	dialer := connrotation.NewDialer((&net.Dialer{Timeout: 30 * time.Second, KeepAlive: 30 * time.Second}).DialContext)
	context.AfterFunc(lifetime, dialer.CloseAll)
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		if lifetime.Err() != nil {
			return nil, errClosed
		}
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(lifetime, cancel)()
		conn, err := dialer.DialContext(ctx, network, address)
		if lifetime.Err() != nil {
			// The dial may have finished after the other connections were closed.
			dialer.CloseAll()
			return nil, errClosed
		}
		return conn, err
	}
	return rest.HTTPWrappersForConfig(config, newBoundedTransport(utilnet.SetTransportDefaults(&http.Transport{
		MaxResponseHeaderBytes: isolation.MaxHeaderBytes,
		HTTP2:                  &http.HTTP2Config{MaxReceiveBufferPerStream: streamBuffer},
		Proxy:                  config.Proxy,
		DialContext:            dial,
		TLSClientConfig:        tlsConfig,
		DisableCompression:     config.DisableCompression,
	})))
}

// boundedTransport applies the limits of package isolation to every response of one cluster.
type boundedTransport struct {
	next    http.RoundTripper
	watches *rate.Limiter
}

func newBoundedTransport(next http.RoundTripper) http.RoundTripper {
	return boundedTransport{next: next, watches: isolation.NewWatchLimiter()}
}

// RoundTrip implements [http.RoundTripper].
func (t boundedTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	switch {
	case err != nil:
		return nil, err
	case response.StatusCode >= http.StatusMultipleChoices && response.StatusCode < http.StatusBadRequest:
		// Following a redirect would allow SSRF.
		return nil, errors.Join(errors.New("the API server responded with a redirect"), response.Body.Close())
	case response.StatusCode == http.StatusOK && strings.Contains(request.URL.RawQuery, "watch=true"):
		response.Body = isolation.WatchBody(request.Context(), response, t.watches)
	default:
		response.Body = isolation.Body(request.Context(), response)
	}
	// client-go selects its decoder by this header, but the limits hold only for JSON and plain text.
	if !strings.HasPrefix(response.Header.Get("Content-Type"), "text/plain") {
		response.Header.Set("Content-Type", runtime.ContentTypeJSON)
	}
	return response, nil
}
