package tunnel

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"syscall"
	"time"

	"golang.org/x/net/http/httpproxy"
)

const (
	// headStart is the time for which only the direct connection is tried.
	headStart = 500 * time.Millisecond

	// proxyPatience limits the wait for the proxy after the direct connection was refused. That is usually a closed port, but it can be
	// a firewall that admits only the proxy.
	proxyPatience = 3 * time.Second
)

// ProxyFor returns the proxy that HTTPS_PROXY and NO_PROXY select for HOST:PORT, or nil.
func ProxyFor(address string) *url.URL {
	proxyURL, _ := httpproxy.FromEnvironment().ProxyFunc()(&url.URL{Scheme: "https", Host: address}) // An invalid proxy is not used.
	return proxyURL
}

type attempt struct {
	conn net.Conn
	err  error
}

// DialDirectOrProxy connects to HOST:PORT directly if that works, and otherwise through a proxy, unless that is nil. dial may be nil.
// If the proxy responds that it cannot connect, the error is [syscall.ECONNREFUSED], because the port may only be closed.
func DialDirectOrProxy(
	ctx context.Context, dial func(ctx context.Context, network, address string) (net.Conn, error), proxyURL *url.URL, address string,
) (_ net.Conn, isDirect bool, _ error) {
	if dial == nil {
		dial = (&net.Dialer{}).DialContext
	}
	if proxyURL == nil {
		conn, err := dial(ctx, "tcp", address)
		return conn, true, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	start := func(connect func() (net.Conn, error)) <-chan attempt {
		result := make(chan attempt)
		go func() {
			conn, err := connect()
			select {
			case result <- attempt{conn, err}:
			case <-ctx.Done():
				if err == nil {
					_ = conn.Close()
				}
			}
		}()
		return result
	}
	direct := start(func() (net.Conn, error) { return dial(ctx, "tcp", address) })
	var proxied <-chan attempt
	var directErr, proxyErr error
	startProxy := time.NewTimer(headStart)
	defer startProxy.Stop()
	var giveUp <-chan time.Time
	for directErr == nil || proxyErr == nil {
		select {
		case <-startProxy.C:
			proxied = start(func() (net.Conn, error) { return dialProxy(ctx, dial, proxyURL, address) })
		case result := <-direct:
			if directErr = result.err; directErr == nil {
				return result.conn, true, nil
			}
			if proxied == nil {
				startProxy.Reset(0)
			}
			if errors.Is(directErr, syscall.ECONNREFUSED) {
				giveUp = time.After(proxyPatience)
			}
		case result := <-proxied:
			if proxyErr = result.err; proxyErr == nil {
				return result.conn, false, nil
			}
		case <-giveUp:
			proxyErr = context.DeadlineExceeded
		case <-ctx.Done():
			return nil, false, bothFailed(cmp.Or(directErr, ctx.Err()), cmp.Or(proxyErr, ctx.Err()))
		}
	}
	return nil, false, bothFailed(directErr, proxyErr)
}

// errBeyondProxy means that a proxy works, but has not connected.
var errBeyondProxy = errors.New("the proxy could not connect")

func dialProxy(ctx context.Context, dial func(context.Context, string, string) (net.Conn, error), proxyURL *url.URL, address string) (net.Conn, error) {
	conn, err := dial(ctx, "tcp", ProxyAddress(proxyURL))
	if err != nil {
		return nil, err
	}
	conn, err = OpenThrough(ctx, conn, proxyURL, address)
	refused, isRefused := errors.AsType[*RefusedError](err)
	isForbidden := isRefused && refused.Code < 500
	if err != nil && !isForbidden && ctx.Err() == nil {
		return nil, fmt.Errorf("%w: %w", errBeyondProxy, err)
	}
	return conn, err
}

// bothFailed wraps only one cause, because the proxy's own port says nothing about the target's.
func bothFailed(direct, proxied error) error {
	if errors.Is(proxied, errBeyondProxy) && !errors.Is(direct, syscall.ECONNREFUSED) {
		return fmt.Errorf("%w (directly: %s; through HTTPS_PROXY: %s)", syscall.ECONNREFUSED, direct.Error(), proxied.Error())
	}
	return fmt.Errorf("%w (through HTTPS_PROXY: %s)", direct, proxied.Error())
}
