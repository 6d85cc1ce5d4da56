//go:build e2e

package e2e

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/stretchr/testify/require"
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
	dir := c.hostOf(m).Path(serverTLSDir)
	expiry := time.Now().Add(left).Truncate(time.Second).UTC()
	authorities := c.authoritiesOf(m)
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
		chain, err := cert.CertsFromFile(c.hostOf(m).Path(filepath.Join(serverTLSDir, name)))
		require.NoError(c.t, err)
		expiries = append(expiries, chain[0].NotAfter)
	}
	return slices.MinFunc(expiries, time.Time.Compare)
}

// authoritiesOf returns the CAs on a server.
func (c *cluster) authoritiesOf(m *clusterv1.Machine) []tls.Certificate {
	c.t.Helper()
	dir := c.hostOf(m).Path(serverTLSDir)
	var authorities []tls.Certificate
	for _, name := range []string{"server-ca", "client-ca", "request-header-ca", "etcd/server-ca", "etcd/peer-ca"} {
		ca, err := tls.LoadX509KeyPair(filepath.Join(dir, name+".crt"), filepath.Join(dir, name+".key"))
		require.NoError(c.t, err)
		authorities = append(authorities, ca)
	}
	return authorities
}
