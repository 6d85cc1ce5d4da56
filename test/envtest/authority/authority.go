// Package authority makes certificate authorities as users bring them.
package authority

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"math/big"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// CA is a certificate authority.
type CA struct {
	// Root is the certificate at the end of the chain: the CA's own if nobody issued it.
	Root *x509.Certificate
	// Cert is the CA's certificate in PEM, with those of its issuers behind it; Key is its key in PKCS #8.
	Cert, Key []byte

	certificate *x509.Certificate
	signer      crypto.Signer
}

// New makes a CA with this key that expires then. Without an issuer it signs itself.
func New(t testing.TB, issuer *CA, key crypto.Signer, expiry time.Time) *CA {
	t.Helper()
	return newCA(t, issuer, key, time.Now().Add(-time.Hour), expiry)
}

func newCA(t testing.TB, issuer *CA, key crypto.Signer, start, expiry time.Time) *CA {
	t.Helper()
	serial, err := rand.Int(rand.Reader, big.NewInt(1<<62))
	require.NoError(t, err)
	template := &x509.Certificate{
		SerialNumber: serial, Subject: pkix.Name{CommonName: "user-" + serial.String()},
		NotBefore: start, NotAfter: expiry,
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
	}
	parent, signer := template, key
	if issuer != nil {
		parent, signer = issuer.certificate, issuer.signer
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, key.Public(), signer)
	require.NoError(t, err)
	certificate, err := x509.ParseCertificate(der)
	require.NoError(t, err)
	private, err := x509.MarshalPKCS8PrivateKey(key)
	require.NoError(t, err)
	ca := &CA{
		Root: certificate, Cert: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}),
		Key:         pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
		certificate: certificate, signer: key,
	}
	if issuer != nil {
		ca.Root, ca.Cert = issuer.Root, slices.Concat(ca.Cert, issuer.Cert)
	}
	return ca
}

// WithoutRoot returns a CA whose bundle has its issuer, but not their root.
func WithoutRoot(t testing.TB) *CA {
	t.Helper()
	expiry := time.Now().AddDate(1, 0, 0)
	root := New(t, nil, ECDSA(t), expiry)
	ca := New(t, New(t, root, ECDSA(t), expiry), RSA(t), expiry)
	ca.Cert = bytes.TrimSuffix(ca.Cert, root.Cert)
	return ca
}

// Parse reads a self-signed CA from PEM.
func Parse(t testing.TB, cert, key []byte) *CA {
	t.Helper()
	pair, err := tls.X509KeyPair(cert, key)
	require.NoError(t, err)
	signer, ok := pair.PrivateKey.(crypto.Signer)
	require.True(t, ok)
	return &CA{Root: pair.Leaf, Cert: cert, Key: key, certificate: pair.Leaf, signer: signer}
}

// Serving makes what a server serves with: a certificate that a CA signed, with the CA's chain behind it. The CA is given
// in PEM. Without names the certificate is for 127.0.0.1.
func Serving(t testing.TB, cert, key []byte, names ...string) tls.Certificate {
	t.Helper()
	return ServingAs(t, cert, key, "k3s", names...)
}

// ServingAs makes the certificate of an organization, which kubelets have none of.
func ServingAs(t testing.TB, cert, key []byte, organization string, names ...string) tls.Certificate {
	t.Helper()
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: "k3s", Organization: []string{organization}}, NotAfter: time.Now().Add(time.Hour),
		DNSNames: names, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	if len(names) == 0 {
		template.IPAddresses = []net.IP{net.IPv4(127, 0, 0, 1)}
	}
	return issue(t, cert, key, template)
}

// Leaf issues a certificate for clients and for servers at 127.0.0.1, followed by the CA's whole bundle, as K3s does. The CA
// is given in PEM.
func Leaf(t testing.TB, cert, key []byte, commonName, organization string) tls.Certificate {
	t.Helper()
	return issue(t, cert, key, &x509.Certificate{
		Subject: pkix.Name{CommonName: commonName, Organization: []string{organization}}, NotAfter: time.Now().Add(24 * time.Hour),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	})
}

func issue(t testing.TB, cert, key []byte, template *x509.Certificate) tls.Certificate {
	t.Helper()
	ca, err := tls.X509KeyPair(cert, key)
	require.NoError(t, err)
	own := ECDSA(t)
	template.SerialNumber, template.NotBefore = big.NewInt(1), time.Now().Add(-time.Hour)
	der, err := x509.CreateCertificate(rand.Reader, template, ca.Leaf, own.Public(), ca.PrivateKey)
	require.NoError(t, err)
	return tls.Certificate{Certificate: slices.Concat([][]byte{der}, ca.Certificate), PrivateKey: own}
}

// ECDSA generates a P-256 key.
func ECDSA(t testing.TB) crypto.Signer {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	return key
}

// RSA makes a key.
func RSA(t testing.TB) crypto.Signer {
	t.Helper()
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	return key
}
