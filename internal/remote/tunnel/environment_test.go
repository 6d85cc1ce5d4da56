package tunnel

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDialDirectOrProxy_UsesTheProxyOnlyIfNoDirectConnectionWorks(t *testing.T) {
	type peer func(context.Context) (net.Conn, error)
	responds := func(status int) peer {
		return func(context.Context) (net.Conn, error) {
			near, far := net.Pipe()
			go func() {
				if _, err := http.ReadRequest(bufio.NewReader(far)); err == nil {
					_, _ = fmt.Fprintf(far, "HTTP/1.1 %d X\r\nContent-Length: 0\r\n\r\n", status)
				}
			}()
			return near, nil
		}
	}
	open := responds(http.StatusOK)
	closed := func(context.Context) (net.Conn, error) { return nil, syscall.ECONNREFUSED }
	filtered := func(ctx context.Context) (net.Conn, error) {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	const limit = 10 * time.Second
	for name, tc := range map[string]struct {
		direct, proxy peer
		isDirect      bool
		err           error
		takes         time.Duration
	}{
		"both work":                       {open, open, true, nil, 0},
		"the proxy is silent":             {open, filtered, true, nil, 0},
		"a firewall drops":                {filtered, open, false, nil, headStart},
		"a firewall rejects":              {closed, open, false, nil, 0},
		"closed, and a silent proxy":      {closed, filtered, false, syscall.ECONNREFUSED, proxyPatience},
		"closed beyond the proxy":         {filtered, responds(http.StatusBadGateway), false, syscall.ECONNREFUSED, limit},
		"filtered, and the proxy forbids": {filtered, responds(http.StatusForbidden), false, context.DeadlineExceeded, limit},
		"filtered, and the proxy is down": {filtered, closed, false, context.DeadlineExceeded, limit},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), limit)
				defer cancel()
				dial := func(ctx context.Context, _, address string) (net.Conn, error) {
					return map[string]peer{"api:6443": tc.direct, "proxy:80": tc.proxy}[address](ctx)
				}
				start := time.Now()
				conn, isDirect, err := DialDirectOrProxy(ctx, dial, &url.URL{Scheme: "http", Host: "proxy"}, "api:6443")
				require.ErrorIs(t, err, tc.err)
				if err == nil {
					require.NoError(t, conn.Close())
				}
				assert.Equal(t, tc.isDirect, isDirect)
				assert.Equal(t, tc.takes, time.Since(start))
			})
		})
	}
}
