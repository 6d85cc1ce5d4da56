package pki

import (
	"crypto/tls"
	"crypto/x509"
	"os"
	"slices"
	"time"
)

// listenerName is the name of the certificate on the supervisor's port.
const listenerName = "k3s-serving"

// listenerRequest adds the names that the listener's certificate already has, because K3s' dynamiclistener never removes one.
func listenerRequest(f Files, names []string) Request {
	path, _ := f.Leaf(listenerName)
	return Request{
		CommonName: "k3s", Organization: []string{"k3s"},
		Names:  slices.Concat(names, subjectNames(readLeaf(path))),
		Usages: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
}

// subjectNames returns the DNS names and addresses of a certificate, which may be nil.
func subjectNames(cert *x509.Certificate) []string {
	if cert == nil {
		return nil
	}
	names := slices.Clone(cert.DNSNames)
	for _, ip := range cert.IPAddresses {
		names = append(names, ip.String())
	}
	return names
}

// MergeListener merges the listener's certificate on disk with the one that the cluster stores, which may be empty. It
// writes the result to disk and returns it in PEM.
//
// It follows Merge in dynamiclistener's factory/gen.go: the local certificate stays if it has all names. Otherwise the stored
// one is used if it has all names and is not due for renewal, even if a previous CA signed it. Otherwise a new one is signed.
func MergeListener(f Files, storedCert, storedKey []byte) (cert, key []byte, err error) {
	certPath, keyPath := f.Leaf(listenerName)
	if stored, invalid := tls.X509KeyPair(storedCert, storedKey); invalid == nil {
		req := listenerRequest(f, subjectNames(stored.Leaf))
		if !covers(readLeaf(certPath), req.Names) && covers(stored.Leaf, req.Names) {
			if err := write(keyPath, storedKey, 0o600); err != nil {
				return nil, nil, err
			}
			return storedCert, storedKey, write(certPath, storedCert, 0o644)
		}
		ca, err := LoadCA(f.ServerCA, f.ServerCAKey)
		if err != nil {
			return nil, nil, err
		}
		if err := ensureLeaf(ca, req, certPath, keyPath); err != nil {
			return nil, nil, err
		}
	}
	if cert, err = os.ReadFile(certPath); err != nil {
		return nil, nil, err
	}
	key, err = os.ReadFile(keyPath)
	return cert, key, err
}

// covers reports whether a certificate has all the names and is valid for 120 more days. It is false for nil.
func covers(cert *x509.Certificate, names []string) bool {
	if cert == nil || time.Until(cert.NotAfter) < 120*24*time.Hour {
		return false
	}
	return !slices.ContainsFunc(names, func(name string) bool { return cert.VerifyHostname(name) != nil })
}
