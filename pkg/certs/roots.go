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

// Each of the five CAs is signed by its own root CA. K3s trusts a CA's whole bundle, including the root CA, and etcd authorizes
// every certificate that it trusts. If one root CA signed all CAs, every client certificate would have access to etcd.
//
// The Secret <cluster>-root holds all five root CAs, so they are created, backed up and restored together. The server CA's root
// is in tls.crt and tls.key. The other roots are in <purpose>.crt and <purpose>.key.
//
// Earlier releases signed all five CAs with one shared root CA, stored in tls.crt. In such a cluster, the server CA stays under
// the shared root. The next rotation gives each of the other four CAs its own root; see asRoot.

// clientAuthorities lists the CAs whose bundles are used to authenticate clients.
var clientAuthorities = []Purpose{ClientCA, EtcdCA, EtcdPeerCA, RequestHeaderCA}

func rootCertKey(purpose Purpose) string { return string(purpose) + ".crt" }
func rootKeyKey(purpose Purpose) string  { return string(purpose) + ".key" }

// rootsIn extracts the root CAs from the data of the root CA Secret, except the server CA's root. It does not validate them.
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

// ensureRoots creates the root CA Secret of a new cluster. If the Secret already exists, for example from an earlier release,
// ensureRoots adds the missing root CAs to it.
func (r *reconciler) ensureRoots(ctx context.Context, secrets map[Purpose]*corev1.Secret) (created bool, err error) {
	roots, err := newRoots(secrets, r.Now)
	if err != nil {
		return false, fmt.Errorf("generating the root CAs for Secret %s: %w", r.name(Root), err)
	}
	if secrets[Root] != nil {
		if len(roots) > 0 {
			secrets[Root], err = r.Keeper.Replace(ctx, secrets[Root], withRoots(secrets[Root].Data, roots))
		}
		return false, err
	}
	serverRoot, err := newCA(rootProfile.commonName, r.Now, KeyPair{})
	if err != nil {
		return false, fmt.Errorf("generating the root CAs for Secret %s: %w", r.name(Root), err)
	}
	if created, err = r.createManaged(ctx, secrets, Root, withRoots(serverRoot.data(), roots)); err != nil || created {
		return created, err
	}
	// A different reconciler created the Secret first.
	return r.ensureRoots(ctx, secrets)
}

// rootOf returns the root that must sign a CA of a new cluster. The secret argument is the Secret <cluster>-root.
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

// ownRoot returns the dedicated root of the given CA. It returns false if the Secret <cluster>-root has no such root, for example
// because the CA is still under the shared root of an earlier release.
func (s *Set) ownRoot(purpose Purpose) (KeyPair, bool) {
	ca := s.pairs[purpose]
	root := s.roots[purpose]
	if purpose == ServerCA {
		root = s.pairs[Root]
	}
	// Also accept a root that has the same key as the CA. A rotation first stores a self-signed copy of the CA as the new root,
	// and then replaces the CA. If it is interrupted between these writes, the root has the CA's key but has not signed the CA.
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

// asRoot reissues ca as a self-signed root CA with the same subject and private key. previousRoot is the shared root that signed
// ca. The result expires at the same time as previousRoot.
//
// A rotation uses the result to sign the CA that replaces ca. Old servers trust ca, and new servers trust the result. Both
// certificates have the same subject and key, so old and new servers accept each other's certificates. For the same reason, K3s
// accepts the new CA without --force.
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

// issuers returns, for each CA that is due for rotation, the root CA that must sign its replacement. Any root CA that it creates
// is first saved in the root CA Secret. It returns nil without an error if that write fails with a conflict.
func (r *reconciler) issuers(ctx context.Context, rootSecret *corev1.Secret, set *Set, due []profile) (map[Purpose]KeyPair, error) {
	issuers := map[Purpose]KeyPair{}
	added := map[Purpose]KeyPair{}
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
					return nil, fmt.Errorf("generating a root CA for the CA in Secret %s: %w", r.name(purpose), err)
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

// maySeparate reports whether a rotation may move the CA for purpose from the shared root to a root of its own. That requires the
// operator to manage the Secret <cluster>-root. The client CA also stays under the shared root while an old worker depends on
// that root; see [Set.ReplaceWorkersBefore].
func (r *reconciler) maySeparate(ctx context.Context, set *Set, purpose Purpose) (bool, error) {
	limit := set.ReplaceWorkersBefore()
	if !set.managedRoot || purpose != ClientCA || limit.IsZero() || r.OldestWorker == nil {
		return set.managedRoot, nil
	}
	oldest, err := r.OldestWorker(ctx)
	if err != nil {
		return false, err
	}
	return oldest.IsZero() || oldest.After(limit), nil
}

// RotationSeparates reports whether a rotation can separate CAs that share a root, by giving each CA a root of its own. The
// operator must write the new roots to the Secret <cluster>-root, so that Secret must exist and have
// [controlplanev1.ManagedLabel]. The result is therefore false for user-supplied CAs.
func (s *Set) RotationSeparates() bool { return s.managedRoot }

// ReplaceWorkersBefore returns a cutoff time for workers. Workers created before the cutoff must be replaced before a rotation
// can give the client CA its own root. It returns zero if there is no cutoff, because the client CA was never rotated or already
// has its own root.
//
// The cutoff is the time of the client CA's last rotation. An older worker may still have a certificate from the previous client
// CA. The servers trust that certificate only while the client CA shares the server CA's root.
func (s *Set) ReplaceWorkersBefore() time.Time {
	created := s.afterServerRoot(s.pairs[ClientCA])
	if created.IsZero() || !signedBy(s.pairs[ClientCA], s.pairs[Root]) {
		return time.Time{}
	}
	return created.Add(backdating)
}

// CompatibleSince returns a cutoff time for snapshots. A snapshot taken before the cutoff cannot be restored with the current
// CAs. It returns zero if there is no cutoff.
//
// Only a cluster whose CAs once shared a root, and now have separate roots, can have a cutoff. The cutoff is the time of the last
// rotation that kept the shared root. An older snapshot contains CAs that trust their replacements only through the shared root.
// Servers restored from that snapshot would therefore reject certificates from the current CAs.
func (s *Set) CompatibleSince() time.Time {
	var since time.Time
	for _, root := range s.roots {
		// When the roots were separated, each CA was reissued as a root and kept its NotBefore. The root's NotBefore therefore
		// shows when the last CA under the shared root was created.
		if start := s.afterServerRoot(root); start.After(since) {
			since = start
		}
	}
	return since
}

// afterServerRoot returns the NotBefore of pair's certificate if a rotation created the certificate, and zero otherwise.
func (s *Set) afterServerRoot(pair KeyPair) time.Time {
	root, rootErr := parseCertificate(s.pairs[Root].Cert)
	certificate, err := parseCertificate(pair.Cert)
	// A cluster's original CAs are generated together with the server CA's root. A certificate that is newer than this root
	// therefore comes from a rotation.
	if rootErr != nil || err != nil || !certificate.NotBefore.After(root.NotBefore) {
		return time.Time{}
	}
	return certificate.NotBefore
}
