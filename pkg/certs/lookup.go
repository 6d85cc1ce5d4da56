package certs

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	certKey = "tls.crt"
	keyKey  = "tls.key"
)

// Lookup reads the key pairs of a cluster, without the root; it writes nothing and makes nothing. While one of them
// is missing, the error is NotFound in the sense of apierrors.IsNotFound. A Secret that can't be used gives a
// [*refusal.Error].
func Lookup(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (*Set, error) {
	found, err := readSecrets(ctx, reader, cluster, full)
	if err != nil {
		return nil, err
	}
	if missing := missingOf(full, found); len(missing) > 0 {
		name := missing[0].SecretName(cluster.Name)
		return nil, fmt.Errorf("reading Secret %s: %w", name, apierrors.NewNotFound(corev1.Resource("secrets"), name))
	}
	return setOf(found, time.Now())
}

// LookupPair reads one key pair of a cluster, for what can be done while others are missing. The errors are those of
// [Lookup].
func LookupPair(ctx context.Context, reader client.Reader, cluster client.ObjectKey, purpose Purpose) (KeyPair, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: purpose.SecretName(cluster.Name)}, reader)
	if err != nil {
		return KeyPair{}, err
	}
	return fromSecret(purpose, secret, time.Now())
}

// LookupTrustedServerCAs is [Set.TrustedServerCAs] for those who read only some of a cluster's Secrets.
func LookupTrustedServerCAs(ctx context.Context, reader client.Reader, cluster client.ObjectKey) ([]byte, error) {
	serverCA, err := LookupPair(ctx, reader, cluster, ServerCA)
	if err != nil {
		return nil, err
	}
	_, err = LookupPair(ctx, reader, cluster, Root)
	return trusted(serverCA, err == nil), nil
}

// readSecrets returns the Secrets that exist.
func readSecrets(ctx context.Context, reader client.Reader, cluster client.ObjectKey, purposes []Purpose) (map[Purpose]*corev1.Secret, error) {
	found := map[Purpose]*corev1.Secret{}
	for _, purpose := range purposes {
		secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: purpose.SecretName(cluster.Name)}, reader)
		if err == nil {
			found[purpose] = secret
		} else if !apierrors.IsNotFound(err) {
			return nil, err
		}
	}
	return found, nil
}

// setOf reads the key pairs of Secrets.
func setOf(secrets map[Purpose]*corev1.Secret, now time.Time) (*Set, error) {
	pairs := make(map[Purpose]KeyPair, len(secrets))
	for _, purpose := range slices.Sorted(maps.Keys(secrets)) {
		pair, err := fromSecret(purpose, secrets[purpose], now)
		if err != nil {
			return nil, err
		}
		pairs[purpose] = pair
	}
	set, err := newSet(pairs)
	if err != nil {
		return nil, err
	}
	for purpose, secret := range secrets {
		if former, err := Fingerprint(secret.Data[formerCertKey]); err == nil {
			set.former[string(purpose)], set.formerBundles[purpose] = former, secret.Data[formerCertKey]
		}
	}
	if root := secrets[Root]; root != nil {
		set.roots, set.managedRoot = rootsIn(root.Data), clustersecret.IsMarked(root)
	}
	return set, nil
}

// fromSecret reads a key pair, or says whose Secret it is and what is wrong with it.
func fromSecret(purpose Purpose, secret *corev1.Secret, now time.Time) (KeyPair, error) {
	pair := KeyPair{Cert: secret.Data[certKey], Key: secret.Data[keyKey]}
	if len(pair.Cert) == 0 && len(pair.Key) == 0 && len(secret.Data) > 0 && !clustersecret.IsMarked(secret) {
		return KeyPair{}, foreign(secret)
	}
	checked, err := pair.checked(purpose, now)
	if err != nil {
		return KeyPair{}, refusal.New(controlplanev1.CertificatesInvalidReason,
			"Secret %s is invalid: %v. Save a copy of the Secret, then set %s and %s to the cluster's certificate and private key, in PEM format",
			secret.Name, err, certKey, keyKey)
	}
	return checked, nil
}

func foreign(secret *corev1.Secret) error {
	owner := "a different application"
	if controller := metav1.GetControllerOf(secret); controller != nil {
		owner = controller.Kind + " " + controller.Name
	}
	return refusal.New(controlplanev1.ForeignSecretReason,
		"Secret %s is not a certificate authority (it has the keys %s) and belongs to %s, so the operator does not change it. "+
			"This cluster needs that Secret name. Use a different name for the Cluster or for the other application's Secret",
		secret.Name, strings.Join(slices.Sorted(maps.Keys(secret.Data)), ", "), owner)
}

func missingOf(purposes []Purpose, found map[Purpose]*corev1.Secret) []Purpose {
	return slices.DeleteFunc(slices.Clone(purposes), func(p Purpose) bool { return found[p] != nil })
}
