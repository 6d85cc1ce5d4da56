package certs

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/cert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// A CA rotation replaces the five CAs, but not the root CAs that sign them. Every K3s component trusts the root CAs, and sends
// the issuing CA along with its own certificate. Servers, clients and etcd members therefore accept certificates from both the
// old and the new CAs, and can switch to the new CAs in any order.

const (
	// previousCertKey and previousKeyKey are the Secret keys that hold the previous CA during a rotation.
	previousCertKey = "former-tls.crt"
	previousKeyKey  = "former-tls.key"

	// rotationRetry is the requeue delay when a requested CA rotation is not possible. It can be long, because a watch triggers a
	// reconcile as soon as the user fixes the affected Secret.
	rotationRetry = time.Hour
)

// Rotates reports whether a rotation has generated new CAs that are not installed on the servers yet. Pass the fingerprints of
// the CAs that were last installed on the servers.
func (s *Set) Rotates(installed map[string]string) bool {
	for purpose := range s.previous {
		if s.replaces(purpose, installed) {
			return true
		}
	}
	return false
}

// Renewing reports whether a rotation is still writing new CAs to the Secrets, or the set was read from a cache that has only some
// of these writes. Do not install such a set: the remaining CAs would need a second rollout of the servers.
func (s *Set) Renewing() bool { return s.renewing }

// replaces reports whether a rotation has stored a new CA for purpose while the servers still have the previous CA. installed
// holds the fingerprints of the CAs on the servers.
func (s *Set) replaces(purpose string, installed map[string]string) bool {
	previous := s.previous[purpose]
	// Without an entry in installed, it is unknown which CA the servers have. Assume the previous CA, so that the caller installs
	// the new CA, even if that repeats an earlier installation.
	serversUsePrevious := previous == installed[purpose] || installed[purpose] == ""
	return previous != "" && serversUsePrevious
}

// Bootstrap returns the CAs in the format of the supervisor's CA rotation request. It omits a CA whose bundle has no root, because K3s
// would reject the whole request. A rotation never generates such a bundle, so the servers already have that CA, and keep it.
func (s *Set) Bootstrap(now time.Time) k3s.Bootstrap {
	bootstrap := k3s.Bootstrap{}
	for _, profile := range profiles {
		pair := s.pairs[profile.purpose]
		if chain, _ := cert.ParseCertsPEM(pair.Cert); len(chain) > 1 && profile.purpose != ServiceAccount {
			bootstrap[profile.bootstrap] = k3s.BootstrapFile{Timestamp: now, Content: pair.Cert}
			bootstrap[profile.bootstrap+"Key"] = k3s.BootstrapFile{Timestamp: now, Content: pair.Key}
		}
	}
	return bootstrap
}

// rotate generates replacements for the CAs that are due for rotation, and removes a replaced CA from its Secret once no server
// uses it. It writes the Secrets but does not change the CAs in the set argument, which [Reconcile] returns to its caller. The
// caller therefore gets the new CAs only in the next reconcile.
func (r *reconciler) rotate(ctx context.Context, secrets map[Purpose]*corev1.Secret, set *Set) error {
	var due []profile
	for _, profile := range profiles {
		purpose := string(profile.purpose)
		if set.fingerprints[purpose] != r.Fingerprints[purpose] {
			// Skip a CA that is not installed on the servers yet.
			continue
		}
		switch pair := set.pairs[profile.purpose]; {
		case set.previous[purpose] == "" && createdBefore(pair, r.RotateBefore):
			due = append(due, profile)
		case set.previous[purpose] != "" && !r.FormerInUse:
			if _, err := r.replace(ctx, secrets[profile.purpose], pair.data()); err != nil {
				return err
			}
		}
	}
	if len(due) == 0 {
		return nil
	}
	why, err := r.rotationBlocker(ctx, secrets, set, due)
	if err != nil {
		return err
	}
	if why != "" {
		return refusal.New(controlplanev1.CertificatesRotationRefusedReason,
			"Cannot rotate the certificate authorities as requested by spec.rollout.rotateCAsAfter: %s", why).RetryIn(rotationRetry)
	}
	set.renewing = true
	return r.renew(ctx, secrets, set, due)
}

// CreatedBefore reports whether the set has a CA that a rotation requested for the given time would replace.
func (s *Set) CreatedBefore(before time.Time) bool {
	return slices.ContainsFunc(profiles, func(p profile) bool { return createdBefore(s.pairs[p.purpose], before) })
}

// createdBefore reports whether a CA was created before the given time. It derives the creation time from NotBefore, which this
// operator backdates by a fixed amount. It returns false for the service account key, which has no certificate.
func createdBefore(pair KeyPair, before time.Time) bool {
	if before.IsZero() {
		return false
	}
	certificate, err := parseCertificate(pair.Cert)
	return err == nil && certificate.NotBefore.Add(backdating).Before(before)
}

// WhyNotRotatable returns why [Reconcile] would reject a request to rotate a cluster's CAs, or "" if it would not reject the
// request. It is read-only. Pass the same fingerprints as in [Input.Fingerprints].
func WhyNotRotatable(ctx context.Context, c client.Client, cluster *clusterv1.Cluster, fingerprints map[string]string, now time.Time) (string, error) {
	r := reconciler{Input{Client: c, APIReader: c, Cluster: cluster, Now: now, Fingerprints: fingerprints}}
	secrets, err := readSecrets(ctx, c, client.ObjectKeyFromObject(cluster), allPurposes)
	if err != nil {
		return "", err
	}
	// The checks below need all CAs, so skip them if a CA Secret is missing. A missing Secret does not make Reconcile reject the
	// rotation request: Reconcile generates or restores the Secret before it rotates.
	if len(missingOf(requiredPurposes, secrets)) > 0 {
		return "", nil
	}
	set, err := setOf(secrets, now)
	if err != nil {
		return "", err
	}
	return r.rotationBlocker(ctx, secrets, set, slices.DeleteFunc(slices.Clone(profiles), func(p profile) bool { return p.purpose == ServiceAccount }))
}

// rotationBlocker returns why the due CAs cannot be rotated, or "" if they can.
func (r *reconciler) rotationBlocker(ctx context.Context, secrets map[Purpose]*corev1.Secret, set *Set, due []profile) (string, error) {
	if r.Supplies(controlplanev1.SuppliedCertificateAuthorities) {
		return "spec.suppliedSecrets lists CertificateAuthorities. " +
			"Remove that entry, or rotate the CAs manually by running k3s certificate rotate-ca on a server", nil
	}
	if _, found := set.pairs[Root]; !found && r.Fingerprints[string(Root)] != "" {
		return fmt.Sprintf("Secret %s is missing. Restore it from a backup", r.name(Root)), nil
	}
	for _, profile := range due {
		purpose := profile.purpose
		root, signed := set.ownRoot(purpose)
		if !signed {
			root = set.pairs[Root]
			signed = signedBy(set.pairs[purpose], root)
		}
		if _, err := root.validated(Root, r.Now); err != nil || !signed || !clustersecret.IsMarked(secrets[purpose]) {
			return fmt.Sprintf("the CA in Secret %s was not generated by this operator, or is not signed by a valid root CA in Secret %s. "+
				"The operator cannot rotate such a CA. If Secret %s was restored from an outdated backup, restore it from the latest backup. "+
				"Otherwise, rotate the CAs manually by running k3s certificate rotate-ca on a server",
				r.name(purpose), r.name(Root), r.name(Root)), nil
		}
	}
	kubeconfig, err := r.Keeper.Get(ctx, KubeconfigSecretName(r.Cluster.Name))
	if client.IgnoreNotFound(err) != nil {
		return "", err
	}
	if err == nil && !clustersecret.IsMarked(kubeconfig) {
		return fmt.Sprintf("the kubeconfig in Secret %s was not generated by this operator, and may stop working after a rotation. Save a copy of that Secret, then "+
			"delete it so that the operator generates a new kubeconfig", kubeconfig.Name), nil
	}
	return "", nil
}

// renew generates a replacement for each CA that is due for rotation. The new and the previous CA are stored in one write, so a
// crash cannot lose the previous CA.
func (r *reconciler) renew(ctx context.Context, secrets map[Purpose]*corev1.Secret, set *Set, due []profile) error {
	issuers, err := r.issuers(ctx, secrets[Root], set, due)
	if issuers == nil {
		return err
	}
	var renewed []Purpose
	for _, profile := range due {
		pair, err := newCA(profile.commonName, r.Now, issuers[profile.purpose])
		if err != nil {
			return fmt.Errorf("generating a new certificate authority for Secret %s: %w", r.name(profile.purpose), err)
		}
		data := pair.data()
		previous := set.pairs[profile.purpose]
		data[previousCertKey], data[previousKeyKey] = previous.Cert, previous.Key
		replaced, err := r.replace(ctx, secrets[profile.purpose], data)
		if err != nil {
			return err
		}
		if replaced {
			renewed = append(renewed, profile.purpose)
		}
	}
	if len(renewed) > 0 {
		r.Recorder.Eventf(r.EffectiveOwner().Object, nil, corev1.EventTypeNormal, "CertificatesRotated", "Rotate",
			"Replaced the certificate authorities in %s", r.names(renewed))
	}
	return nil
}

// replace overwrites a Secret's data and reports whether the write succeeded. A conflict is not an error, because it only means
// that the cached Secret was stale.
func (r *reconciler) replace(ctx context.Context, secret *corev1.Secret, data map[string][]byte) (bool, error) {
	_, err := r.Keeper.Replace(ctx, secret, data)
	if apierrors.IsConflict(err) {
		return false, nil
	}
	return err == nil, err
}
