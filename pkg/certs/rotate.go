package certs

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// A rotation replaces the five CAs under their roots. All parts of K3s trust a CA's root and send the CA that signed their
// certificate along with it, so that servers, clients and etcd members of the former CAs and of the new ones accept each
// other, in whatever order they change.

const (
	// formerCertKey and formerKeyKey are where a Secret keeps the CA that servers may still use during a rotation.
	formerCertKey = "former-tls.crt"
	formerKeyKey  = "former-tls.key"

	// retryRotation is a fallback: what the user can do about a refused rotation is watched.
	retryRotation = time.Hour
)

// Rotates reports whether the set has CAs of a rotation that the cluster wasn't given yet. Given are the fingerprints of
// those that it was given last.
func (s *Set) Rotates(given map[string]string) bool {
	for purpose := range s.former {
		if s.replaces(purpose, given) {
			return true
		}
	}
	return false
}

// replaces reports whether a CA was made in the place of the one that the cluster was given. Where the record of that is lost
// during a rotation, it is given them again.
func (s *Set) replaces(purpose string, given map[string]string) bool {
	former := s.former[purpose]
	return former != "" && (former == given[purpose] || given[purpose] == "")
}

// Bootstrap returns the CAs as K3s takes them in the place of others.
func (s *Set) Bootstrap(now time.Time) k3s.Bootstrap {
	bootstrap := k3s.Bootstrap{}
	for _, profile := range profiles {
		if pair, ok := s.pairs[profile.purpose]; ok && profile.purpose != ServiceAccount {
			bootstrap[profile.bootstrap] = k3s.BootstrapFile{Timestamp: now, Content: pair.Cert}
			bootstrap[profile.bootstrap+"Key"] = k3s.BootstrapFile{Timestamp: now, Content: pair.Key}
		}
	}
	return bootstrap
}

// rotate replaces the CAs that are due, and drops former ones that no server uses any more. The caller goes on with the
// Secrets as they were; the next pass uses the new ones.
func (r *reconciler) rotate(ctx context.Context, secrets map[Purpose]*corev1.Secret, set *Set) error {
	var due []profile
	for _, profile := range profiles {
		purpose := string(profile.purpose)
		if set.fingerprints[purpose] != r.Fingerprints[purpose] {
			// The cluster wasn't given it yet.
			continue
		}
		switch pair := set.pairs[profile.purpose]; {
		case set.former[purpose] == "" && createdBefore(pair, r.RotateBefore):
			due = append(due, profile)
		case set.former[purpose] != "" && !r.FormerInUse:
			if _, err := r.replace(ctx, secrets[profile.purpose], pair.data()); err != nil {
				return err
			}
		}
	}
	if len(due) == 0 {
		return nil
	}
	why, err := r.whyNotRotated(ctx, secrets, set, due)
	if err != nil {
		return err
	}
	if why != "" {
		return refusal.New(controlplanev1.CertificatesRotationRefusedReason,
			"Cannot rotate the certificate authorities as requested by spec.rollout.rotateCAsAfter: %s", why).RetryIn(retryRotation)
	}
	return r.renew(ctx, secrets, set, due)
}

// createdBefore reports whether this operator created a CA before a time. A service account's key is none.
func createdBefore(pair KeyPair, before time.Time) bool {
	certificate, err := parseCertificate(pair.Cert)
	return err == nil && certificate.NotBefore.Add(backdating).Before(before)
}

// WhyNotRotatable returns why [Reconcile] would not replace all CAs of a cluster, or "" if it would. It writes nothing. Fingerprints
// are as in [Input].
func WhyNotRotatable(ctx context.Context, c client.Client, cluster *clusterv1.Cluster, fingerprints map[string]string, now time.Time) (string, error) {
	r := reconciler{Input{Keeper: clustersecret.Keeper{Client: c, APIReader: c, Cluster: cluster, Now: now}, Fingerprints: fingerprints}}
	secrets, err := readSecrets(ctx, c, client.ObjectKeyFromObject(cluster), known)
	if err != nil {
		return "", err
	}
	// Missing CAs are generated or restored first, and can be judged only then.
	if len(missingOf(full, secrets)) > 0 {
		return "", nil
	}
	set, err := setOf(secrets, now)
	if err != nil {
		return "", err
	}
	return r.whyNotRotated(ctx, secrets, set, slices.DeleteFunc(slices.Clone(profiles), func(p profile) bool { return p.purpose == ServiceAccount }))
}

// whyNotRotated says what speaks against new CAs; empty when nothing does.
func (r *reconciler) whyNotRotated(ctx context.Context, secrets map[Purpose]*corev1.Secret, set *Set, due []profile) (string, error) {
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
		if _, err := root.checked(Root, r.Now); err != nil || !signed || !clustersecret.IsMarked(secrets[purpose]) {
			return fmt.Sprintf("the CA in Secret %s was not generated by this operator under a root in Secret %s. If %s was restored from an older "+
				"backup, restore it from the latest backup. Otherwise, rotate the CAs on a server with k3s certificate rotate-ca", r.name(purpose), r.name(Root), r.name(Root)), nil
		}
	}
	kubeconfig, err := r.Keeper.Get(ctx, KubeconfigSecretName(r.Cluster.Name))
	if client.IgnoreNotFound(err) != nil {
		return "", err
	}
	if err == nil && !clustersecret.IsMarked(kubeconfig) {
		return fmt.Sprintf("the kubeconfig in Secret %s was not generated by this operator, and may stop working after a rotation. Save a copy of that Secret, then "+
			"delete it. The operator generates a new kubeconfig", kubeconfig.Name), nil
	}
	return "", nil
}

// renew generates new CAs. The new and the previous CA are stored in one write, so a crash cannot lose the previous one.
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
		data, former := pair.data(), set.pairs[profile.purpose]
		data[formerCertKey], data[formerKeyKey] = former.Cert, former.Key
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

// replace reports whether a Secret got other data. It doesn't if the cache was outdated, which the next pass finds out.
func (r *reconciler) replace(ctx context.Context, secret *corev1.Secret, data map[string][]byte) (bool, error) {
	_, err := r.Keeper.Replace(ctx, secret, data)
	if apierrors.IsConflict(err) {
		return false, nil
	}
	return err == nil, err
}
