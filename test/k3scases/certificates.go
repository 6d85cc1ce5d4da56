package k3scases

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// KeyPair is a certificate, followed by its chain, and its key. Both are PEM.
type KeyPair struct {
	Cert, Key []byte
}

// NewCA creates a CA. A nil issuer makes it self-signed.
func NewCA(t *testing.T, name string, issuer *KeyPair) KeyPair {
	t.Helper()
	return issue(t, issuer, &x509.Certificate{
		Subject: pkix.Name{CommonName: name},
		IsCA:    true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
	})
}

// ClientCertificate issues a client certificate from a CA.
func (p KeyPair) ClientCertificate(t *testing.T, name string, organizations ...string) *tls.Certificate {
	t.Helper()
	pair := issue(t, &p, &x509.Certificate{
		Subject:  pkix.Name{CommonName: name, Organization: organizations},
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	})
	certificate, err := tls.X509KeyPair(pair.Cert, pair.Key)
	require.NoError(t, err)
	return &certificate
}

func issue(t *testing.T, issuer *KeyPair, template *x509.Certificate) KeyPair {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	template.NotBefore, template.NotAfter = time.Now().Add(-5*time.Minute), time.Now().AddDate(10, 0, 0)
	signer := tls.Certificate{Leaf: template, PrivateKey: key}
	var chain []byte
	if issuer != nil {
		signer, err = tls.X509KeyPair(issuer.Cert, issuer.Key)
		require.NoError(t, err)
		chain = issuer.Cert
	}
	der, err := x509.CreateCertificate(rand.Reader, template, signer.Leaf, key.Public(), signer.PrivateKey)
	require.NoError(t, err)
	private, err := x509.MarshalECPrivateKey(key)
	require.NoError(t, err)
	return KeyPair{
		Cert: slices.Concat(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), chain),
		Key:  pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: private}),
	}
}
