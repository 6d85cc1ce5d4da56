// Package clusterproxy selects the proxy through which the management cluster reaches a workload cluster. No error of this
// package quotes a URL, because it may have a password.
package clusterproxy

import (
	"context"
	"errors"
	"net/url"
	"strings"
)

// Parse returns the URL in a Secret's value. It ignores a byte order mark and surrounding white space, which editors add.
func Parse(value []byte) (*url.URL, error) {
	proxy, err := url.Parse(strings.TrimSpace(strings.TrimPrefix(string(value), "\ufeff")))
	// After an unescaped delimiter, the start of a password would be parsed as the port, and appear in connection errors.
	if err != nil || proxy.Hostname() == "" || strings.TrimPrefix(proxy.Path, "/")+proxy.RawQuery+proxy.Fragment != "" ||
		proxy.Scheme != "http" && proxy.Scheme != "socks5" {
		return nil, errors.New("it must be socks5://HOST:PORT or http://HOST:PORT in UTF-8, and special characters of a password must be percent-encoded")
	}
	return proxy, nil
}

type key struct{}

// With returns a context whose requests to a supervisor use the proxy that resolve returns.
func With(ctx context.Context, resolve func() (*url.URL, error)) context.Context {
	return context.WithValue(ctx, key{}, resolve)
}

// From returns the proxy of a context, or nil if it has none.
func From(ctx context.Context) (*url.URL, error) {
	if resolve, ok := ctx.Value(key{}).(func() (*url.URL, error)); ok {
		return resolve()
	}
	return nil, nil
}
