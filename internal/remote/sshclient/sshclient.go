// Package sshclient runs a script as root on a host whose key it has verified.
package sshclient

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"net/url"
	"strings"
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

	// maxReceived limits all bytes from a host in one connection.
	maxReceived = 256 << 10
)

// sudoCommand runs the standard input as root, but not through sudo's own input, which the option log_input records. The root shell
// opens the pipe of its parent instead. cat turns the input into a pipe, and the last command keeps the parent from being replaced.
const sudoCommand = `cat | sh -c 'exec 3<&0 </dev/null; sudo -n sh /proc/$$/fd/3; exit $?'`

// Target is a host with its credentials.
type Target struct {
	// Dial replaces the network in tests.
	Dial DialFunc

	hostPort, user, secret string
	signer                 ssh.Signer
	trust                  *sshauth.Trust
	proxy                  *url.URL
}

// NewTarget returns an error unless the Secret has a private key, and can vouch for the host.
func NewTarget(host *infrav1.KThreesSSHHostSpec, secret *corev1.Secret) (*Target, *refusal.Error) {
	invalid := func(problem string) (*Target, *refusal.Error) {
		return nil, refusal.New(infrav1.SecretInvalidReason, "Secret %s is invalid: %s", secret.Name, problem)
	}
	if secret.Type != infrav1.SecretType {
		return invalid("its type must be " + infrav1.SecretType)
	}
	t := &Target{user: cmp.Or(host.User, "root"), secret: secret.Name}
	var err error
	if t.hostPort, err = sshauth.HostPort(host.Address); err != nil {
		return nil, refusal.New(infrav1.UnreachableReason, "spec.address is invalid: %v", err)
	}
	if t.signer, err = sshauth.ParsePrivateKey(secret.Data[infrav1.PrivateKeyKey]); err != nil {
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

// Run runs a shell script, and returns its standard output. The script must report its own failures there, and exit with 0.
func (t *Target) Run(ctx context.Context, script string) (string, *refusal.Error) {
	defer isolation.Wait(ctx)()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	deadline := time.AfterFunc(loginTimeout, cancel)
	defer deadline.Stop()
	conn, err := t.dial(ctx)
	if err != nil {
		if ctx.Err() != nil {
			err = errors.New("the connection timed out")
		}
		return "", t.unreachable(err.Error())
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	connection, refused := t.login(limitedConn{Conn: conn, reader: io.LimitReader(conn, maxReceived)})
	if refused != nil {
		return "", refused
	}
	deadline.Reset(scriptTimeout)
	return t.execute(connection, script)
}

func (t *Target) login(conn net.Conn) (*ssh.Client, *refusal.Error) {
	config := &ssh.ClientConfig{
		Config:            algorithms(),
		User:              t.user,
		Auth:              []ssh.AuthMethod{ssh.PublicKeys(t.signer)},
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
		return nil, refusal.New(infrav1.LoginFailedReason, "%s refused the key of Secret %s. Add its public key to the authorized_keys of user %s. "+
			"Also check that sshd_config admits that user (PermitRootLogin, AllowUsers), and requires no second factor (AuthenticationMethods)",
			t.hostPort, t.secret, t.user)
	}
	return nil, t.unreachable("the SSH handshake failed or timed out")
}

func (t *Target) execute(connection *ssh.Client, script string) (string, *refusal.Error) {
	session, err := connection.NewSession()
	if err != nil {
		return "", t.unreachable("the host did not open a session")
	}
	// The shell reads a compound command to its end before it runs any part, so a truncated script does nothing. Unlike an argument, the
	// standard input does not appear in the process list.
	session.Stdin = strings.NewReader("{\n" + script + "\n} </dev/null\n")
	var stderr bytes.Buffer
	session.Stderr = &stderr
	command := "sh -s"
	if t.user != "root" {
		command = sudoCommand
	}
	output, err := session.Output(command)
	if exit, found := errors.AsType[*ssh.ExitError](err); found {
		said := cmp.Or(lastWords(stderr.String(), script), lastWords(string(output), script))
		return "", refusal.New(infrav1.LoginFailedReason, "The shell of user %s ended with status %d on %s%s. The user needs a shell and a password "+
			"that has not expired. Unless it is root, it also needs sudo without a password or a terminal", t.user, exit.ExitStatus(), t.hostPort, said)
	}
	if err != nil {
		return "", t.unreachable("the session was interrupted, timed out or sent too much output")
	}
	return string(output), nil
}

func (t *Target) unreachable(cause string) *refusal.Error {
	return refusal.New(infrav1.UnreachableReason, "Failed to connect to %s: %s. Check that the host is running, and that the operator can reach it", t.hostPort, cause)
}

func (t *Target) untrusted(cause string) *refusal.Error {
	return refusal.New(infrav1.HostKeyRejectedReason, "Nothing was sent to %s, because %s. If you have changed the host's key, update known_hosts in Secret %s",
		t.hostPort, cause, t.secret)
}

type limitedConn struct {
	net.Conn
	reader io.Reader
}

// Read implements [io.Reader].
func (c limitedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }
