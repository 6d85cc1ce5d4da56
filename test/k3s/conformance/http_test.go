//go:build conformance

package conformance

import (
	"bufio"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"github.com/capk3s/capk3s/test/k3scases"
)

type (
	answer = k3scases.Answer
	caller = k3scases.Caller
)

// dialOn opens a connection from a machine.
func dialOn(ctx context.Context, m *machine, network, address string) (net.Conn, error) {
	return openOn(m, func() (net.Conn, error) {
		var dialer net.Dialer
		return dialer.DialContext(ctx, network, address)
	})
}

// openOn creates a socket in a machine's network: a socket belongs to the network that its thread is in at that time.
func openOn[Socket io.Closer](m *machine, open func() (Socket, error)) (Socket, error) {
	var socket Socket
	done := make(chan error)
	go func() {
		// The thread isn't unlocked: it ends with this goroutine.
		runtime.LockOSThread()
		file, err := os.Open(filepath.Join("/run/netns", m.name))
		if err != nil {
			done <- err
			return
		}
		defer func() { _ = file.Close() }()
		if err = unix.Setns(int(file.Fd()), unix.CLONE_NEWNET); err == nil {
			socket, err = open()
		}
		done <- err
	}()
	err := <-done
	return socket, err
}

// url is an address of the machine's supervisor, seen from the network.
func (m *machine) url(path string) string { return "https://" + m.ip + ":6443" + path }

// mint signs a client certificate with the cluster's client CA.
func (m *machine) mint(t *testing.T, name string, organizations ...string) *tls.Certificate {
	t.Helper()
	ca := k3scases.KeyPair{
		Cert: []byte(m.read(t, m.server("tls", "client-ca.crt"))), Key: []byte(m.read(t, m.server("tls", "client-ca.key"))),
	}
	return ca.ClientCertificate(t, name, organizations...)
}

// admin is the certificate of system:admin.
func (m *machine) admin(t *testing.T) *tls.Certificate {
	t.Helper()
	cert, err := tls.LoadX509KeyPair(m.server("tls", "client-admin.crt"), m.server("tls", "client-admin.key"))
	require.NoError(t, err)
	return &cert
}

// connect sends a CONNECT request over HTTP/1.1 and returns the connection and
// the head of the answer.
func connect(t *testing.T, server *machine, cert *tls.Certificate, header, target string) (*tls.Conn, *bufio.Reader, answer) {
	t.Helper()
	config := &tls.Config{InsecureSkipVerify: true, NextProtos: []string{"http/1.1"}}
	if cert != nil {
		config.Certificates = []tls.Certificate{*cert}
	}
	conn, err := tls.Dial("tcp", server.ip+":6443", config)
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	require.NoError(t, conn.SetDeadline(time.Now().Add(20*time.Second)))
	_, err = fmt.Fprintf(conn, "CONNECT %s HTTP/1.1\r\nHost: %s\r\n%s\r\n", target, target, header)
	require.NoError(t, err)
	reader := bufio.NewReader(conn)
	resp, err := http.ReadResponse(reader, &http.Request{Method: http.MethodConnect})
	require.NoError(t, err)
	got := answer{Code: resp.StatusCode, Header: resp.Header}
	if len(resp.TransferEncoding) > 0 {
		got.Header.Set("Transfer-Encoding", resp.TransferEncoding[0])
	}
	if resp.StatusCode != http.StatusOK {
		raw, err := io.ReadAll(io.LimitReader(reader, max(resp.ContentLength, 0)))
		require.NoError(t, err)
		got.Body = string(raw)
	}
	return conn, reader, got
}
