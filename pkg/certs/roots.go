package certs

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/x509"
	"fmt"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// Each CA has its own root, because K3s uses a CA's whole bundle as a trust file and etcd authorizes every certificate that
// it trusts. One Secret holds all five roots, so they are created, backed up and restored together. The server CA's root is
// in tls.crt and tls.key. The others are in <purpose>.crt and <purpose>.key.
//
// In a cluster from an earlier release, the root in tls.crt signed all five CAs. A rotation separates them: each CA except
// the server CA becomes the self-signed root of its successor. The CA's name and key are then in both the previous and the
// new bundle, so both sides accept each other's certificates, and K3s validates the new CA without being forced.

// clientAuthorities are the CAs whose bundles authenticate clients.
var clientAuthorities = []Purpose{ClientCA, EtcdCA, EtcdPeerCA, RequestHeaderCA}

func rootCertKey(purpose Purpose) string { return string(purpose) + ".crt" }
func rootKeyKey(purpose Purpose) string  { return string(purpose) + ".key" }

// rootsIn returns the roots of the clientAuthorities from the data of a root Secret, without validating them.
func rootsIn(data map[string][]byte) map[Purpose]KeyPair {
	roots := map[Purpose]KeyPair{}
	for _, purpose := range clientAuthorities {
		if cert := data[rootCertKey(purpose)]; len(cert) > 0 {
			roots[purpose] = KeyPair{Cert: cert, Key: data[rootKeyKey(purpose)]}
		}
	}
	return roots
}

// withRoots returns a copy of a root Secret's data with the given roots added.
func withRoots(data map[string][]byte, roots map[Purpose]KeyPair) map[string][]byte {
	data = maps.Clone(data)
	for purpose, root := range roots {
		data[rootCertKey(purpose)], data[rootKeyKey(purpose)] = root.Cert, root.Key
	}
	return data
}

// newRoots generates a root for each client authority that has neither a root nor a Secret yet.
func newRoots(secrets map[Purpose]*corev1.Secret, now time.Time) (map[Purpose]KeyPair, error) {
	var existing map[Purpose]KeyPair
	if secret := secrets[Root]; secret != nil {
		existing = rootsIn(secret.Data)
	}
	roots := map[Purpose]KeyPair{}
	for _, purpose := range missingOf(clientAuthorities, secrets) {
		if _, found := existing[purpose]; found {
			continue
		}
		root, err := newCA("k3s-root-"+string(purpose), now, KeyPair{})
		if err != nil {
			return nil, err
		}
		roots[purpose] = root
	}
	return roots, nil
}

// ensureRoots creates the root Secret of a new cluster, or adds the roots that a Secret from an earlier release lacks.
func (r *reconciler) ensureRoots(ctx context.Context, secrets map[Purpose]*corev1.Secret) (created bool, err error) {
	roots, err := newRoots(secrets, r.Now)
	if err != nil {
		return false, fmt.Errorf("generating the roots for Secret %s: %w", r.name(Root), err)
	}
	if secrets[Root] != nil {
		if len(roots) > 0 {
			secrets[Root], err = r.Keeper.Replace(ctx, secrets[Root], withRoots(secrets[Root].Data, roots))
		}
		return false, err
	}
	serverRoot, err := newCA(rootProfile.commonName, r.Now, KeyPair{})
	if err != nil {
		return false, fmt.Errorf("generating the roots for Secret %s: %w", r.name(Root), err)
	}
	if created, err = r.createManaged(ctx, secrets, Root, withRoots(serverRoot.data(), roots)); err != nil || created {
		return created, err
	}
	// A different reconciler created the Secret first.
	return r.ensureRoots(ctx, secrets)
}

// rootOf returns the root in the root Secret that must sign the CA of a new cluster.
func (r *reconciler) rootOf(secret *corev1.Secret, purpose Purpose) (KeyPair, error) {
	if purpose == ServerCA {
		return fromSecret(Root, secret, r.Now)
	}
	root, err := rootsIn(secret.Data)[purpose].validated(Root, r.Now)
	if err != nil {
		return KeyPair{}, fmt.Errorf("reading %s of Secret %s: %w", rootCertKey(purpose), secret.Name, err)
	}
	return root, nil
}

// ownRoot returns the dedicated root of a CA. It returns false if the CA is under the shared root, or if the root Secret lacks
// the CA's root.
func (s *Set) ownRoot(purpose Purpose) (KeyPair, bool) {
	ca, root := s.pairs[purpose], s.roots[purpose]
	if purpose == ServerCA {
		root = s.pairs[Root]
	}
	// If the CA and the root have the same key, an interrupted rotation has stored the root but not yet the CA's successor.
	return root, signedBy(ca, root) || sameKey(ca, root)
}

