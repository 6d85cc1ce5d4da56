//go:build conformance

package conformance

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/test/k3s/internal/bootstrap"
	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// TestTrust shows which endpoint receives the token of a joining machine.
func TestTrust(t *testing.T) {
	besideOthers(t)
	const agentPassword = "agent-password"
	ca, joiner := newSeed(t), newMachine(t, "c", 132)
	serverToken := "K10" + ca.rootHash + "::server:" + password
	// start runs the machine with an empty disk, except for one CA file. path is below the data directory, and may be empty.
	start := func(t *testing.T, m *machine, path string, config settings) *process {
		m.reset(t)
		m.configure(t, config)
		if path != "" {
			m.storeFile(t, path, ca.files["server-ca.crt"])
		}
		return m.start(t, "server")
	}
	const stored = "server/tls/server-ca.crt"

	basis.Run(t, "stored bundle",
		basis.Observed(basis.SuiteRun, "a server with server-ca.crt sends no token to an endpoint with an added CA"),
		func(t *testing.T) {
			endpoint := startImpostor(t, ca)
			server := start(t, joiner, stored, settings{"server": endpoint.URL, "token": serverToken, "agent-token": agentPassword})
			assert.Equal(t, 1, server.waitExit(t))
			assert.Contains(t, server.message(), "certificate signed by unknown authority")
			assert.Empty(t, endpoint.passwords())
		})
	basis.Run(t, "downloaded bundle", basis.Observed(basis.SuiteRun, "without server-ca.crt, an affected release sends both tokens"), func(t *testing.T) {
		endpoint := startImpostor(t, ca)
		server := start(t, joiner, "", settings{"server": endpoint.URL, "token": serverToken, "agent-token": agentPassword})
		assert.Equal(t, 1, server.waitExit(t))
		if trustsAddedCA(t) {
			assert.Subset(t, endpoint.passwords(), []string{password, agentPassword})
		} else {
			assert.Empty(t, endpoint.passwords())
		}
	})
	basis.Run(t, "worker", basis.Observed(basis.SuiteRun, "an agent of an affected release ignores stored bundles, and sends its token"), func(t *testing.T) {
		if !trustsAddedCA(t) {
			t.Skip("this release has the fix")
		}
		endpoint := startImpostor(t, ca)
		joiner.reset(t)
		for _, path := range []string{stored, "agent/server-ca.crt"} {
			joiner.storeFile(t, path, ca.files["server-ca.crt"])
		}
		joiner.writeConfig(t, settings{"server": endpoint.URL, "token": "K10" + ca.rootHash + "::node:" + agentPassword})
		// An agent checks the cgroups first, which "ip netns exec" hides. It gets no further than the request for its configuration.
		withCgroups := *joiner
		withCgroups.binary = "nsenter"
		agent := withCgroups.start(t, "--mount=/proc/1/ns/mnt", "unshare", "--mount", "--uts", "sh", "-c", inside, "sh", joiner.name, joiner.dir, binary, "agent")
		defer agent.kill()
		eventually(t, func() error {
			if !agent.running() {
				return stop{errors.New(agent.output())}
			}
			if !slices.Contains(endpoint.passwords(), agentPassword) {
				return errors.New("the endpoint has not received the token")
			}
			return nil
		})
	})
	basis.Run(t, "external datastore", basis.Observed(basis.SuiteRun, "a server with an external datastore sends its token to no server"), func(t *testing.T) {
		endpoint := startImpostor(t, ca)
		server := start(t, joiner, "", settings{"server": endpoint.URL, "token": serverToken, "datastore-endpoint": startEtcd(t, 2579)})
		defer server.kill()
		server.waitUp(t)
		assert.Empty(t, endpoint.passwords())
	})
	basis.Run(t, "CA rotation",
		basis.Observed(basis.SuiteRun, "a stored bundle with a different CA under the same root works, and is replaced"),
		func(t *testing.T) {
			first := newMachine(t, "c", 131)
			first.configure(t, settings{"cluster-init": true, "token": password})
			ca.write(t, first)
			first.start(t, "server").waitUp(t)
			join := func(t *testing.T, m *machine, want []byte) {
				start(t, m, stored, settings{"server": first.url(""), "token": serverToken}).waitUp(t)
				assert.Equal(t, string(want), m.read(t, m.server("tls", "server-ca.crt")))
			}
			previous := ca.files["server-ca.crt"]
			ca.renew(t, "server-ca")
			basis.Row(t, "before the upload", func(t *testing.T) { join(t, joiner, previous) })

			body, err := json.Marshal(bootstrap.Data{
				"ServerCA":    {Timestamp: time.Now(), Content: ca.files["server-ca.crt"]},
				"ServerCAKey": {Timestamp: time.Now(), Content: ca.files["server-ca.key"]},
			})
			require.NoError(t, err)
			got := asServer.Do(t, "PUT", first.url("/v1-k3s/cert/cacerts"), string(body))
			require.Equal(t, 204, got.Code, got.Body)
			basis.Row(t, "after the upload", func(t *testing.T) { join(t, newMachine(t, "c", 133), ca.files["server-ca.crt"]) })
		})
}

// storeFile writes a file below the machine's data directory.
func (m *machine) storeFile(t *testing.T, path string, content []byte) {
	t.Helper()
	file := m.path("var", "lib", "rancher", "k3s", path)
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(t, os.WriteFile(file, content, 0o644))
}

// trustsAddedCA reports whether the operator warns that workers of the binary's release can lose their token.
func trustsAddedCA(t *testing.T) bool {
	t.Helper()
	out, err := exec.Command(binary, "--version").Output()
	require.NoError(t, err)
	version := strings.Fields(string(out))[2]
	return slices.ContainsFunc(k3srelease.Warnings(k3srelease.Nodes{}, nil, version, k3srelease.Advice), func(warning string) bool {
		return strings.Contains(warning, "token")
	})
}

// impostor is an endpoint in the test's network that has no key of the cluster. It serves the cluster's bundle with its own CA added,
// and records the passwords that it receives.
type impostor struct {
	*httptest.Server
	mutex    sync.Mutex
	received []string
}

func startImpostor(t *testing.T, cluster *seed) *impostor {
	t.Helper()
	caKey, key := newKey(t), newKey(t)
	ca := newCA(t, "impostor", nil, caKey, caKey)
	leaf, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
		SerialNumber: big.NewInt(1), NotBefore: ca.NotBefore, NotAfter: ca.NotAfter, IPAddresses: []net.IP{net.ParseIP(gateway), net.IPv4(127, 0, 0, 1)},
	}, ca, key.Public(), caKey)
	require.NoError(t, err)
	bundle := slices.Concat(cluster.files["server-ca.crt"], encodePEM("CERTIFICATE", ca.Raw))
	listener, err := net.Listen("tcp", gateway+":0")
	require.NoError(t, err)

	i := &impostor{}
	handler := func(w http.ResponseWriter, r *http.Request) {
		if _, password, found := r.BasicAuth(); found {
			i.mutex.Lock()
			i.received = append(i.received, password)
			i.mutex.Unlock()
		}
		if r.URL.Path != "/cacerts" {
			http.NotFound(w, r)
			return
		}
		_, _ = w.Write(bundle)
	}
	i.Server = &httptest.Server{
		Listener: listener,
		Config:   &http.Server{Handler: http.HandlerFunc(handler), ErrorLog: log.New(io.Discard, "", 0)},
		TLS:      &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{leaf}, PrivateKey: key}}},
	}
	i.StartTLS()
	t.Cleanup(i.Close)
	return i
}

func (i *impostor) passwords() []string {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	return slices.Clone(i.received)
}
