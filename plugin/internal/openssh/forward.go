package openssh

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"syscall"

	"golang.org/x/crypto/ssh"
)

// ErrProhibited means that a host's sshd does not forward connections for the user.
var ErrProhibited = errors.New("sshd prohibits TCP forwarding")

// connectFailures maps the texts with which sshd reports a failed connection to the errors of a direct one.
var connectFailures = map[string]error{
	"refused": syscall.ECONNREFUSED, "no route": syscall.EHOSTUNREACH, "network is unreachable": syscall.ENETUNREACH, "timed out": syscall.ETIMEDOUT,
}

// Dial lets the host of a login connect to HOST:PORT. The error is an [*Error] if the login has failed or ended, [ErrProhibited], or
// that of the host's attempt, such as [syscall.ECONNREFUSED].
func (c *Client) Dial(ctx context.Context, login Login, address string) (net.Conn, error) {
	client, err := c.Connect(ctx, login)
	if err != nil {
		return nil, err
	}
	channel, err := client.DialContext(ctx, "tcp", address)
	rejected, isRejected := errors.AsType[*ssh.OpenChannelError](err)
	switch {
	case err == nil:
		return withDeadlines(channel), nil
	case ctx.Err() != nil:
		err = ctx.Err()
	case !isRejected:
		return nil, login.lostError()
	default:
		err = causeOf(rejected)
	}
	return nil, fmt.Errorf("connecting to %s through %s: %w", address, login.Host, err)
}

func causeOf(rejected *ssh.OpenChannelError) error {
	if rejected.Reason != ssh.ConnectionFailed {
		return ErrProhibited
	}
	for text, cause := range connectFailures {
		if strings.Contains(strings.ToLower(rejected.Message), text) {
			return cause
		}
	}
	return fmt.Errorf("sshd reported %q", printable(rejected.Message))
}

// withDeadlines wraps an SSH channel, which has no deadlines, and whose Close does not interrupt a read until the host responds.
func withDeadlines(channel net.Conn) net.Conn {
	near, far := net.Pipe()
	go Relay(far, channel)
	return near
}

// Relay copies between two connections until one of them ends, and closes both.
func Relay(a, b net.Conn) {
	ended := make(chan struct{}, 2)
	for _, pair := range [][2]net.Conn{{a, b}, {b, a}} {
		go func() {
			_, _ = io.Copy(pair[0], pair[1]) // The other side sees the end.
			ended <- struct{}{}
		}()
	}
	<-ended
	_ = a.Close()
	_ = b.Close()
}
