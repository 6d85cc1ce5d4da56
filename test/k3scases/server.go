// Package k3scases holds the conformance cases for the endpoints of one K3s server. The same cases run against a real K3s
// and the emulator (test/k3s/conformance), and against the in-process fake (test/fakek3s).
//
// The module test/k3s imports this package, so it must depend only on the standard library and testify.
package k3scases

import (
	"io/fs"
	"path"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const (
	// Password is the token of the server under test.
	Password = "abc"

	// ExtraName is the value of the server's tls-san.
	ExtraName = "lb.test"
)

// Server is a server under test. It was just started with cluster-init, [Password], [ExtraName] and no CA files, and with
// the agent, flannel, and the cloud, Helm and network policy controllers disabled.
type Server struct {
	// Name and IP are the node's name and address.
	Name, IP string

	// Dial connects from a different host; nil means the network of the test process. DialLocal connects from the server's
	// own host.
	Dial, DialLocal DialFunc

	// Files is the directory /var/lib/rancher/k3s/server.
	Files fs.FS

	// StoredFile decrypts the bootstrap data under a key of the datastore, and returns one of its files.
	StoredFile func(t *testing.T, key, name string) []byte

	// WaitUp returns when the server has started completely. Patience limits the time for a start.
	WaitUp   func(t *testing.T)
	Patience time.Duration

	// Skip maps the names of cases that cannot apply to this server to the reasons.
	Skip map[string]string
}

// applies skips the running case if it is listed in Skip.
func (s *Server) applies(t *testing.T) *Server {
	t.Helper()
	if reason, found := s.Skip[path.Base(t.Name())]; found {
		t.Skip(reason)
	}
	return s
}

func (s *Server) url(path string) string { return "https://" + s.IP + ":6443" + path }

// local is a URL on the server's loopback interface.
func local(path string) string { return "https://127.0.0.1:6443" + path }

func (s *Server) anonymous() Caller { return Caller{Dial: s.Dial} }
func (s *Server) asServer() Caller  { return Caller{Dial: s.Dial, User: "server", Password: Password} }

func (s *Server) asNode() Caller { return Caller{Dial: s.Dial, User: "node", Password: Password} }

func (s *Server) asWrong() Caller { return Caller{Dial: s.Dial, User: "server", Password: "wrong"} }

// withCertificate is a caller with a client certificate from one of the server's CAs.
func (s *Server) withCertificate(t *testing.T, ca, organization string) Caller {
	t.Helper()
	return Caller{Dial: s.Dial, Cert: s.ca(t, ca).ClientCertificate(t, "someone", organization)}
}

func (s *Server) ca(t *testing.T, name string) KeyPair {
	t.Helper()
	return KeyPair{Cert: []byte(s.read(t, "tls/"+name+".crt")), Key: []byte(s.read(t, "tls/"+name+".key"))}
}

func (s *Server) read(t *testing.T, name string) string {
	t.Helper()
	content, err := fs.ReadFile(s.Files, name)
	require.NoError(t, err)
	return string(content)
}
