package tunnel

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"net"
	"net/http"
	"net/url"
	"strings"

	"golang.org/x/net/proxy"
)

var defaultPorts = map[string]string{"http": "80", "https": "443", "socks5": "1080", "socks5h": "1080"}

// ProxyAddress returns HOST:PORT for the URL of an HTTP, HTTPS or SOCKS5 proxy.
func ProxyAddress(proxyURL *url.URL) string {
	return net.JoinHostPort(proxyURL.Hostname(), cmp.Or(proxyURL.Port(), defaultPorts[proxyURL.Scheme]))
}

// OpenThrough is like [Open], for a connection to a proxy. It uses the protocol and the credentials in the proxy's URL.
func OpenThrough(ctx context.Context, conn net.Conn, proxyURL *url.URL, target string) (net.Conn, error) {
	if strings.HasPrefix(proxyURL.Scheme, "socks5") {
		socks, err := proxy.FromURL(proxyURL, connected{conn})
		if err != nil {
			return nil, errors.Join(err, conn.Close())
		}
		return socks.(proxy.ContextDialer).DialContext(ctx, "tcp", target)
	}
	if proxyURL.Scheme == "https" {
		conn = tls.Client(conn, &tls.Config{ServerName: proxyURL.Hostname(), MinVersion: tls.VersionTLS12})
	}
	header := http.Header{}
	if user := proxyURL.User; user != nil {
		password, _ := user.Password()
		header.Set("Proxy-Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(user.Username()+":"+password)))
	}
	return Open(ctx, conn, "the proxy", target, header)
}

type connected struct{ conn net.Conn }

// Dial implements [proxy.Dialer].
func (c connected) Dial(_, _ string) (net.Conn, error) { return c.conn, nil }
