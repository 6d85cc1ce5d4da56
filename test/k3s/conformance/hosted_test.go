//go:build conformance

package conformance

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/capk3s/capk3s/test/k3s/internal/bootstrap"
	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// hostedServer is a single server that moves between two pods with different addresses.
type hostedServer struct {
	first, second *pod
	config        settings
	seed          *seed
	process       *process
	uid           types.UID
}

// startHostedServer starts a server with seeded CAs and an empty datastore, and stores a Secret in it.
func startHostedServer(t *testing.T, number int, config settings) *hostedServer {
	t.Helper()
	data, address := t.TempDir(), fmt.Sprintf("10.99.0.%d", number+2)
	h := &hostedServer{first: newPod(t, number, data, address), second: newPod(t, number+1, data, address), config: config, seed: newSeed(t)}
	startLoadBalancer(t, address, h.first, h.second)
	h.seed.write(t, h.first.machine)
	h.process = h.first.serve(t, config)
	h.process.waitUp(t)
	h.uid = clusterUID(t, h.first)
	_, err := h.first.kube(t).CoreV1().Secrets("kube-system").Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "kept"}, StringData: map[string]string{"key": "kept-value"},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	return h
}

// TestPod runs a server with SQLite and Secret encryption in a pod. Each case depends on the preceding ones.
func TestPod(t *testing.T) {
	besideOthers(t)
	h := startHostedServer(t, 101, settings{"secrets-encryption": true, "tls-san": "endpoint.example"})

	basis.Run(t, "restricted container",
		basis.Observed(basis.SuiteRun, "a server without an agent runs without root on a read-only file system"),
		func(t *testing.T) {
			config, err := clientcmd.BuildConfigFromFlags("", h.first.path("tmp", "kubeconfig"))
			require.NoError(t, err)
			assert.Equal(t, "https://127.0.0.1:6443", config.Host)
			config.Host = fmt.Sprintf("https://%s:%d", h.first.address, advertisedPort)
			ready, err := kubernetes.NewForConfigOrDie(config).RESTClient().Get().AbsPath("/readyz").DoRaw(t.Context())
			require.NoError(t, err, "the certificate includes the address of --tls-san")
			assert.Equal(t, "ok", string(ready))
			assert.Contains(t, h.first.servedCertificate(t).DNSNames, "endpoint.example", "the flag adds to the names in config.yaml")
			eventually(t, func() error {
				_, err := os.Stat(h.first.path("etc", "rancher", "node", "password"))
				return err
			})
			// The first merge of the listener's certificate must precede the next case's restart.
			waitStoredCertificate(t, h.first, h.first.ip)
		})
	basis.Run(t, "linked database", basis.Observed(basis.SuiteRun, "server/db can be a link, and has no Secret or key in plain text"), func(t *testing.T) {
		h.process.stop(t)
		assert.Equal(t, 0, h.process.waitExit(t))
		assert.NotEmpty(t, h.first.read(t, filepath.Join(h.first.data, "state.db")))
		files, err := filepath.Glob(filepath.Join(h.first.data, "state.db*"))
		require.NoError(t, err)
		for _, file := range files {
			content := h.first.read(t, file)
			assert.False(t, strings.Contains(content, "kept-value"), "%s contains a Secret in plain text", file)
			assert.False(t, strings.Contains(content, "PRIVATE KEY"), "%s contains a key in plain text", file)
		}
	})
	basis.Run(t, "seeded keys", basis.Observed(basis.SuiteRun, "the first start uses the seeded keys"),
		func(t *testing.T) { h.assertSeededKeys(t, h.first) })
	basis.Run(t, "stored keys", basis.Observed(basis.SuiteRun, "the datastore and the token suffice for a restart"),
		func(t *testing.T) { h.restartFromDatastore(t) })
	basis.Run(t, "previous pod addresses", basis.Observed(basis.SuiteRun, "the stored certificate keeps previous addresses"), func(t *testing.T) {
		stored := waitStoredCertificate(t, h.second, h.second.ip)
		assert.NoError(t, stored.VerifyHostname(h.first.ip))
	})
	basis.Run(t, "replaced CA", basis.Observed(basis.SuiteRun, "the stored listener certificate outlives its CA"),
		func(t *testing.T) { h.replaceServerCA(t) })
	basis.Run(t, "refused starts", basis.Observed(basis.SuiteRun, "keys that conflict with the datastore prevent the start"),
		func(t *testing.T) { h.refusedStarts(t) })
	basis.Run(t, "lost data", basis.Observed(basis.SuiteRun, "an empty datastore yields a new cluster"),
		func(t *testing.T) { h.loseData(t) })
	basis.Run(t, "changed port", basis.Observed(basis.SuiteRun, "a server publishes its advertise-port when it starts"), func(t *testing.T) {
		waitEndpoints(t, h.first, advertisedPort, h.first.address)
		// The server is killed, because it might otherwise empty the endpoints first.
		h.process.kill()
		h.process = h.first.replace(t, h.config, settings{"advertise-port": 30444})
		waitEndpoints(t, h.first, 30444, h.first.address)
	})
	basis.Run(t, "agent without root", basis.Observed(basis.SuiteRun, "a server with an agent needs root"), func(t *testing.T) {
		server := h.second.serve(t, settings{"disable-agent": false})
		assert.Equal(t, 1, server.waitExit(t))
		assert.Contains(t, server.message(), "server requires additional privilege")
	})
	basis.Run(t, "default data directory", basis.Observed(basis.SuiteRun, "without root, the data directory is in the home directory"), func(t *testing.T) {
		h.second.emptyVolumes(t)
		h.second.serve(t, settings{"data-dir": ""})
		eventually(t, func() error {
			_, err := os.Stat(h.second.path("tmp", ".rancher", "k3s", "server", "db", "state.db"))
			return err
		})
	})
}

