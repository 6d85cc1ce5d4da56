package snapshotbucket

import (
	"errors"
	"net"
	"net/http"
	"net/url"
	"syscall"

	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/pkg/k3s"
)

var errLocal = errors.New("the operator does not connect to loopback and link-local addresses")

// guard limits the size of the responses. With refuseLocal, it also keeps a tenant from reaching the operator's Pod or a metadata service.
func guard(transport *http.Transport, bucket k3s.SnapshotBucket, refuseLocal bool) (http.RoundTripper, error) {
	transport.MaxResponseHeaderBytes = isolation.MaxHeaderBytes
	if !refuseLocal {
		return limitedTransport{transport}, nil
	}
	// A proxy would hide the endpoint's address from the dialer.
	if host := (&url.URL{Host: bucket.Endpoint}).Hostname(); sshclient.IsLocal(net.JoinHostPort(host, "443")) {
		return nil, errLocal
	}
	dialer := &net.Dialer{Control: func(_, address string, _ syscall.RawConn) error {
		if sshclient.IsLocal(address) {
			return errLocal
		}
		return nil
	}}
	transport.DialContext = dialer.DialContext
	return limitedTransport{transport}, nil
}

type limitedTransport struct{ next http.RoundTripper }

// RoundTrip implements [http.RoundTripper].
func (t limitedTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	defer isolation.Wait(request.Context())()
	response, err := t.next.RoundTrip(request)
	if err == nil {
		response.Body = isolation.Body(request.Context(), response)
	}
	return response, err
}
