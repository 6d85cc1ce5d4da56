// Package sshclient runs a script as root on a host whose key it has verified.
package sshclient

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/clusterproxy"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	// loginTimeout includes the proxy and the handshake. scriptTimeout allows for a megabyte over a slow link.
	loginTimeout  = 30 * time.Second
	scriptTimeout = 2 * time.Minute

	// maxReceived limits all bytes from a host in one connection. A host also acknowledges each part of a user's upload.
	maxReceived       = 256 << 10
	maxReceivedByUser = 64 << 20
)

// Target is a host with its credentials.
type Target struct {
	// Dial replaces the network, for a jump host and in tests.
	Dial DialFunc

	hostPort, user string
	signers        []ssh.Signer
	trust          *sshauth.Trust
	proxy          *url.URL

	// keys, knownHosts and client name those parts of a login in messages.
	keys, knownHosts, client string
}

// NewTarget returns an error unless the Secret has a private key, and can vouch for the host.
func NewTarget(host *infrav1.KThreesSSHHostSpec, secret *corev1.Secret) (*Target, *refusal.Error) {
	invalid := func(problem string) (*Target, *refusal.Error) {
		return nil, refusal.New(infrav1.SecretInvalidReason, "Secret %s is invalid: %s", secret.Name, problem)
	}
	if secret.Type != infrav1.SecretType {
		return invalid("its type must be " + infrav1.SecretType)
	}
	t := &Target{
		user: cmp.Or(host.User, "root"), signers: make([]ssh.Signer, 1),
		keys: "the key of Secret " + secret.Name, knownHosts: "known_hosts in Secret " + secret.Name, client: "the operator",
	}
	var err error
	if t.hostPort, err = sshauth.HostPort(host.Address); err != nil {
		return nil, refusal.New(infrav1.UnreachableReason, "spec.address is invalid: %v", err)
	}
	if t.signers[0], err = sshauth.ParsePrivateKey(secret.Data[infrav1.PrivateKeyKey]); err != nil {
		return invalid(infrav1.PrivateKeyKey + " " + err.Error())
	}
	if t.trust, err = sshauth.TrustFor(secret.Data[infrav1.KnownHostsKey], t.hostPort); err != nil {
		return invalid(err.Error())
	}
	if value, found := secret.Data[infrav1.ProxyURLKey]; found {
		if t.proxy, err = clusterproxy.Parse(value); err != nil {
			return invalid(infrav1.ProxyURLKey + ": " + err.Error())
		}
	}
	return t, nil
}

// NewUserTarget returns a target for a command on the user's computer, which tries each key in turn. keys names them in messages.
func NewUserTarget(host *infrav1.KThreesSSHHostSpec, trust *sshauth.Trust, keys string, signers ...ssh.Signer) (*Target, error) {
	hostPort, err := sshauth.HostPort(host.Address)
	return &Target{
		hostPort: hostPort, user: cmp.Or(host.User, "root"), signers: signers, trust: trust,
		keys: keys, knownHosts: "your known_hosts file", client: "this computer",
	}, err
}

// Run opens a connection for one call of [Connection.Run].
func (t *Target) Run(ctx context.Context, script string) (output string, refused *refusal.Error) {
	refused = t.Use(ctx, func(connection *Connection) (refused *refusal.Error) {
		output, refused = connection.Run(script)
		return refused
	})
	return output, refused
}

// Use opens a connection for the duration of a function. Unlike [Target.Connect], it has the operator's limits for a hostile host.
func (t *Target) Use(ctx context.Context, use func(*Connection) *refusal.Error) *refusal.Error {
	defer isolation.Wait(ctx)()
	connection, refused := t.connect(ctx, maxReceived)
	if refused != nil {
		return refused
	}
	defer connection.Close()
	return use(connection)
}

// PublicKey returns the public part of the key of a target from [NewTarget].
func (t *Target) PublicKey() ssh.PublicKey { return t.signers[0].PublicKey() }

