package sshclient

import (
	"context"
	"errors"
	"net"

	"golang.org/x/crypto/ssh"

	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// ReadHostKey returns the certificate of a host, or its key if it has none. The host has proved that it has the private key, but the
// caller must verify the result. It does not log in.
func (t *Target) ReadHostKey(ctx context.Context) (presented ssh.PublicKey, _ *refusal.Error) {
	ctx, cancel := context.WithTimeout(ctx, loginTimeout)
	defer cancel()
	conn, err := t.dial(ctx)
	if err != nil {
		return nil, t.unreachable(err.Error())
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	config := &ssh.ClientConfig{
		Config:            algorithms(),
		HostKeyAlgorithms: append(sshauth.CertificateAlgorithms(), ssh.SupportedAlgorithms().HostKeys...),
		HostKeyCallback: func(_ string, _ net.Addr, key ssh.PublicKey) error {
			presented = key
			return errors.New("the key was read")
		},
	}
	if _, _, _, _ = ssh.NewClientConn(conn, t.hostPort, config); presented == nil {
		return nil, t.unreachable("the SSH handshake failed or timed out")
	}
	return presented, nil
}
