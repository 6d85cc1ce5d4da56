//go:build e2e

package e2e

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/util/cert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/test/sandbox/machine"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

const (
	k3sBinary    = "/usr/local/bin/k3s"
	serverTLSDir = "/var/lib/rancher/k3s/server/tls"
)

// publish lets the cluster's machines pull the upgrade image of a K3s version. A machine keeps an image that it has pulled, so
// publishing the same version again does not reach that machine.
func (c *cluster) publish(version string, defect release.Defect) {
	c.t.Helper()
	require.NoError(c.t, c.at.Host.Publish(c.namespace, version, defect))
}

// sandboxOf returns the sandbox that a Machine runs in.
func (c *cluster) sandboxOf(m *clusterv1.Machine) *machine.Machine {
	c.t.Helper()
	sandbox, err := c.at.Host.Open(c.namespace, m.Spec.InfrastructureRef.Name)
	require.NoError(c.t, err)
	return sandbox
}

// fillDisk leaves only the given number of bytes free on a Machine's disk. With zero, no new Pod starts and etcd can fail.
func (c *cluster) fillDisk(m *clusterv1.Machine, free int64) (undo func()) {
	c.t.Helper()
	sandbox := c.sandboxOf(m)
	require.NoError(c.t, sandbox.FillDisk(free))
	return func() { require.NoError(c.t, sandbox.FreeDisk()) }
}

// makeBinaryReadOnly remounts the directory of a Machine's k3s binary. A reboot reverts that.
func (c *cluster) makeBinaryReadOnly(m *clusterv1.Machine) (undo func()) {
	c.t.Helper()
	remount := func(mode string) { c.onHost(m, "mount", "-o", "remount,bind,"+mode, filepath.Dir(k3sBinary)) }
	remount("ro")
	return func() { remount("rw") }
}

// ageCertificates signs a server's leaf certificates again with the given time left, and returns their expiry. K3s is not restarted.
func (c *cluster) ageCertificates(m *clusterv1.Machine, left time.Duration) time.Time {
	c.t.Helper()
	dir := c.sandboxOf(m).Path(serverTLSDir)
	expiry := time.Now().Add(left).Truncate(time.Second).UTC()
	var authorities []tls.Certificate
	for _, name := range []string{"server-ca", "client-ca", "request-header-ca", "etcd/server-ca", "etcd/peer-ca"} {
		ca, err := tls.LoadX509KeyPair(filepath.Join(dir, name+".crt"), filepath.Join(dir, name+".key"))
		require.NoError(c.t, err)
		authorities = append(authorities, ca)
	}
	for _, pattern := range []string{"*.crt", "etcd/*.crt"} {
		paths, err := filepath.Glob(filepath.Join(dir, pattern))
		require.NoError(c.t, err)
		for _, path := range paths {
			c.setExpiry(path, expiry, authorities)
		}
	}
	return expiry
}

// setExpiry replaces the first certificate in a file, unless it is a CA.
func (c *cluster) setExpiry(path string, expiry time.Time, authorities []tls.Certificate) {
	c.t.Helper()
	chain, err := cert.CertsFromFile(path)
	require.NoError(c.t, err)
	leaf := chain[0]
	if leaf.IsCA {
		return
	}
	issuer := slices.IndexFunc(authorities, func(ca tls.Certificate) bool { return leaf.CheckSignatureFrom(ca.Leaf) == nil })
	require.NotEqual(c.t, -1, issuer, "no CA of the server signed %s", path)
	leaf.NotAfter = expiry
	signed, err := x509.CreateCertificate(rand.Reader, leaf, authorities[issuer].Leaf, leaf.PublicKey, authorities[issuer].PrivateKey)
	require.NoError(c.t, err)
	issuers, err := cert.EncodeCertificates(chain[1:]...)
	require.NoError(c.t, err)
	// Running components read these files, so they must never be incomplete.
	content := append(pem.EncodeToMemory(&pem.Block{Type: cert.CertificateBlockType, Bytes: signed}), issuers...)
	require.NoError(c.t, os.WriteFile(path+".new", content, 0o644))
	require.NoError(c.t, os.Rename(path+".new", path))
}

// certificatesExpiry returns the earlier expiry of a server's admin certificate and of kube-apiserver's serving certificate.
func (c *cluster) certificatesExpiry(m *clusterv1.Machine) time.Time {
	c.t.Helper()
	var expiries []time.Time
	for _, name := range []string{"client-admin.crt", "serving-kube-apiserver.crt"} {
		chain, err := cert.CertsFromFile(c.sandboxOf(m).Path(filepath.Join(serverTLSDir, name)))
		require.NoError(c.t, err)
		expiries = append(expiries, chain[0].NotAfter)
	}
	return slices.MinFunc(expiries, time.Time.Compare)
}

// The test replaces K3s by hand, to check the helpers that the tests of in-place updates use.
func TestReleases_ReplaceK3sOnAMachineWhileContainersRun(t *testing.T) {
	parallel(t, 2)
	const newer = "v1.34.1+k3s1"
	c := newClusterAt(t, management, "releases", olderVersion, 1, 0, withPods)
	c.awaitSettled(1, 0)
	h := &releaseHost{cluster: c, machine: &c.servers()[0]}
	service := c.serveHTTP(h.machine)
	c.requireNoImagePull(h.machine.Status.NodeRef.Name, "rancher/k3s-upgrade:v1.34.1-k3s1")

	c.publish(newer, release.Good)
	h.installFromImage(newer)
	assert.Equal(t, newer, c.binaryVersion(h.machine))
	near := c.ageCertificates(h.machine, 30*24*time.Hour)
	assert.Equal(t, near, c.certificatesExpiry(h.machine))
	h.sh(`printf 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: 42\n' \
		>/var/lib/rancher/k3s/agent/etc/kubelet.conf.d/50-test.conf; systemctl restart k3s`)
	h.awaitNode(newer + " 42")
	server, err := discovery.NewDiscoveryClientForConfigOrDie(c.workload.Config).ServerVersion()
	require.NoError(t, err)
	assert.Equal(t, newer, server.GitVersion)
	assert.WithinDuration(t, time.Now().AddDate(0, 0, 365), c.certificatesExpiry(h.machine), time.Hour)

	h.requireDiskFaults()

	h.sh("mkdir -p /etc/rancher/k3s/config.yaml.d; echo 'kubelet-arg+: [no-such-flag=1]' >/etc/rancher/k3s/config.yaml.d/99-test.yaml")
	h.restartUntilLogged(`Shutdown request received: \"kubelet exited: exit status 1`)
	h.sh("rm /etc/rancher/k3s/config.yaml.d/99-test.yaml")
	for _, step := range []struct {
		defect release.Defect
		log    string
	}{
		{release.ExitsAtStart, "Error: this release is broken"},
		{release.NeverReady, "never becomes ready"},
		{release.KubeletExits, "kubelet exited: this release is broken"},
		{release.UpgradesEtcdAndExits, "Updated etcd cluster version to 3.7"},
		{release.Good, "invalid downgrade"},
	} {
		h.install(newer, step.defect)
		h.restartUntilLogged(step.log)
	}
	h.install(newer, release.NotExecutable)
	h.requireFailure(k3sBinary+" --version", "Exec format error")

	require.NoError(t, service.check(t.Context()))
	require.NoError(t, c.sandboxOf(h.machine).Kill(t.Context()))
	require.Error(t, service.check(t.Context()))
}

// releaseHost is the server of a cluster with real pods.
type releaseHost struct {
	*cluster
	machine *clusterv1.Machine
}

func (h *releaseHost) sh(script string) string {
	h.t.Helper()
	return h.onHost(h.machine, "sh", "-ec", script)
}

func (h *releaseHost) requireFailure(script, message string) {
	h.t.Helper()
	out, err := h.sandboxOf(h.machine).Exec(h.t.Context(), "sh", "-ec", script)
	require.Error(h.t, err)
	require.Contains(h.t, out, message)
}

// installFromImage replaces the k3s binary with the one in the upgrade image.
func (h *releaseHost) installFromImage(version string) {
	h.t.Helper()
	pod := h.sleepingPod("release", h.machine.Status.NodeRef.Name)
	pod.Spec.Containers[0].Image = "rancher/k3s-upgrade:" + strings.ReplaceAll(version, "+", "-")
	h.runPod(pod)
	binary, err := h.execInPod(h.t.Context(), webSocket, pod, "", "cat", "/opt/k3s")
	require.NoError(h.t, err)
	require.NoError(h.t, os.WriteFile(h.sandboxOf(h.machine).Path(k3sBinary), []byte(binary), 0o644))
}

func (h *releaseHost) install(version string, defect release.Defect) {
	h.t.Helper()
	require.NoError(h.t, h.sandboxOf(h.machine).InstallK3s(version, defect))
}

// awaitNode waits until "k3s kubectl" shows the Node with a kubelet version and a pod capacity, separated by a space.
func (h *releaseHost) awaitNode(want string) {
	h.t.Helper()
	h.eventually("a Node with "+want, func(ctx context.Context) error {
		out, err := h.sandboxOf(h.machine).Exec(ctx, k3sBinary, "kubectl", "get", "node", h.machine.Status.NodeRef.Name,
			"--output=jsonpath={.status.nodeInfo.kubeletVersion} {.status.capacity.pods}")
		if err == nil && out != want {
			return fmt.Errorf("the Node has %s", out)
		}
		return err
	})
}

// restartUntilLogged restarts K3s and waits for a text in the new part of its log.
func (h *releaseHost) restartUntilLogged(text string) {
	h.t.Helper()
	log := func() string { return h.sh("cat /var/log/k3s.log") }
	h.sh("systemctl stop k3s")
	before := len(log())
	h.sh("systemctl start --no-block k3s")
	h.eventually("the log line "+text, func(context.Context) error {
		if added := log()[before:]; !strings.Contains(added, text) {
			return fmt.Errorf("the log ends with:\n%s", added[max(0, len(added)-2000):])
		}
		return nil
	})
}

func (h *releaseHost) requireDiskFaults() {
	h.t.Helper()
	assert.NotContains(h.t, h.sh("stat --file-system --format=%T /etc /var/lib/rancher "+k3sBinary), "tmpfs")

	const write = "head -c 32M /dev/zero >/var/lib/rancher/large"
	undo := h.fillDisk(h.machine, 16<<20)
	assert.Regexp(h.t, `\s1[56]M\s*$`, h.sh("df --output=avail --block-size=M "+k3sBinary))
	h.requireFailure("trap 'rm /var/lib/rancher/large' EXIT; "+write, "No space left on device")
	undo()
	h.sh(write)

	undo = h.makeBinaryReadOnly(h.machine)
	h.requireFailure("touch "+k3sBinary, "Read-only file system")
	undo()
	h.sh("touch " + k3sBinary)
}
