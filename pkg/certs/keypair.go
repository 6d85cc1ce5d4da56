package certs

import (
	"bytes"
	"crypto"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"time"

	"k8s.io/client-go/util/cert"
	"k8s.io/client-go/util/keyutil"
)

var (
	errNoCertificate = errors.New("contains no PEM certificate")
	errNoKey         = errors.New("contains no PEM private key")
	errKeyMismatch   = errors.New("tls.key does not match the first certificate in tls.crt")
	errNotCA         = errors.New("the first certificate in tls.crt is not a CA certificate")
	errPrivateKey    = errors.New("must not contain a private key, because K3s serves the content to unauthenticated clients")
	errNotPublic     = errors.New("must contain only certificates and public keys")
)

// KeyPair holds a certificate or public key and the matching private key, as PEM. Formatting and JSON encoding redact the
// values.
type KeyPair struct {
	// Cert is the certificate followed by its chain. For ServiceAccount, it is the public key.
	Cert []byte

	// Key is the private key.
	Key []byte
}

const redacted = "[redacted key pair]"

// String returns a placeholder instead of the key pair.
func (KeyPair) String() string { return redacted }

// Format writes a placeholder instead of the key pair, for every verb.
func (KeyPair) Format(f fmt.State, _ rune) { _, _ = io.WriteString(f, redacted) }

// MarshalJSON returns a placeholder instead of the key pair.
func (KeyPair) MarshalJSON() ([]byte, error) { return []byte(`"` + redacted + `"`), nil }

// data returns the pair as Secret data.
func (p KeyPair) data() map[string][]byte { return map[string][]byte{certKey: p.Cert, keyKey: p.Key} }

// TLS parses the pair as a TLS certificate.
func (p KeyPair) TLS() (tls.Certificate, error) { return tls.X509KeyPair(p.Cert, p.Key) }

// Fingerprint returns the SHA-256, in hexadecimal, of the public key of the first certificate or public key in a PEM
// bundle. It stays the same when the certificate is renewed with the same key.
func Fingerprint(bundle []byte) (string, error) {
	if certificates, err := cert.ParseCertsPEM(bundle); err == nil {
		return sum(certificates[0].RawSubjectPublicKeyInfo), nil
	}
	if block, _ := pem.Decode(bundle); block != nil && block.Type == keyutil.PublicKeyBlockType {
		return sum(block.Bytes), nil
	}
	return "", errNoCertificate
}

// CertificateOf returns the PEM certificate in bundle that has the given [Fingerprint], or nil if there is none. Use it to trust
// one known certificate from a bundle without trusting the rest of the bundle.
func CertificateOf(bundle []byte, fingerprint string) []byte {
	certificates, err := cert.ParseCertsPEM(bundle)
	if err != nil {
		return nil
	}
	for _, certificate := range certificates {
		if sum(certificate.RawSubjectPublicKeyInfo) == fingerprint {
			return certificatePEM(certificate.Raw)
		}
	}
	return nil
}

func sum(data []byte) string {
	digest := sha256.Sum256(data)
	return hex.EncodeToString(digest[:])
}

// validated returns the key pair, or an error if K3s cannot use it for purpose. If the service account pair has no public key,
// the public key is derived from the private key.
func (p KeyPair) validated(purpose Purpose, now time.Time) (KeyPair, error) {
	if err := checkPublic(p.Cert); err != nil {
		return KeyPair{}, fmt.Errorf("tls.crt %w", err)
	}
	key, err := parseKey(p.Key)
	if err != nil {
		return KeyPair{}, fmt.Errorf("tls.key %w", err)
	}
	if purpose == ServiceAccount {
		return p.validatedServiceAccount(key)
	}
	certificate, err := parseCertificate(p.Cert)
	if err != nil {
		return KeyPair{}, fmt.Errorf("tls.crt %w", err)
	}
	switch {
	case !samePublicKey(certificate.PublicKey, key):
		return KeyPair{}, errKeyMismatch
	case !certificate.IsCA:
		return KeyPair{}, errNotCA
	case now.After(certificate.NotAfter):
		return KeyPair{}, fmt.Errorf("the certificate expired on %s", certificate.NotAfter.Format(time.DateOnly))
	}
	return p, nil
}

func (p KeyPair) validatedServiceAccount(key crypto.Signer) (KeyPair, error) {
	if len(p.Cert) > 0 {
		keys, err := keyutil.ParsePublicKeysPEM(p.Cert)
		if err != nil || len(keys) == 0 {
			return KeyPair{}, errors.New("tls.crt contains no PEM public key")
		}
		if !samePublicKey(keys[0], key) {
			return KeyPair{}, errors.New("tls.crt is not the public key of tls.key")
		}
		return p, nil
	}
	public, err := publicKeyPEM(key.Public())
	return KeyPair{Cert: public, Key: p.Key}, err
}

func samePublicKey(public crypto.PublicKey, private crypto.Signer) bool {
	comparable, ok := private.Public().(interface{ Equal(crypto.PublicKey) bool })
	return ok && comparable.Equal(public)
}

// checkPublic returns an error if a PEM bundle contains anything but certificates and public keys. Bundles are public: servers
// serve the server CA's bundle at /cacerts without authentication, and kubeconfigs embed it.
func checkPublic(bundle []byte) error {
	// A substring search also finds a truncated key, which pem.Decode would skip.
	if bytes.Contains(bundle, []byte("PRIVATE KEY")) {
		return errPrivateKey
	}
	for rest := bundle; ; {
		var block *pem.Block
		if block, rest = pem.Decode(rest); block == nil {
			return nil
		}
		public := block.Type == cert.CertificateBlockType || block.Type == keyutil.PublicKeyBlockType
		if !public || len(block.Headers) > 0 {
			return errNotPublic
		}
	}
}

// parseCertificate returns the first certificate in a PEM bundle. It fails if any certificate in the bundle is invalid.
func parseCertificate(bundle []byte) (*x509.Certificate, error) {
	certificates, err := cert.ParseCertsPEM(bundle)
	if err != nil {
		return nil, fmt.Errorf("contains no valid PEM certificate: %w", err)
	}
	return certificates[0], nil
}

func parseKey(data []byte) (crypto.Signer, error) {
	key, err := keyutil.ParsePrivateKeyPEM(data)
	if err != nil {
		return nil, errNoKey // The parser's error is dropped because it could reveal key data.
	}
	signer, ok := key.(crypto.Signer)
	if !ok {
		return nil, errNoKey
	}
	return signer, nil
}

func publicKeyPEM(key crypto.PublicKey) ([]byte, error) {
	der, err := x509.MarshalPKIXPublicKey(key)
	if err != nil {
		return nil, fmt.Errorf("encoding a public key: %w", err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: keyutil.PublicKeyBlockType, Bytes: der}), nil
}

func certificatePEM(der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: cert.CertificateBlockType, Bytes: der})
}
