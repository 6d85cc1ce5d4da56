//go:build conformance

package conformance

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/http"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// renewedCertificates are the certificates from which the operator reads a server's expiry.
var renewedCertificates = []string{"client-admin", "serving-kube-apiserver"}

// TestRestart checks what a restart of a single server changes. The cases share the starts, to save time.
func TestRestart(t *testing.T) {
	besideOthers(t)
	m := newMachine(t, "u", 61)
	m.binary = m.currentBinary(t)
	start := func(certificateDays int, config settings) *process {
		config["cluster-init"], config["token"] = true, password
		m.configure(t, config)
		return m.startWithEnv(t, []string{fmt.Sprint("CATTLE_NEW_SIGNED_CERT_EXPIRATION_DAYS=", certificateDays)}, "server")
	}

	p := start(119, settings{"tls-san": "first.example", "kube-apiserver-arg": "service-node-port-range=31000-31099"})
	p.waitUp(t)
	basis.Run(t, "version output", basis.Observed(basis.SuiteRun, "the output begins with the name that the binary was called by"), func(t *testing.T) {
		name := m.path("k3s.next")
		require.NoError(t, os.Symlink(m.binary, name))
		assert.Regexp(t, `^k3s\.next version v1\.\d+\.\d+\S*\+k3s\d+ \(\w*\)\ngo version go`, m.output(t, name, "--version"))
		assert.Contains(t, m.output(t, name, "kubectl", "version", "--client"), "Client Version: v1.")
	})
	basis.Run(t, "kubectl", basis.Observed(basis.SuiteRun, "admin.kubeconfig leads to the server's own kube-apiserver"),
		func(t *testing.T) { kubectlOnServer(t, m) })
	basis.Run(t, "own Node", basis.Observed(basis.SuiteRun, "a kubelet's certificate can read its Node and Lease"),
		func(t *testing.T) { kubeletReadsItsNode(t, m) })
	require.Contains(t, nodePortError(t, m), "31000-31099")
	m.createNamespace(t, "before")
	p.stop(t)
	m.copyDatabase(t)
	first := m.certificates(t)

	p = start(121, settings{"kube-apiserver-arg": "service-node-port-range=32000-32099"})
	p.waitUp(t)
	renewed := m.certificates(t)
	basis.Run(t, "renewal", basis.Observed(basis.SuiteRun, "a start renews certificates that expire within 120 days, with new keys"), func(t *testing.T) {
		for _, name := range renewedCertificates {
			assertJustIssued(t, renewed[name], 121)
			assert.NotEqual(t, first[name].RawSubjectPublicKeyInfo, renewed[name].RawSubjectPublicKeyInfo, "%s must have a new key", name)
		}
	})
	basis.Run(t, "changed setting", basis.Observed(basis.SuiteRun, "a restart applies a changed kube-apiserver argument"),
		func(t *testing.T) { assert.Contains(t, nodePortError(t, m), "32000-32099") })
	basis.Run(t, "removed tls-san", basis.Observed(basis.SuiteRun, "the name stays in the certificate"), func(t *testing.T) {
		assert.Contains(t, m.servedCertificate(t).DNSNames, "first.example", "K3s never removes a name from the certificate")
	})
	m.createNamespace(t, "after")
	p.stop(t)

	basis.Run(t, "bad argument", basis.Observed(basis.SuiteRun, "an unknown kube-apiserver flag ends K3s with exit code 0"), func(t *testing.T) {
		p := start(365, settings{"kube-apiserver-arg": "no-such-flag=1"})
		assert.Equal(t, 0, p.waitExit(t), "K3s shuts down in an orderly way")
		assert.Contains(t, p.message(), "unknown flag: --no-such-flag")
		assert.Contains(t, p.message(), `level=error msg="Shutdown request received: "apiserver exited: `)
		assert.NotContains(t, p.message(), "k3s is up and running")
	})

	p = start(365, settings{})
	p.waitUp(t)
	basis.Run(t, "removed setting", basis.Observed(basis.SuiteRun, "a restart returns to the default"),
		func(t *testing.T) { assert.Contains(t, nodePortError(t, m), "30000-32767") })
	basis.Run(t, "no renewal", basis.Observed(basis.SuiteRun, "a start keeps certificates that are valid for more than 120 days"), func(t *testing.T) {
		for name, certificate := range m.certificates(t) {
			assert.Equal(t, renewed[name].SerialNumber, certificate.SerialNumber, name)
		}
	})
	p.stop(t)

	m.useDatabaseCopy(t)
	p = start(365, settings{"tls-san": "second.example"})
	basis.Run(t, "copied database", basis.Observed(basis.SuiteRun, "a server starts from a copy of its stopped database"), func(t *testing.T) {
		p.waitUp(t)
		assert.True(t, m.hasNamespace(t, "before"))
		assert.False(t, m.hasNamespace(t, "after"))
		waitMembers(t, m, m)
	})
	basis.Run(t, "added tls-san", basis.Observed(basis.SuiteRun, "the certificate gets the name, at the latest when a client requests it"), func(t *testing.T) {
		// The listener's certificate is due for renewal in this start, and the renewal can overwrite the pending certificate with
		// the new name. K3s then adds the name when a client requests it, which it does only for configured names.
		eventually(t, func() error { return m.certificateFor(t, "second.example").VerifyHostname("second.example") })
	})
}

