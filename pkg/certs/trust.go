package certs

import (
	"bytes"
	"crypto/x509"
	"slices"

	"k8s.io/client-go/util/cert"
)

// SharedTrust returns the CAs whose trust bundle also accepts client certificates from a different CA of the cluster. That
// happens, for example, if one root CA signed both CAs. During a rotation, the bundles of the replaced CAs are also checked.
//
// The server CA is never returned, because its bundle does not authenticate clients.
func (s *Set) SharedTrust() []Purpose {
	if s.summary != nil {
		return s.summary.sharedTrust
	}
	chains := map[Purpose][]*x509.Certificate{}
	for purpose, pair := range s.pairs {
		if purpose != Root && purpose != ServiceAccount {
			chains[purpose], _ = cert.ParseCertsPEM(slices.Concat(pair.Cert, []byte("\n"), s.previousBundles[purpose]))
		}
	}
	var shared []Purpose
	// Check only the bundles that authenticate clients. The server CA's bundle is used only to verify serving certificates. If it
	// also trusts a different CA, workers gain no access, because only the server CA issues serving certificates to workers.
	for _, verifier := range clientAuthorities {
		for issuer, chain := range chains {
			if issuer != verifier && trustsAny(chains[verifier], chain) {
				shared = append(shared, verifier)
				break
			}
		}
	}
	return shared
}

// trustsAny reports whether any certificate in chain is trusted by one of the trust anchors. A certificate is trusted if an
// anchor issued it or has the same public key.
func trustsAny(anchors, chain []*x509.Certificate) bool {
	for _, anchor := range anchors {
		for _, certificate := range chain {
			if bytes.Equal(anchor.RawSubjectPublicKeyInfo, certificate.RawSubjectPublicKeyInfo) || issued(anchor, certificate) {
				return true
			}
		}
	}
	return false
}