// Connect logs in for several operations. The connection is closed when ctx ends.
func (t *Target) Connect(ctx context.Context) (*Connection, *refusal.Error) {
	return t.connect(ctx, maxReceivedByUser)
}

func (t *Target) connect(ctx context.Context, limit int64) (*Connection, *refusal.Error) {
	ctx, cancel := context.WithCancel(ctx)
	deadline := time.AfterFunc(loginTimeout, cancel)
	defer deadline.Stop()
	conn, err := t.dial(ctx)
	if err != nil {
		if ctx.Err() != nil {
			err = errors.New("the connection timed out")
		}
		cancel()
		return nil, t.unreachable(err.Error())
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	limited := &limitedConn{Conn: conn}
	limited.remaining.Store(limit)
	client, refused := t.login(limited)
	if refused != nil {
		cancel()
		return nil, refused
	}
	run := func(command string, stdin io.Reader, stdout, stderr io.Writer) error {
		return runSession(ctx, client, command, stdin, stdout, stderr)
	}
	return &Connection{target: t, run: run, remaining: &limited.remaining, cancel: cancel}, nil
}

func (t *Target) login(conn net.Conn) (*ssh.Client, *refusal.Error) {
	config := &ssh.ClientConfig{
		Config:            algorithms(),
		User:              t.user,
		Auth:              []ssh.AuthMethod{ssh.PublicKeys(t.signers...)},
		HostKeyAlgorithms: t.trust.Algorithms(),
		HostKeyCallback: func(_ string, _ net.Addr, key ssh.PublicKey) error {
			if err := t.trust.Verify(key); err != nil {
				return t.untrusted(err.Error())
			}
			return nil
		},
	}
	connection, channels, requests, err := ssh.NewClientConn(conn, t.hostPort, config)
	// The library's errors quote the peer, which is not verified yet.
	switch mismatch, _ := errors.AsType[*ssh.AlgorithmNegotiationError](err); {
	case err == nil:
		return ssh.NewClient(connection, channels, requests), nil
	case refusal.In(err) != nil:
		return nil, refusal.In(err)
	case mismatch != nil && mismatch.What == "host key":
		return nil, t.untrusted("it has no key of a type that is in known_hosts")
	case mismatch != nil:
		return nil, refusal.New(infrav1.LoginFailedReason, "%s has no %s in common with the operator. Allow %s in its sshd_config",
			t.hostPort, algorithmKind(mismatch.What), mismatch.SupportedAlgorithms[0])
	case strings.Contains(err.Error(), "unable to authenticate"):
		return nil, refusal.New(infrav1.LoginFailedReason, "%s refused %s. Add its public key to the authorized_keys of user %s. "+
			"Also check that sshd_config admits that user (PermitRootLogin, AllowUsers), and requires no second factor (AuthenticationMethods)",
			t.hostPort, t.keys, t.user)
	}
	return nil, t.unreachable("the SSH handshake failed or timed out")
}

func (t *Target) unreachable(cause string) *refusal.Error {
	return refusal.New(infrav1.UnreachableReason, "Failed to connect to %s: %s. "+
		"Check that the host is running, and that %s can reach it", t.hostPort, cause, t.client)
}

func (t *Target) untrusted(cause string) *refusal.Error {
	return refusal.New(infrav1.HostKeyRejectedReason, "Nothing was sent to %s, because %s. If you have changed the host's key, update %s",
		t.hostPort, cause, t.knownHosts)
}

// limitedConn ends when it has received the remaining bytes.
type limitedConn struct {
	net.Conn
	remaining atomic.Int64
}

// Read implements [io.Reader].
func (c *limitedConn) Read(p []byte) (int, error) {
	n, err := io.LimitReader(c.Conn, c.remaining.Load()).Read(p)
	c.remaining.Add(-int64(n))
	return n, err
}