// TestPod_Datastore repeats the cases about keys with a database that datastore-endpoint names.
func TestPod_Datastore(t *testing.T) {
	besideOthers(t)
	h := startHostedServer(t, 105, settings{"datastore-endpoint": "sqlite:///data/outside.db?_journal=WAL&_busy_timeout=30000&_txlock=immediate"})
	h.process.stop(t)

	basis.Run(t, "seeded keys", basis.Observed(basis.SuiteRun, "the first start uses the seeded keys"),
		func(t *testing.T) { h.assertSeededKeys(t, h.first) })
	basis.Run(t, "stored keys", basis.Observed(basis.SuiteRun, "the datastore and the token suffice for a restart"),
		func(t *testing.T) { h.restartFromDatastore(t) })
	basis.Run(t, "refused starts", basis.Observed(basis.SuiteRun, "keys that conflict with the datastore prevent the start"),
		func(t *testing.T) { h.refusedStarts(t) })
	basis.Run(t, "lost data", basis.Observed(basis.SuiteRun, "an empty datastore yields a new cluster"),
		func(t *testing.T) { h.loseData(t) })
}

func (h *hostedServer) assertSeededKeys(t *testing.T, p *pod) {
	t.Helper()
	for name, content := range h.seed.files {
		assert.Equal(t, string(content), p.read(t, p.server("tls", name)), name)
	}
}

// restartFromDatastore starts the stopped server in the second pod, which has nothing but the datastore and the token.
func (h *hostedServer) restartFromDatastore(t *testing.T) {
	h.process = h.second.replace(t, h.config)
	h.assertSeededKeys(t, h.second)
	sameFiles(t, h.first.machine, h.second.machine)
	assert.Equal(t, h.uid, clusterUID(t, h.second))
	secret, err := h.second.kube(t).CoreV1().Secrets("kube-system").Get(t.Context(), "kept", metav1.GetOptions{})
	require.NoError(t, err)
	assert.Equal(t, "kept-value", string(secret.Data["key"]))
}

// replaceServerCA stores a new server CA, and moves the server back to the first pod. The stored listener certificate
// already includes that pod's address, so it stays in use although the previous CA signed it.
func (h *hostedServer) replaceServerCA(t *testing.T) {
	previous := waitStoredCertificate(t, h.second, h.second.ip)
	h.seed.renew(t, "server-ca")
	body, err := json.Marshal(bootstrap.Data{
		"ServerCA":    {Timestamp: time.Now(), Content: h.seed.files["server-ca.crt"]},
		"ServerCAKey": {Timestamp: time.Now(), Content: h.seed.files["server-ca.key"]},
	})
	require.NoError(t, err)
	got := asServer.Do(t, "PUT", h.second.url("/v1-k3s/cert/cacerts"), string(body))
	require.Equal(t, 204, got.Code, got.Body)
	h.process.stop(t)
	h.process = h.first.replace(t, h.config)
	h.assertSeededKeys(t, h.first)
	eventually(t, func() error {
		if !h.first.servedCertificate(t).Equal(previous) {
			return fmt.Errorf("%s does not serve the stored certificate", h.first.name)
		}
		return nil
	})
}

