package up

import (
	"context"
	"net"
)

// isBehindJump reports whether ssh reaches the host with ProxyJump or ProxyCommand.
func (h *host) isBehindJump() bool { return false }

// dialFromHere connects to HOST:PORT in the way that this computer reaches the API of a cluster on a host. The error for a closed port
// is [syscall.ECONNREFUSED].
func (s *session) dialFromHere(ctx context.Context, _ *host, address string) (net.Conn, error) {
	if s.dial != nil {
		return s.dial(ctx, "tcp", address)
	}
	return (&net.Dialer{}).DialContext(ctx, "tcp", address)
}

// secondLogin returns a copy of the host that a different goroutine may use. The copy never prompts, and the caller disconnects it.
// Call this method before that goroutine starts, or at least while no operation of the host is running.
func (h *host) secondLogin() *host {
	second := *h
	second.connection = nil
	second.signers = append(second.signers[:0:0], h.signers...)
	return &second
}
