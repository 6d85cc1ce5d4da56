package access

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/capk3s/capk3s/internal/remote/tunnel"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// apiRoute is the way in which this computer reaches the cluster's API: forwarded by a server behind a jump host, directly, or through
// the proxy of the environment. It is safe for concurrent use.
type apiRoute struct {
	// destinations is the result of [files.Directory.RecordedDestinations].
	destinations     map[string]string
	readDestinations sync.Once

	mutex sync.Mutex

	// gateways has the servers behind a jump host. The one that has worked last comes first.
	gateways []*Host

	// isNamedDirect is true if the command names servers, and none of them is behind a jump host. Those of a backup then do not count.
	isNamedDirect bool

	// failures has the gateways whose login has failed recently.
	failures map[*Host]gatewayFailure

	// bypassed is the host that the last connection has reached without the environment's proxy, or empty.
	bypassed string

	warnOnce sync.Once
}

type gatewayFailure struct {
	err   error
	until time.Time
}

// gatewayPause is the time between two failed logins to a gateway. Callers poll, and hosts ban a client after repeated failures.
const gatewayPause = 30 * time.Second

func (a *apiRoute) setNamedServers(servers []*Host) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	a.gateways = slices.DeleteFunc(slices.Clone(servers), func(h *Host) bool { return !h.IsBehindJump() })
	a.isNamedDirect = len(servers) > 0 && len(a.gateways) == 0
}

// AddServersToRoute adds the servers of a backup that are behind a jump host.
func (c *Client) AddServersToRoute(b *files.Blueprint) {
	a := &c.route
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if c.ssh == nil || a.isNamedDirect {
		return
	}
	for _, object := range b.Hosts {
		isKnown := slices.ContainsFunc(a.gateways, func(h *Host) bool { return h.Name == object.Name })
		if isKnown || object.Spec.Pool != b.ServerPool() {
			continue
		}
		// The phase that needs the host reports the error.
		if h, err := c.HostOf(b, object); err == nil && h.IsBehindJump() {
			a.gateways = append(a.gateways, h)
		}
	}
}

// preferredGateway returns nil unless the API is behind a jump host.
func (a *apiRoute) preferredGateway() *Host {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if len(a.gateways) == 0 {
		return nil
	}
	return a.gateways[0]
}

func (a *apiRoute) isForwarded() bool { return a.preferredGateway() != nil }

// withGateway calls use for one gateway after the other, until the error is not that of the gateway itself.
func (a *apiRoute) withGateway(use func(*Host) error) error {
	a.mutex.Lock()
	gateways := slices.Clone(a.gateways)
	a.mutex.Unlock()
	var first error
	for _, h := range gateways {
		err := cmp.Or(h.loginFailure, a.recentFailure(h))
		if err == nil {
			err = use(h)
			if !a.record(h, err) {
				return err
			}
		}
		first = cmp.Or(first, fmt.Errorf("host %s: %w", h.Name, err))
	}
	return &gatewayError{first}
}

// gatewayError means that no server forwards connections, which says nothing about the API.
type gatewayError struct{ error }

func (e *gatewayError) Unwrap() error { return e.error }

func (a *apiRoute) recentFailure(h *Host) error {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if failure := a.failures[h]; time.Now().Before(failure.until) {
		return failure.err
	}
	return nil
}

// record notes the result of using a gateway, and reports whether the gateway itself has failed.
func (a *apiRoute) record(h *Host, err error) (hasFailed bool) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if _, isLogin := errors.AsType[*openssh.Error](err); isLogin || errors.Is(err, openssh.ErrProhibited) {
		if a.failures == nil {
			a.failures = map[*Host]gatewayFailure{}
		}
		a.failures[h] = gatewayFailure{err: err, until: time.Now().Add(gatewayPause)}
		return true
	}
	others := slices.DeleteFunc(slices.Clone(a.gateways), func(other *Host) bool { return other == h })
	if errors.Is(err, context.DeadlineExceeded) {
		// The host may have died before ssh has noticed it.
		a.gateways = append(others, h)
	} else if err == nil {
		a.gateways = append([]*Host{h}, others...)
	}
	return false
}

// logIn makes sure that a gateway is connected. Unlike a request to the API, it has time for a prompt.
func (a *apiRoute) logIn(ctx context.Context) error {
	return a.withGateway(func(h *Host) error {
		_, err := h.userLogin.client.Connect(ctx, h.sshSettings())
		return err
	})
}

func (a *apiRoute) forward(ctx context.Context, address string) (conn net.Conn, err error) {
	err = a.withGateway(func(h *Host) (err error) {
		conn, err = h.forward(ctx, address)
		return err
	})
	return conn, err
}

// DialFromHere connects to HOST:PORT in the way that this computer reaches the API of a cluster on a host: forwarded by that host if it
// is behind a jump host, and otherwise directly or through the environment's proxy. The error for a closed port is
// [syscall.ECONNREFUSED]. A proxy does not reveal why it cannot connect, so the error of a proxy that responds is that one too.
func (c *Client) DialFromHere(ctx context.Context, h *Host, address string) (net.Conn, error) {
	switch {
	case h.IsBehindJump():
		return h.forward(ctx, address)
	case c.Dial != nil:
		return c.Dial(ctx, "tcp", address)
	}
	conn, _, err := tunnel.DialDirectOrProxy(ctx, nil, tunnel.ProxyFor(address), address)
	return conn, err
}

// apiDialTimeout allows for a login to a gateway.
const apiDialTimeout = 45 * time.Second

// dialAPI connects to the API at HOST:PORT.
func (c *Client) dialAPI(ctx context.Context, _, address string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, apiDialTimeout)
	defer cancel()
	if c.route.isForwarded() {
		return c.route.forward(ctx, address)
	}
	conn, isDirect, err := tunnel.DialDirectOrProxy(ctx, c.Dial, tunnel.ProxyFor(address), address)
	if err == nil {
		c.route.mutex.Lock()
		defer c.route.mutex.Unlock()
		c.route.bypassed = ""
		if isDirect {
			c.route.bypassed, _, _ = net.SplitHostPort(address)
		}
	}
	return conn, err
}

// needsRoute reports whether a connection to HOST:PORT needs [Client.dialAPI].
func (c *Client) needsRoute(address string) bool {
	return c.route.isForwarded() || tunnel.ProxyFor(address) != nil
}
