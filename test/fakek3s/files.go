package fakek3s

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"maps"
	"time"
)

// Files are the CA files and service.key, keyed by their paths below server/tls, such as "etcd/peer-ca.crt".
type Files map[string][]byte

const (
	serverCA   = "server-ca"
	clientCA   = "client-ca"
	etcdCA     = "etcd/server-ca"
	serviceKey = "service.key"
)

// authorities maps the names of the CAs in the bootstrap data to their files, without the extension.
var authorities = map[string]string{
	"ServerCA": serverCA, "ClientCA": clientCA, "RequestHeaderCA": "request-header-ca",
	"ETCDServerCA": etcdCA, "ETCDPeerCA": "etcd/peer-ca",
}

// bootstrapNames maps the names in the bootstrap data to the files.
var bootstrapNames = func() map[string]string {
	names := map[string]string{"ServiceKey": serviceKey}
	for name, file := range authorities {
		names[name], names[name+"Key"] = file+".crt", file+".key"
	}
	return names
}()

// completed returns a copy with the missing files generated. A CA is used only if both of its files exist.
func (f Files) completed() (Files, error) {
	files := Files{}
	maps.Copy(files, f)
	for _, name := range authorities {
		if files[name+".crt"] != nil && files[name+".key"] != nil {
			continue
		}
		ca, err := issue(nil, &x509.Certificate{
			Subject: pkix.Name{CommonName: fmt.Sprintf("k3s-%s@%d", name, time.Now().Unix())},
			IsCA:    true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
			NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().AddDate(10, 0, 0),
		})
		if err != nil {
			return nil, err
		}
		key, err := x509.MarshalPKCS8PrivateKey(ca.PrivateKey)
		if err != nil {
			return nil, fmt.Errorf("encoding %s.key: %w", name, err)
		}
		files[name+".crt"], files[name+".key"] = encodePEM("CERTIFICATE", ca.Certificate[0]), encodePEM("PRIVATE KEY", key)
	}
	if files[serviceKey] == nil {
		key, err := rsa.GenerateKey(rand.Reader, 2048)
		if err != nil {
			return nil, fmt.Errorf("generating %s: %w", serviceKey, err)
		}
		files[serviceKey] = encodePEM("RSA PRIVATE KEY", x509.MarshalPKCS1PrivateKey(key))
	}
	return files, nil
}

// issue creates a key and its certificate, followed by the issuer's chain. A nil issuer makes it self-signed.
func issue(issuer *tls.Certificate, template *x509.Certificate) (*tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("generating a key: %w", err)
	}
	if issuer == nil {
		issuer = &tls.Certificate{Leaf: template, PrivateKey: key}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, issuer.Leaf, key.Public(), issuer.PrivateKey)
	if err != nil {
		return nil, fmt.Errorf("signing the certificate of %s: %w", template.Subject.CommonName, err)
	}
	return &tls.Certificate{Certificate: append([][]byte{der}, issuer.Certificate...), PrivateKey: key}, nil
}

func encodePEM(kind string, der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})
}

// parseBundle returns the certificates in a PEM file, and skips other blocks.
func parseBundle(bundle []byte) []*x509.Certificate {
	var certificates []*x509.Certificate
	for block, rest := pem.Decode(bundle); block != nil; block, rest = pem.Decode(rest) {
		if certificate, err := x509.ParseCertificate(block.Bytes); err == nil {
			certificates = append(certificates, certificate)
		}
	}
	return certificates
}
