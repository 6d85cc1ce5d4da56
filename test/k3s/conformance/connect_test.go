//go:build conformance

package conformance

import (
	"bufio"
	"crypto/tls"
	"debug/buildinfo"
	"encoding/base64"
	"fmt"
	"go/version"
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// connectRows sends CONNECT requests to server; other is a second member.
func connectRows(t *testing.T, server, other *machine) {
	admin := server.admin(t)
	for _, target := range []string{"127.0.0.1:2379", server.ip + ":2379", other.ip + ":2379"} {
		conn, reader, got := connect(t, server, admin, "", target)
		require.Equal(t, 200, got.Code, target)
		assert.NotEmpty(t, got.Header.Get("Date"))
		assert.Equal(t, tunnelEncoding(t), got.Header.Get("Transfer-Encoding"))
		peer := etcdThrough(t, server, conn, reader)
		assert.Equal(t, "etcd-server", peer, target)
	}

	_, _, got := connect(t, server, admin, "", "127.0.0.1:1")
	assert.Equal(t, 502, got.Code)
	status := got.Status(t)
	assert.Equal(t, "dial tcp 127.0.0.1:1: connect: connection refused", status.Message)
	assert.Equal(t, "InternalError", status.Reason)

	_, _, got = connect(t, server, admin, "", "localhost:2379")
	assert.Equal(t, 502, got.Code)
	assert.Equal(t, "failed to find Session for client localhost", got.Status(t).Message)

	// A name is reached by the node's tunnel, whatever is behind it. The tunnel
	// comes up after the server.
	eventually(t, func() error {
		if _, _, got := connect(t, server, admin, "", other.name+":10250"); got.Code != 200 {
			return fmt.Errorf("CONNECT %s:10250: %d %s", other.name, got.Code, got.Body)
		}
		return nil
	})

	basic := "Authorization: Basic " + base64.StdEncoding.EncodeToString([]byte("server:"+password)) + "\r\n"
	for name, row := range map[string]struct {
		cert   *tls.Certificate
		header string
	}{
		"nobody":        {nil, ""},
		"server token":  {nil, basic},
		"a node":        {server.mint(t, "system:node:x", "system:nodes"), ""},
		"without group": {server.mint(t, "someone"), ""},
	} {
		_, _, got := connect(t, server, row.cert, row.header, "127.0.0.1:2379")
		assert.Equal(t, 403, got.Code, name)
		assert.Equal(t, "forbidden", got.Status(t).Message, name)
	}

	conn, err := tls.Dial("tcp", server.ip+":6443", &tls.Config{InsecureSkipVerify: true, NextProtos: []string{"h2", "http/1.1"}})
	require.NoError(t, err)
	assert.Equal(t, "h2", conn.ConnectionState().NegotiatedProtocol, "a client that offers h2 gets it")
	_ = conn.Close()
}

// tunnelEncoding returns the Transfer-Encoding that the binary declares when it opens a tunnel. The header comes from net/http, which
// omits it since Go 1.27. The emulator always sends it, because that form is the harder one for a client.
func tunnelEncoding(t *testing.T) string {
	t.Helper()
	build, err := buildinfo.ReadFile(binary)
	require.NoError(t, err)
	if emulated || version.Compare(build.GoVersion, "go1.27") < 0 {
		return "chunked"
	}
	return ""
}

// etcdThrough does etcd's TLS handshake through a connection, and returns the
// name of the peer.
func etcdThrough(t *testing.T, m *machine, conn net.Conn, reader *bufio.Reader) string {
	t.Helper()
	cert, err := tls.LoadX509KeyPair(m.server("tls", "etcd", "client.crt"), m.server("tls", "etcd", "client.key"))
	require.NoError(t, err)
	inner := tls.Client(bufferedConn{conn, reader}, &tls.Config{
		InsecureSkipVerify: true, Certificates: []tls.Certificate{cert}, NextProtos: []string{"h2"},
	})
	require.NoError(t, inner.Handshake())
	state := inner.ConnectionState()
	assert.Equal(t, uint16(tls.VersionTLS13), state.Version)
	assert.Equal(t, "h2", state.NegotiatedProtocol)
	return state.PeerCertificates[0].Subject.CommonName
}

// bufferedConn reads what the reader has buffered first.
type bufferedConn struct {
	net.Conn
	reader *bufio.Reader
}

func (c bufferedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }
