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

// VerifyFunc has a live server verify that the cluster uses a set. The error is a [*notInUseError] if it uses others, and
// any other one if no server could be asked.
type VerifyFunc func(ctx context.Context, set *Set) error

// notInUseError says that a live server uses other keys.
type notInUseError struct {
	// Purposes are those of the keys that the server doesn't use.
	Purposes []Purpose
}

// Error names the purposes.
func (e *notInUseError) Error() string {
	return fmt.Sprintf("the servers use different keys for %v", e.Purposes)
}

// VerifyWith asks the servers that a client leads to whether they use the set; the error is that of a [VerifyFunc]. The
// client must trust the set's server CA alone, and have a certificate of its client CA that the supervisor takes for a
// server's.
func (s *Set) VerifyWith(ctx context.Context, servers *k3s.Supervisor) error {
	bootstrap, err := servers.ServerBootstrap(ctx)
	var otherCA x509.UnknownAuthorityError
	var status *k3s.StatusError
	switch {
	case err == nil:
		if err := s.compare(FromServerBootstrap(bootstrap)); err != nil {
			return err
		}
		return s.compareCAHash(ctx, servers)
	case errors.As(err, &otherCA):
		return &notInUseError{[]Purpose{ServerCA}}
	case !errors.As(err, &status):
		return err
	}
	switch status.Code {
	case http.StatusUnauthorized, http.StatusForbidden:
		return &notInUseError{[]Purpose{ClientCA}}
	case http.StatusBadRequest:
		// With an external datastore a server has no keys to give, and says so only to those whom it takes for a server.
		return s.compareCAHash(ctx, servers)
	}
	return err
}

// compareCAHash returns a [*notInUseError] unless a machine that joins with the set's CA hash would accept the servers.
func (s *Set) compareCAHash(ctx context.Context, servers *k3s.Supervisor) error {
	hash, err := servers.CAHash(ctx)
	if err == nil && hash != s.CAHash() {
		return &notInUseError{[]Purpose{ServerCA}}
	}
	return err
}

// compare returns a [*notInUseError] unless a server has the same private keys. It doesn't know the root's.
func (s *Set) compare(held map[Purpose]KeyPair) error {
	var others []Purpose
	for _, purpose := range full {
		if pair, ok := s.pairs[purpose]; ok && !sameKey(pair, held[purpose]) {
			others = append(others, purpose)
		}
	}
	if len(others) > 0 {
		return &notInUseError{others}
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

// verify returns a [*refusal.Error] while an initialized cluster's keys are others than those on record and no live
// server has verified them: the user rotated them, or made a mistake, or restored an old backup.
func (r *reconciler) verify(ctx context.Context, set *Set) error {
	changed := r.changed(set)
	if len(changed) == 0 {
		return nil
	}
	err := r.Verify(ctx, set)
	var notInUse *notInUseError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &notInUse):
		return refusal.New(controlplanev1.CertificatesMismatchReason,
			"The servers use different keys or certificates than those in %s, so the kubeconfig is not renewed and new Machines cannot join. "+
				"Check that the control plane endpoint leads to this cluster. Then save a copy of each Secret, and set %s and %s to the exact bytes of %s. "+
				"Do not delete a Secret: with an external datastore, or without a reachable server, the operator cannot restore it. See docs/certificates.md",
			r.names(notInUse.Purposes), certKey, keyKey, serverFiles(notInUse.Purposes)).RetryIn(retryRecovery)
	}
	if r.Unverifiable {
		return nil
	}
	// Not part of the message: it can differ each time, and a condition that changes is a write.
	ctrl.LoggerFrom(ctx).Info("Could not verify the certificate authorities with a server", "cause", err.Error())
	return refusal.New(controlplanev1.CertificatesUnverifiedReason,
		"Waiting for a reachable server to verify the keys in %s, which do not match the keys recorded for this cluster. "+
			"Until then, the kubeconfig is not renewed and new Machines cannot join. Check the servers and the control plane endpoint. "+
			"If a Secret was changed by mistake, restore its previous data",
		r.names(changed)).RetryIn(retryRecovery)
}

// changed returns the purposes of keys that are neither recorded nor the successor of a recorded key. The server CA has also
// changed if its hash differs from the recorded one.
func (r *reconciler) changed(set *Set) []Purpose {
	if !r.Initialized {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(full), func(p Purpose) bool {
		if hash := r.Fingerprints[CAHashKey]; p == ServerCA && hash != "" && hash != set.CAHash() {
			return false
		}
		return r.Fingerprints[string(p)] == set.fingerprints[string(p)] || set.replaces(string(p), r.Fingerprints)
	})
}
