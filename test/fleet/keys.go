package main

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"

	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/cert"
	"k8s.io/client-go/util/keyutil"
)

// The name suffix and the key of the kubeconfig Secret.
const kubeconfigSecret, kubeconfigKey = "-kubeconfig", "value"

// replacements are pairs of old and new text, as in strings.NewReplacer.
type replacements []string

// rekeyer replaces the keys of one cluster, and reissues its certificates with the same contents and chains.
type rekeyer struct {
	// authorities are the original CA certificates, keyed by subject key ID.
	authorities map[string]*x509.Certificate
	// keys and certificates map the DER of an original public key or certificate to its replacement.
	keys         map[string]*ecdsa.PrivateKey
	certificates map[string]*x509.Certificate
	hashes       replacements
}

// rekey returns a copy of a cluster's Secrets with new keys in all PEM values and in the kubeconfig. The replacements map
// the SHA-256 of each public key and certificate, which the providers record, to the new hash.
//
// Keys inside bootstrap data are not replaced, because only a booting machine reads them.
func rekey(original secrets) (secrets, replacements, error) {
	r := &rekeyer{authorities: map[string]*x509.Certificate{}, keys: map[string]*ecdsa.PrivateKey{}, certificates: map[string]*x509.Certificate{}}
	for _, data := range original {
		for _, value := range data {
			if !isPEM(value) {
				continue
			}
			certificates, _ := cert.ParseCertsPEM(value) // A key has no certificates.
			for _, certificate := range certificates {
				r.authorities[string(certificate.SubjectKeyId)] = certificate
			}
		}
	}
	copied := secrets{}
	for name, data := range original {
		copied[name] = maps.Clone(data)
		for key, value := range data {
			var err error
			switch {
			case isPEM(value):
				copied[name][key], err = r.bundle(value)
			case name == kubeconfigSecret && key == kubeconfigKey:
				copied[name][key], err = r.kubeconfig(value)
			}
			if err != nil {
				return nil, nil, fmt.Errorf("replacing the keys in %s of Secret <cluster>%s: %w", key, name, err)
			}
		}
	}
	return copied, r.hashes, nil
}

func isPEM(value []byte) bool { return bytes.HasPrefix(value, []byte("-----BEGIN ")) }

func (r *rekeyer) kubeconfig(value []byte) ([]byte, error) {
	config, err := clientcmd.Load(value)
	if err != nil {
		return nil, errors.New("the kubeconfig is invalid") // The parser's error could quote a key.
	}
	var bundles []*[]byte
	for _, cluster := range config.Clusters {
		bundles = append(bundles, &cluster.CertificateAuthorityData)
	}
	for _, user := range config.AuthInfos {
		bundles = append(bundles, &user.ClientCertificateData, &user.ClientKeyData)
	}
	for _, bundle := range bundles {
		if *bundle, err = r.bundle(*bundle); err != nil {
			return nil, err
		}
	}
	return clientcmd.Write(*config)
}

// bundle replaces each block of a PEM bundle.
func (r *rekeyer) bundle(value []byte) ([]byte, error) {
	var result []byte
	for block, rest := pem.Decode(value); block != nil; block, rest = pem.Decode(rest) {
		der, err := r.block(block)
		if err != nil {
			return nil, fmt.Errorf("replacing a %s: %w", block.Type, err)
		}
		result = append(result, pem.EncodeToMemory(&pem.Block{Type: block.Type, Bytes: der})...)
	}
	return result, nil
}

func (r *rekeyer) block(block *pem.Block) ([]byte, error) {
	switch block.Type {
	case cert.CertificateBlockType:
		original, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, err
		}
		certificate, err := r.certificate(original)
		if err != nil {
			return nil, err
		}
		return certificate.Raw, nil
	case keyutil.PublicKeyBlockType:
		key, err := r.key(block.Bytes)
		if err != nil {
			return nil, err
		}
		return x509.MarshalPKIXPublicKey(key.Public())
	}
	original, err := keyutil.ParsePrivateKeyPEM(pem.EncodeToMemory(block))
	if err != nil {
		return nil, err
	}
	public, err := x509.MarshalPKIXPublicKey(original.(crypto.Signer).Public())
	if err != nil {
		return nil, err
	}
	key, err := r.key(public)
	if err != nil {
		return nil, err
	}
	if block.Type == keyutil.ECPrivateKeyBlockType {
		return x509.MarshalECPrivateKey(key)
	}
	if block.Type == keyutil.PrivateKeyBlockType {
		return x509.MarshalPKCS8PrivateKey(key)
	}
	return nil, errors.New("only ECDSA keys are supported")
}

// key returns the replacement for the key with the given public key, in PKIX form.
func (r *rekeyer) key(original []byte) (*ecdsa.PrivateKey, error) {
	if key := r.keys[string(original)]; key != nil {
		return key, nil
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("generating a key: %w", err)
	}
	public, err := x509.MarshalPKIXPublicKey(key.Public())
	if err != nil {
		return nil, fmt.Errorf("encoding a public key: %w", err)
	}
	r.keys[string(original)], r.hashes = key, append(r.hashes, hexHash(original), hexHash(public))
	return key, nil
}

// certificate reissues a certificate, after its issuer.
func (r *rekeyer) certificate(original *x509.Certificate) (*x509.Certificate, error) {
	if certificate := r.certificates[string(original.Raw)]; certificate != nil {
		return certificate, nil
	}
	key, err := r.key(original.RawSubjectPublicKeyInfo)
	if err != nil {
		return nil, err
	}
	contents := *original
	contents.PublicKey, contents.SubjectKeyId, contents.AuthorityKeyId = key.Public(), nil, nil
	parent, signer := &contents, key
	if id := original.AuthorityKeyId; len(id) > 0 && !bytes.Equal(id, original.SubjectKeyId) {
		issuer := r.authorities[string(id)]
		if issuer == nil {
			return nil, fmt.Errorf("the issuer of %s is in none of the Secrets", original.Subject)
		}
		if parent, err = r.certificate(issuer); err != nil {
			return nil, err
		}
		signer = r.keys[string(issuer.RawSubjectPublicKeyInfo)]
	}
	der, err := x509.CreateCertificate(rand.Reader, &contents, parent, key.Public(), signer)
	if err != nil {
		return nil, fmt.Errorf("signing %s: %w", original.Subject, err)
	}
	r.hashes = append(r.hashes, hexHash(original.Raw), hexHash(der))
	r.certificates[string(original.Raw)], err = x509.ParseCertificate(der)
	return r.certificates[string(original.Raw)], err
}

func hexHash(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}
