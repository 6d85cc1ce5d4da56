// Package sshserver runs SSH servers in the test's process. "make test-real" uses OpenSSH instead.
package sshserver

import (
	"bytes"
	"crypto/ed25519"
	"encoding/pem"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
)

// Key is a key pair.
type Key struct {
	ssh.Signer
	// PEM is the private key in OpenSSH's format, and Line the public key as known_hosts has it.
	PEM, Line string
}

// NewKey generates an Ed25519 key.
func NewKey(t testing.TB) Key {
	t.Helper()
	_, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	signer, err := ssh.NewSignerFromKey(private)
	require.NoError(t, err)
	block, err := ssh.MarshalPrivateKey(private, "")
	require.NoError(t, err)
	return Key{Signer: signer, PEM: string(pem.EncodeToMemory(block)), Line: string(ssh.MarshalAuthorizedKey(signer.PublicKey()))}
}

// Handler runs a command. An error ends the connection without an exit status.
type Handler func(command string, stdin io.Reader, stdout io.Writer) error

// Server listens on a loopback address.
type Server struct {
	Address string
	// Logins counts the attempts to authenticate.
	Logins atomic.Int32
}

// Start runs a server that accepts one user key, until the test ends.
func Start(t testing.TB, user ssh.PublicKey, handle Handler, hostKeys ...ssh.Signer) *Server {
	t.Helper()
	return StartWith(t, func(key ssh.PublicKey) bool { return bytes.Equal(key.Marshal(), user.Marshal()) }, handle, hostKeys...)
}

// StartWith is like [Start], for any keys that a function accepts.
func StartWith(t testing.TB, authorized func(ssh.PublicKey) bool, handle Handler, hostKeys ...ssh.Signer) *Server {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	s := &Server{Address: listener.Addr().String()}
	config := &ssh.ServerConfig{PublicKeyCallback: func(_ ssh.ConnMetadata, key ssh.PublicKey) (*ssh.Permissions, error) {
		s.Logins.Add(1)
		if !authorized(key) {
			return nil, errors.New("the key is not authorized")
		}
		return nil, nil
	}}
	for _, key := range hostKeys {
		config.AddHostKey(key)
	}
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go serve(conn, config, handle)
		}
	}()
	return s
}

func serve(conn net.Conn, config *ssh.ServerConfig, handle Handler) {
	defer conn.Close()
	_, channels, global, err := ssh.NewServerConn(conn, config)
	if err != nil {
		return
	}
	go ssh.DiscardRequests(global)
	for offered := range channels {
		channel, requests, err := offered.Accept()
		if err != nil {
			return
		}
		var exec struct{ Command string }
		request := <-requests
		if request == nil || ssh.Unmarshal(request.Payload, &exec) != nil || request.Reply(true, nil) != nil || handle(exec.Command, channel, channel) != nil {
			return
		}
		_, _ = channel.SendRequest("exit-status", false, make([]byte, 4))
		_ = channel.Close()
	}
}
