package certs

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"slices"

	ctrl "sigs.k8s.io/controller-runtime"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// VerifyFunc checks with a running server that the cluster uses the given keys. Implementations should return the error from
// [Set.VerifyWith], because only that error can signal a key mismatch. Any other error means that no server could check the keys.
type VerifyFunc func(ctx context.Context, set *Set) error

// mismatchError reports that a running server uses different keys than the Secrets.
type mismatchError struct {
	// Purposes identifies the key pairs that differ.
	Purposes []Purpose
}

// Error returns a message that lists the mismatched key pairs.
func (e *mismatchError) Error() string {
	return fmt.Sprintf("the servers use different keys than the Secrets for these key pairs: %v", e.Purposes)
}

// VerifyWith checks that the servers use the keys in the set, and returns the errors described for [VerifyFunc]. The client must
// trust only the set's server CA, and must authenticate as a K3s server with a certificate from the set's client CA.
func (s *Set) VerifyWith(ctx context.Context, servers *k3s.Supervisor) error {
	bootstrap, err := servers.ServerBootstrap(ctx)
	_, unknownCA := errors.AsType[x509.UnknownAuthorityError](err)
	status, responded := errors.AsType[*k3s.StatusError](err)
	switch {
	case err == nil:
		if err := s.compare(FromServerBootstrap(bootstrap)); err != nil {
			return err
		}
		return s.compareCAHash(ctx, servers)
	case unknownCA:
		return &mismatchError{[]Purpose{ServerCA}}
	case !responded:
		return err
	}
	switch status.Code {
	case http.StatusUnauthorized, http.StatusForbidden:
		return &mismatchError{[]Purpose{ClientCA}}
	case http.StatusBadRequest:
		// With an external datastore, a server returns 400 instead of its keys, but only after it has accepted the client
		// certificate.
		return s.compareCAHash(ctx, servers)
	}
	return err
}

// compareCAHash returns a [*mismatchError] if the hash of the server CA in the Set differs from the hash that the servers report.
// New Machines verify the servers with this hash, so they would fail to join.
func (s *Set) compareCAHash(ctx context.Context, servers *k3s.Supervisor) error {
	hash, err := servers.CAHash(ctx)
	if err == nil && hash != s.CAHash() {
		return &mismatchError{[]Purpose{ServerCA}}
	}
	return err
}

// compare returns a [*mismatchError] if a server's private keys differ from the private keys in the Set. The root CA is not
// compared, because servers never get its private key.
func (s *Set) compare(onServer map[Purpose]KeyPair) error {
	var mismatched []Purpose
	for _, purpose := range requiredPurposes {
		if pair, ok := s.pairs[purpose]; ok && !sameKey(pair, onServer[purpose]) {
			mismatched = append(mismatched, purpose)
		}
	}
	if len(mismatched) > 0 {
		return &mismatchError{mismatched}
	}
	return nil
}

func sameKey(a, b KeyPair) bool {
	one, err := parseKey(a.Key)
	if err != nil {
		return false
	}
	other, err := parseKey(b.Key)
	return err == nil && samePublicKey(one.Public(), other)
}

// verify checks whether the keys in the CA Secrets have changed since their fingerprints were saved. That can happen after a
// manual CA rotation, a mistaken edit, or the restore of an old backup. A running server must confirm that it uses the changed
// keys. Otherwise verify returns a [*refusal.Error]. For the exception, see [Input.Unverifiable].
func (r *reconciler) verify(ctx context.Context, set *Set) error {
	changed := r.changed(set)
	if len(changed) == 0 {
		return nil
	}
	err := r.Verify(ctx, set)
	mismatch, mismatched := errors.AsType[*mismatchError](err)
	switch {
	case err == nil:
		return nil
	case mismatched:
		return refusal.New(controlplanev1.CertificatesMismatchReason,
			"The servers use different keys or certificates than those in %s, so the kubeconfig is not renewed and new Machines cannot join. "+
				"Check that the control plane endpoint points to this cluster's servers. "+
				"If it does, back up each Secret, then set its %s and %s to the exact content of %s. "+
				"Do not delete a Secret: with an external datastore, or without a reachable server, the operator cannot restore it. "+
				"See https://github.com/capk3s/capk3s/blob/main/docs/certificates.md#secrets-that-differ-from-the-servers",
			r.names(mismatch.Purposes), certKey, keyKey, serverFiles(mismatch.Purposes)).RetryIn(recoveryRetry)
	}
	if r.Unverifiable {
		return nil
	}
	// Log the error instead of adding it to the condition message. Its text can vary, and each new message causes a status write.
	ctrl.LoggerFrom(ctx).Info("Could not verify the certificate authorities with a server", "cause", err.Error())
	return refusal.New(controlplanev1.CertificatesUnverifiedReason,
		"Waiting for a reachable server to verify the keys in %s, which do not match the keys recorded for this cluster. "+
			"Until then, the kubeconfig is not renewed and new Machines cannot join. Check the servers and the control plane endpoint. "+
			"If a Secret was changed by mistake, restore its previous data",
		r.names(changed)).RetryIn(recoveryRetry)
}

// changed returns the key pairs that differ from the values saved in Fingerprints. A new fingerprint is not counted as a change
// if the operator generated that CA in a rotation.
func (r *reconciler) changed(set *Set) []Purpose {
	if !r.Initialized {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(requiredPurposes), func(p Purpose) bool {
		// Count the server CA as changed if its hash differs, even if its fingerprint matches. The fingerprint identifies only
		// the CA's public key. The hash, with which joining machines verify the servers, depends on the certificates in the
		// bundle; see [k3s.CAHash].
		if hash := r.Fingerprints[CAHashKey]; p == ServerCA && hash != "" && hash != set.CAHash() {
			return false
		}
		return r.Fingerprints[string(p)] == set.fingerprints[string(p)] || set.replaces(string(p), r.Fingerprints)
	})
}