// assertJustIssued checks the lifetime of a new certificate. It begins an hour before the issue, to allow for clock skew.
func assertJustIssued(t *testing.T, certificate *x509.Certificate, days int) {
	t.Helper()
	assert.WithinDuration(t, time.Now().Add(-time.Hour), certificate.NotBefore, patience, certificate.Subject.CommonName)
	assert.Equal(t, time.Duration(days)*24*time.Hour, certificate.NotAfter.Sub(certificate.NotBefore), certificate.Subject.CommonName)
}

// kubectlOnServer checks the default kubeconfig, and that admin.kubeconfig leads to this server's own kube-apiserver.
func kubectlOnServer(t *testing.T, m *machine) {
	const admin = "/var/lib/rancher/k3s/server/cred/admin.kubeconfig"
	assert.Equal(t, "namespace/default\n", m.output(t, m.binary, "kubectl", "get", "namespace", "default", "--output=name"))
	assert.Equal(t, "ok", m.output(t, m.binary, "kubectl", "--kubeconfig", admin, "get", "--raw", "/readyz"))
	config, err := clientcmd.LoadFromFile(m.path(admin))
	require.NoError(t, err)
	assert.Equal(t, "https://127.0.0.1:6444", config.Clusters[config.Contexts[config.CurrentContext].Cluster].Server)
}

// kubectlOnAgent reads the agent's Node with the kubelet's kubeconfig.
func kubectlOnAgent(t *testing.T, m *machine) {
	const kubeconfig = "/var/lib/rancher/k3s/agent/kubelet.kubeconfig"
	assert.NoFileExists(t, m.path("/etc/rancher/k3s/k3s.yaml"))
	assert.Contains(t, m.output(t, m.binary, "kubectl", "--kubeconfig", kubeconfig, "get", "--raw", "/api/v1/nodes/"+m.name), `"kubeletVersion":`)
}

// kubeletReadsItsNode gets a kubelet's certificate as an agent does, and reads that Node and its Lease.
func kubeletReadsItsNode(t *testing.T, m *machine) {
	kubelet := caller{Cert: m.kubeletCertificate(t, caller{User: "node", Password: password}, "worker")}
	kube := m.kube(t)
	createNode(t, kube, "worker", nil, nil)
	_, err := kube.CoordinationV1().Leases(corev1.NamespaceNodeLease).Create(t.Context(),
		&coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Name: "worker"}}, metav1.CreateOptions{})
	require.NoError(t, err)
	for _, path := range []string{"/api/v1/nodes/worker", "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/worker"} {
		assert.Equal(t, http.StatusOK, kubelet.Get(t, m.url(path)).Code, path)
	}
	m.removeNode(t, "worker")
}

// nodePortError returns the error for a node port that is out of range. It contains the range that kube-apiserver uses.
func nodePortError(t *testing.T, m *machine) string {
	t.Helper()
	_, err := m.kube(t).CoreV1().Services(metav1.NamespaceDefault).Create(t.Context(), &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Name: "probe"},
		Spec:       corev1.ServiceSpec{Type: corev1.ServiceTypeNodePort, Ports: []corev1.ServicePort{{Port: 80, NodePort: 1}}},
	}, metav1.CreateOptions{})
	require.Error(t, err)
	return err.Error()
}

// certificates reads the renewedCertificates from the disk.
func (m *machine) certificates(t *testing.T) map[string]*x509.Certificate {
	t.Helper()
	certificates := map[string]*x509.Certificate{}
	for _, name := range renewedCertificates {
		pair, err := tls.LoadX509KeyPair(m.server("tls", name+".crt"), m.server("tls", name+".key"))
		require.NoError(t, err)
		certificates[name] = pair.Leaf
	}
	return certificates
}

// servedCertificate returns the certificate on port 6443.
func (m *machine) servedCertificate(t *testing.T) *x509.Certificate {
	t.Helper()
	return m.certificateFor(t, "")
}

// certificateFor returns the certificate on port 6443 for a client that requests a server name, which may be empty.
func (m *machine) certificateFor(t *testing.T, name string) *x509.Certificate {
	t.Helper()
	conn, err := tls.Dial("tcp", m.ip+":6443", &tls.Config{InsecureSkipVerify: true, ServerName: name})
	require.NoError(t, err)
	defer func() { _ = conn.Close() }()
	return conn.ConnectionState().PeerCertificates[0]
}