func signedBy(ca, root KeyPair) bool {
	certificate, err := parseCertificate(ca.Cert)
	if err != nil {
		return false
	}
	issuer, err := parseCertificate(root.Cert)
	return err == nil && issued(issuer, certificate)
}

func issued(issuer, certificate *x509.Certificate) bool {
	return bytes.Equal(certificate.RawIssuer, issuer.RawSubject) && certificate.CheckSignatureFrom(issuer) == nil
}

// asRoot returns a self-signed certificate with the name and the key of a CA. It expires with the CA's previous root.
func asRoot(ca, previousRoot KeyPair) (KeyPair, error) {
	certificate, err := parseCertificate(ca.Cert)
	if err != nil {
		return KeyPair{}, fmt.Errorf("the CA %w", err)
	}
	key, err := parseKey(ca.Key)
	if err != nil {
		return KeyPair{}, fmt.Errorf("the CA %w", err)
	}
	template := &x509.Certificate{
		RawSubject: certificate.RawSubject, SubjectKeyId: certificate.SubjectKeyId,
		NotBefore: certificate.NotBefore, NotAfter: BundleExpiry(previousRoot.Cert),
		KeyUsage: certificate.KeyUsage, BasicConstraintsValid: true, IsCA: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return KeyPair{}, fmt.Errorf("signing %s: %w", certificate.Subject.CommonName, err)
	}
	return KeyPair{Cert: certificatePEM(der), Key: ca.Key}, nil
}

// issuers returns the root that must sign the successor of each due CA. For a CA that leaves the shared root, it first stores a
// dedicated root. The result is nil if the root Secret has changed since it was read.
func (r *reconciler) issuers(ctx context.Context, rootSecret *corev1.Secret, set *Set, due []profile) (map[Purpose]KeyPair, error) {
	issuers, added := map[Purpose]KeyPair{}, map[Purpose]KeyPair{}
	for _, profile := range due {
		purpose := profile.purpose
		root, own := set.ownRoot(purpose)
		if !own {
			root = set.pairs[Root]
			separate, err := r.maySeparate(ctx, set, purpose)
			if err != nil {
				return nil, err
			}
			if separate {
				if root, err = asRoot(set.pairs[purpose], root); err != nil {
					return nil, fmt.Errorf("generating a root for Secret %s: %w", r.name(purpose), err)
				}
				added[purpose] = root
			}
		}
		issuers[purpose] = root
	}
	if len(added) > 0 {
		if stored, err := r.replace(ctx, rootSecret, withRoots(rootSecret.Data, added)); !stored {
			return nil, err
		}
	}
	return issuers, nil
}

// maySeparate reports whether a CA can leave the shared root without locking out a worker.
func (r *reconciler) maySeparate(ctx context.Context, set *Set, purpose Purpose) (bool, error) {
	limit := set.ReplaceWorkersBefore()
	if !set.managedRoot || purpose != ClientCA || limit.IsZero() || r.OldestWorker == nil {
		return set.managedRoot, nil
	}
	oldest, err := r.OldestWorker(ctx)
	return err == nil && (oldest.IsZero() || oldest.After(limit)), err
}

// RotationSeparates reports whether the operator can separate the CAs from their shared root by a rotation. It is false for
// CAs that a user supplied, and if the root Secret is missing or lacks the operator's label.
func (s *Set) RotationSeparates() bool { return s.managedRoot }

// ReplaceWorkersBefore returns when the client CA was last rotated under a shared root, or zero if it never was. An older worker
// may have a certificate that verifies only through the shared root, so the client CA stays under that root while such a worker
// exists.
func (s *Set) ReplaceWorkersBefore() time.Time {
	created := s.afterServerRoot(s.pairs[ClientCA])
	if created.IsZero() || !signedBy(s.pairs[ClientCA], s.pairs[Root]) {
		return time.Time{}
	}
	return created.Add(backdating)
}

// CompatibleSince returns the time since which all CAs of the cluster are compatible with this set, or zero if they always were.
// It is the time of the last rotation before the CAs were separated from a shared root.
func (s *Set) CompatibleSince() time.Time {
	var since time.Time
	for _, root := range s.roots {
		if start := s.afterServerRoot(root); start.After(since) {
			since = start
		}
	}
	return since
}

// afterServerRoot returns the start of a certificate's validity if it was created after the server CA's root, else zero.
func (s *Set) afterServerRoot(pair KeyPair) time.Time {
	root, rootErr := parseCertificate(s.pairs[Root].Cert)
	certificate, err := parseCertificate(pair.Cert)
	if rootErr != nil || err != nil || !certificate.NotBefore.After(root.NotBefore) {
		return time.Time{}
	}
	return certificate.NotBefore
}
