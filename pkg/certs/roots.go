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

// Each CA is signed by its own root CA. K3s trusts a CA's whole bundle, including the root, and etcd authorizes every certificate
// that it trusts. With one root for all CAs, any client certificate would therefore have access to etcd.
//
// One Secret holds all five roots, so they are created, backed up and restored together. The server CA's root is in tls.crt and
// tls.key. The other roots are in <purpose>.crt and <purpose>.key.
//
// Earlier releases signed all five CAs with the root in tls.crt. The next rotation gives each CA its own root: except for the
// server CA, each old CA is reissued as a self-signed root, which signs the new CA. The old CA's name and key are then in both
// the old and the new bundle. As a result, old and new servers accept each other's certificates, and K3s accepts the new CA
// without --force.

// clientAuthorities lists the CAs whose bundles are used to authenticate clients.
var clientAuthorities = []Purpose{ClientCA, EtcdCA, EtcdPeerCA, RequestHeaderCA}

func rootCertKey(purpose Purpose) string { return string(purpose) + ".crt" }
func rootKeyKey(purpose Purpose) string  { return string(purpose) + ".key" }

// rootsIn returns the root CA of each CA in clientAuthorities, from the root Secret's data. The roots are not validated.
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

// newRoots generates the missing root CAs for the CAs in clientAuthorities. It skips CAs whose Secret already exists.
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

// rootOf returns the root CA that signs the CA for purpose in a new cluster. It reads that root from the root Secret.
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

// ownRoot returns the root CA that signs only the CA for purpose. It returns false if the root Secret lacks that root, or if the
// CA is signed by the server CA's root, as in clusters created by earlier releases.
func (s *Set) ownRoot(purpose Purpose) (KeyPair, bool) {
	ca, root := s.pairs[purpose], s.roots[purpose]
	if purpose == ServerCA {
		root = s.pairs[Root]
	}
	// A rotation can reissue the old CA as the root of the new CA. If it was interrupted before it stored the new CA, the CA and
	// the root have the same key.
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

// asRoot reissues a CA as a self-signed root CA with the same name and key. The new certificate expires when previousRoot does.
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

// issuers returns, for each CA that is due for rotation, the root CA that must sign its replacement. If a CA gets its own root in
// this rotation, issuers first stores that root in the root Secret. It returns nil if that write conflicts with a concurrent
// change.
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

// maySeparate reports whether a rotation may give a CA its own root CA, in place of the single root that earlier releases used
// for all CAs. It returns false if the operator must not change the root Secret, or if the change could lock out a worker.
func (r *reconciler) maySeparate(ctx context.Context, set *Set, purpose Purpose) (bool, error) {
	limit := set.ReplaceWorkersBefore()
	if !set.managedRoot || purpose != ClientCA || limit.IsZero() || r.OldestWorker == nil {
		return set.managedRoot, nil
	}
	oldest, err := r.OldestWorker(ctx)
	return err == nil && (oldest.IsZero() || oldest.After(limit)), err
}

// RotationSeparates reports whether a rotation by the operator can give each CA its own root CA, in a cluster where one root
// signed all CAs. It is false if the user supplied the CAs, or if the root Secret is missing or lacks the managed label.
func (s *Set) RotationSeparates() bool { return s.managedRoot }

// ReplaceWorkersBefore returns when the client CA was last rotated, if that CA is still signed by the same root as the server CA.
// Otherwise, or if the client CA was never rotated, it returns zero.
//
// A worker created before that time may have a certificate that is trusted only through the common root. A rotation therefore
// does not give the client CA its own root until all such workers are replaced.
func (s *Set) ReplaceWorkersBefore() time.Time {
	created := s.afterServerRoot(s.pairs[ClientCA])
	if created.IsZero() || !signedBy(s.pairs[ClientCA], s.pairs[Root]) {
		return time.Time{}
	}
	return created.Add(backdating)
}

// CompatibleSince returns the time before which the cluster used CAs that do not trust the current CAs, or zero if it never did.
// A snapshot taken before that time cannot be restored.
//
// This affects only clusters whose CAs were rotated while one root signed them all, and later got their own roots. The result is
// the time of the last rotation under the single root.
func (s *Set) CompatibleSince() time.Time {
	var since time.Time
	for _, root := range s.roots {
		if start := s.afterServerRoot(root); start.After(since) {
			since = start
		}
	}
	return since
}

// afterServerRoot returns the certificate's NotBefore time if the certificate is newer than the server CA's root, which means
// that a rotation created it. Otherwise it returns zero.
func (s *Set) afterServerRoot(pair KeyPair) time.Time {
	root, rootErr := parseCertificate(s.pairs[Root].Cert)
	certificate, err := parseCertificate(pair.Cert)
	if rootErr != nil || err != nil || !certificate.NotBefore.After(root.NotBefore) {
		return time.Time{}
	}
	return certificate.NotBefore
}
