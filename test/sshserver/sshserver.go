// Package sshserver runs SSH servers in the test's process. "make test-real" uses OpenSSH instead.
package sshserver

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/binary"
	"encoding/pem"
	"errors"
	"fmt"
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

// Certify returns the key with a certificate for one name. kind is [ssh.UserCert] or [ssh.HostCert].
func (k Key) Certify(t testing.TB, authority ssh.Signer, kind uint32, name string) ssh.Signer {
	t.Helper()
	certificate := &ssh.Certificate{Key: k.PublicKey(), CertType: kind, ValidPrincipals: []string{name}, ValidBefore: ssh.CertTimeInfinity}
	require.NoError(t, certificate.SignCert(rand.Reader, authority))
	signer, err := ssh.NewCertSigner(certificate, k)
	require.NoError(t, err)
	return signer
}

// Handler runs a command. An error other than an [ExitStatus] ends the connection without an exit status.
type Handler func(command string, stdin io.Reader, stdout io.Writer) error

// Server listens on a loopback address.
type Server struct {
	Address string
	// Logins counts the attempts to authenticate.
	Logins atomic.Int32
	// Connected counts the clients that are logged in.
	Connected atomic.Int32
}

// Start runs a server that accepts one user key, until the test ends.
func Start(t testing.TB, user ssh.PublicKey, handle Handler, hostKeys ...ssh.Signer) *Server {
	t.Helper()
	return StartWith(t, func(key ssh.PublicKey) bool { return bytes.Equal(key.Marshal(), user.Marshal()) }, handle, hostKeys...)
}

// StartWith is like [Start], for any keys that a function accepts.
func StartWith(t testing.TB, authorized func(ssh.PublicKey) bool, handle Handler, hostKeys ...ssh.Signer) *Server {
	t.Helper()
	return Config{Authorized: func(_ string, key ssh.PublicKey) bool { return authorized(key) }, Handle: handle, HostKeys: hostKeys}.Start(t)
}

// Config describes a server.
type Config struct {
	Authorized func(user string, key ssh.PublicKey) bool
	Handle     Handler
	HostKeys   []ssh.Signer

	// Forward connects to HOST:PORT for a client. If it is nil, forwarding is prohibited.
	Forward func(address string) (net.Conn, error)
}

// ExitStatus is an error with which a [Handler] ends only its command.
type ExitStatus uint32

func (s ExitStatus) Error() string { return fmt.Sprint("exit status ", uint32(s)) }

// Start runs the server until the test ends.
func (c Config) Start(t testing.TB) *Server {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	s := &Server{Address: listener.Addr().String()}
	config := &ssh.ServerConfig{PublicKeyCallback: func(client ssh.ConnMetadata, key ssh.PublicKey) (*ssh.Permissions, error) {
		s.Logins.Add(1)
		if !c.Authorized(client.User(), key) {
			return nil, errors.New("the key is not authorized")
		}
		return nil, nil
	}}
	for _, key := range c.HostKeys {
		config.AddHostKey(key)
	}
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go c.serve(s, conn, config)
		}
	}()
	return s
}

func (c Config) serve(s *Server, conn net.Conn, config *ssh.ServerConfig) {
	defer conn.Close()
	_, channels, global, err := ssh.NewServerConn(conn, config)
	if err != nil {
		return
	}
	s.Connected.Add(1)
	defer s.Connected.Add(-1)
	go ssh.DiscardRequests(global)
	for offered := range channels {
		go func() {
			if offered.ChannelType() == "direct-tcpip" {
				c.forward(offered)
			} else if !c.run(offered) {
				_ = conn.Close()
			}
		}()
	}
}

// run returns false if the connection must end.
func (c Config) run(offered ssh.NewChannel) bool {
	channel, requests, err := offered.Accept()
	if err != nil {
		return false
	}
	var exec struct{ Command string }
	request := <-requests
	if request == nil || ssh.Unmarshal(request.Payload, &exec) != nil || request.Reply(true, nil) != nil {
		return false
	}
	err = c.Handle(exec.Command, channel, channel)
	status, hasStatus := errors.AsType[ExitStatus](err)
	if err != nil && !hasStatus {
		return false
	}
	_, _ = channel.SendRequest("exit-status", false, binary.BigEndian.AppendUint32(nil, uint32(status)))
	_ = channel.Close()
	return true
}

func (c Config) forward(offered ssh.NewChannel) {
	var request struct {
		Host       string
		Port       uint32
		OriginHost string
		OriginPort uint32
	}
	if c.Forward == nil || ssh.Unmarshal(offered.ExtraData(), &request) != nil {
		_ = offered.Reject(ssh.Prohibited, "open failed")
		return
	}
	far, err := c.Forward(net.JoinHostPort(request.Host, fmt.Sprint(request.Port)))
	if err != nil {
		_ = offered.Reject(ssh.ConnectionFailed, err.Error())
		return
	}
	defer far.Close()
	near, requests, err := offered.Accept()
	if err != nil {
		return
	}
	defer near.Close()
	go ssh.DiscardRequests(requests)
	go func() {
		_, _ = io.Copy(far, near)
		_ = far.Close()
	}()
	_, _ = io.Copy(near, far)
}
