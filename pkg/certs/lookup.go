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

// Lookup reads a cluster's key pairs, except the root, and never writes. If a Secret is missing, the error satisfies
// apierrors.IsNotFound. An unusable Secret results in a [*refusal.Error]. While [Reconcile] uses the copy, so does Lookup.
func Lookup(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (*Set, error) {
	return lookup(ctx, reader, cluster, inUse)
}

// LookupForFirstServer is like [Lookup], but prefers the copy. The first server then gets the recorded keys, even if a tool has
// just overwritten a Secret.
func LookupForFirstServer(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (*Set, error) {
	return lookup(ctx, reader, cluster, func(copied *corev1.Secret) bool { return copied != nil })
}

func lookup(ctx context.Context, reader client.Reader, cluster client.ObjectKey, prefers func(copied *corev1.Secret) bool) (*Set, error) {
	copied, err := readCopy(ctx, cluster, reader)
	if err != nil {
		return nil, err
	}
	if prefers(copied) {
		return setOf(secretsIn(copied), time.Now())
	}
	found, err := readSecrets(ctx, reader, cluster, requiredPurposes)
	if err != nil {
		return nil, err
	}
	if missing := missingOf(requiredPurposes, found); len(missing) > 0 {
		name := missing[0].SecretName(cluster.Name)
		return nil, fmt.Errorf("reading Secret %s: %w", name, apierrors.NewNotFound(corev1.Resource("secrets"), name))
	}
	return setOf(found, time.Now())
}

// LookupPair reads one key pair, even if the cluster's other key pairs are missing. It returns the same errors as [Lookup].
func LookupPair(ctx context.Context, reader client.Reader, cluster client.ObjectKey, purpose Purpose) (KeyPair, error) {
	if purpose != Root {
		copied, err := readCopy(ctx, cluster, reader)
		if err != nil {
			return KeyPair{}, err
		}
		if inUse(copied) {
			return fromSecret(purpose, secretsIn(copied)[purpose], time.Now())
		}
	}
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: purpose.SecretName(cluster.Name)}, reader)
	if err != nil {
		return KeyPair{}, err
	}
	return fromSecret(purpose, secret, time.Now())
}

// LookupTrustedServerCAs returns the CA certificates with which a client should verify the cluster's servers. It reads only the
// server CA Secret and the root CA Secret, so it works even if the other CA Secrets are missing.
func LookupTrustedServerCAs(ctx context.Context, reader client.Reader, cluster client.ObjectKey) ([]byte, error) {
	serverCA, err := LookupPair(ctx, reader, cluster, ServerCA)
	if err != nil {
		return nil, err
	}
	_, err = LookupPair(ctx, reader, cluster, Root)
	return trustedCAs(serverCA, err == nil), nil
}

// readSecrets returns the Secrets for purposes, omitting those that do not exist.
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

// setOf validates the key pairs in the Secrets and returns them as a Set.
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
		if previous, err := Fingerprint(secret.Data[previousCertKey]); err == nil {
			set.previous[string(purpose)] = previous
			set.previousBundles[purpose] = secret.Data[previousCertKey]
			set.keepPreviousKey(purpose, secret)
		}
	}
	if root := secrets[Root]; root != nil {
		set.roots = rootsIn(root.Data)
		set.managedRoot = clustersecret.IsMarked(root)
	}
	return set, nil
}

// fromSecret returns the key pair in a Secret, or a [*refusal.Error] if the Secret is invalid or belongs to a different
// application.
func fromSecret(purpose Purpose, secret *corev1.Secret, now time.Time) (KeyPair, error) {
	pair := KeyPair{Cert: secret.Data[certKey], Key: secret.Data[keyKey]}
	if len(pair.Cert) == 0 && len(pair.Key) == 0 && len(secret.Data) > 0 && !clustersecret.IsMarked(secret) {
		return KeyPair{}, foreignSecretError(secret)
	}
	validated, err := pair.validated(purpose, now)
	if err != nil {
		return KeyPair{}, refusal.New(controlplanev1.CertificatesInvalidReason,
			"Secret %s is invalid: %v. Save a copy of the Secret, then set %s and %s to the cluster's certificate and private key, in PEM format",
			secret.Name, err, certKey, keyKey)
	}
	return validated, nil
}

func foreignSecretError(secret *corev1.Secret) error {
	owner := "a different application"
	if controller := metav1.GetControllerOf(secret); controller != nil {
		owner = controller.Kind + " " + controller.Name
	}
	return refusal.New(controlplanev1.ForeignSecretReason,
		"The name of Secret %s is reserved for a certificate authority of this cluster, but the Secret holds unrelated data (keys %s) and belongs to %s. "+
			"The operator will not overwrite it. Use a different name for the Cluster or for the other application's Secret",
		secret.Name, strings.Join(slices.Sorted(maps.Keys(secret.Data)), ", "), owner)
}

func missingOf(purposes []Purpose, found map[Purpose]*corev1.Secret) []Purpose {
	return slices.DeleteFunc(slices.Clone(purposes), func(p Purpose) bool { return found[p] != nil })
}