// refusedStarts stops the server, and starts it in the second pod with keys that conflict with the datastore.
func (h *hostedServer) refusedStarts(t *testing.T) {
	h.process.stop(t)
	p := h.second
	refuses := func(t *testing.T, message string, overrides settings) {
		server := p.serve(t, h.config, overrides)
		assert.Equal(t, 1, server.waitExit(t))
		assert.Contains(t, server.message(), message)
	}
	basis.Row(t, "newer file", func(t *testing.T) {
		file, later := p.server("tls", "client-ca.crt"), time.Now().Add(time.Minute)
		require.NoError(t, os.WriteFile(file, newSeed(t).files["client-ca.crt"], 0o600))
		require.NoError(t, os.Chtimes(file, later, later))
		refuses(t, "/var/lib/rancher/k3s/server/tls/client-ca.crt newer than datastore", nil)
	})
	basis.Row(t, "read-only keys", func(t *testing.T) {
		p.emptyVolumes(t)
		h.seed.write(t, p.machine)
		p.mounts = []string{"--ro-bind", p.server("tls"), "/var/lib/rancher/k3s/server/tls"}
		defer func() { p.mounts = nil }()
		refuses(t, "read-only file system", nil)
	})
	basis.Row(t, "other token", func(t *testing.T) {
		p.emptyVolumes(t)
		refuses(t, noOtherToken, settings{"token": "other"})
	})
}

// loseData starts the stopped server with an empty datastore, and with a token that has the hash of the previous CA.
func (h *hostedServer) loseData(t *testing.T) {
	require.NoError(t, os.RemoveAll(h.first.data))
	require.NoError(t, os.Mkdir(h.first.data, 0o755))
	h.process = h.first.replace(t, h.config, settings{"token": "K10" + h.seed.rootHash + "::server:" + password})
	assert.NotEqual(t, string(h.seed.files["server-ca.crt"]), h.first.read(t, h.first.server("tls", "server-ca.crt")))
	assert.NotEqual(t, h.uid, clusterUID(t, h.first))
}

// clusterUID returns the UID of the Namespace kube-system.
func clusterUID(t *testing.T, p *pod) types.UID {
	t.Helper()
	namespace, err := p.kube(t).CoreV1().Namespaces().Get(t.Context(), "kube-system", metav1.GetOptions{})
	require.NoError(t, err)
	return namespace.UID
}

// waitStoredCertificate returns the certificate in the Secret k3s-serving once it includes the name.
func waitStoredCertificate(t *testing.T, p *pod, name string) *x509.Certificate {
	t.Helper()
	var pair tls.Certificate
	eventually(t, func() error {
		secret, err := p.kube(t).CoreV1().Secrets("kube-system").Get(t.Context(), "k3s-serving", metav1.GetOptions{})
		if err != nil {
			return err
		}
		if pair, err = tls.X509KeyPair(secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey]); err != nil {
			return err
		}
		return pair.Leaf.VerifyHostname(name)
	})
	return pair.Leaf
}

// checkEndpoints returns an error unless the EndpointSlice default/kubernetes has the port, and one endpoint for each address.
func checkEndpoints(t *testing.T, p *pod, port int32, addresses ...string) error {
	t.Helper()
	slice, err := p.kube(t).DiscoveryV1().EndpointSlices("default").Get(t.Context(), "kubernetes", metav1.GetOptions{})
	if err != nil {
		return err
	}
	var got []string
	for _, endpoint := range slice.Endpoints {
		got = append(got, strings.Join(endpoint.Addresses, "+"))
	}
	slices.Sort(got)
	if !slices.Equal(got, addresses) || len(slice.Ports) != 1 || *slice.Ports[0].Port != port {
		return fmt.Errorf("the EndpointSlice has the addresses %v and the ports %v", got, slice.Ports)
	}
	return nil
}

func waitEndpoints(t *testing.T, p *pod, port int32, addresses ...string) {
	t.Helper()
	eventually(t, func() error { return checkEndpoints(t, p, port, addresses...) })
}
