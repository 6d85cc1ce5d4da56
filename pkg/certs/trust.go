package certs

import (
	"bytes"
	"crypto/x509"
	"slices"

	"k8s.io/client-go/util/cert"
)

// SharedTrust returns the CAs that are not isolated: their bundle also accepts client certificates that were issued by a
// different CA of the cluster. During a rotation, the previous bundles are checked as well.
//
// The server CA is never in the result. Its bundle verifies only servers, and workers cannot get a serving certificate from any
// other CA.
func (s *Set) SharedTrust() []Purpose {
	chains := map[Purpose][]*x509.Certificate{}
	for purpose, pair := range s.pairs {
		if purpose != Root && purpose != ServiceAccount {
			chains[purpose], _ = cert.ParseCertsPEM(slices.Concat(pair.Cert, []byte("\n"), s.previousBundles[purpose]))
		}
	}
	var shared []Purpose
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

// trustsAny reports whether any anchor has the same key as a certificate in chain, or issued that certificate.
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
