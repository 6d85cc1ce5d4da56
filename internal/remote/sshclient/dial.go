package sshclient

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"syscall"

	"github.com/capk3s/capk3s/internal/remote/tunnel"
)

// DialFunc opens a TCP connection to a host or a proxy.
type DialFunc func(ctx context.Context, network, address string) (net.Conn, error)

var errLocal = errors.New("loopback and link-local addresses are not allowed")

// refuseLocal keeps a tenant from reaching the operator's Pod or a metadata service. It accepts a host name.
func refuseLocal(hostPort string) error {
	if address, err := netip.ParseAddrPort(hostPort); err == nil && !address.Addr().Unmap().IsGlobalUnicast() {
		return errLocal
	}
	return nil
}

// IsLocal reports whether the operator refuses a result of [sshauth.HostPort], because it is a loopback or link-local address.
func IsLocal(hostPort string) bool { return refuseLocal(hostPort) != nil }

// guardedDialer checks each address after the name is resolved.
var guardedDialer = net.Dialer{Control: func(_, address string, _ syscall.RawConn) error { return refuseLocal(address) }}

// dial connects to the host, and never bypasses its proxy. Its errors quote nothing that a peer has sent.
func (t *Target) dial(ctx context.Context) (net.Conn, error) {
	if err := refuseLocal(t.hostPort); err != nil {
		return nil, err
	}
	dial := t.Dial
	if dial == nil {
		dial = guardedDialer.DialContext
	}
	if t.proxy == nil {
		conn, err := dial(ctx, "tcp", t.hostPort)
		return conn, stable(err)
	}
	conn, err := dial(ctx, "tcp", tunnel.ProxyAddress(t.proxy))
	if err != nil {
		return nil, fmt.Errorf("the proxy is unreachable: %w", stable(err))
	}
	if conn, err = tunnel.OpenThrough(ctx, conn, t.proxy, t.hostPort); err != nil {
		if refused, found := errors.AsType[*tunnel.RefusedError](err); found {
			return nil, fmt.Errorf("the proxy refused the tunnel with status %d", refused.Code)
		}
		return nil, errors.New("the proxy did not open a tunnel")
	}
	return conn, nil
}

// stable removes the ports from a dial error, so that a condition does not change with each attempt.
func stable(err error) error {
	if _, found := errors.AsType[*net.DNSError](err); found {
		return errors.New("the name cannot be resolved")
	}
	if operation, found := errors.AsType[*net.OpError](err); found {
		return operation.Err
	}
	return err
}
