package certs

import (
	"context"
	"crypto/x509"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// ExpiryNotice is how long before a certificate's expiry the operator starts to warn.
const ExpiryNotice = 90 * 24 * time.Hour

// Expiring returns the key pairs that expire before the given time, as a map from purpose to expiry time. A certificate chain
// expires as soon as any of its certificates expires.
func (s *Set) Expiring(before time.Time) map[Purpose]time.Time {
	expiring := map[Purpose]time.Time{}
	for purpose, expiry := range s.expiries() {
		if !expiry.IsZero() && expiry.Before(before) {
			expiring[purpose] = expiry
		}
	}
	return expiring
}

// expiries returns the [BundleExpiry] of each key pair.
// firstExpiry returns the earliest expiry of the CAs.
func (s *Set) firstExpiry() time.Time {
	return slices.MinFunc(slices.DeleteFunc(slices.Collect(maps.Values(s.expiries())), time.Time.IsZero), time.Time.Compare)
}

func (s *Set) expiries() map[Purpose]time.Time {
	if s.summary != nil {
		return s.summary.expiries
	}
	expiries := make(map[Purpose]time.Time, len(s.pairs))
	for purpose, pair := range s.pairs {
		expiries[purpose] = BundleExpiry(pair.Cert)
	}
	return expiries
}

// BundleExpiry returns the earliest expiry time in a PEM bundle, or zero if the bundle cannot be parsed.
func BundleExpiry(bundle []byte) time.Time {
	certificates, err := cert.ParseCertsPEM(bundle)
	if err != nil {
		return time.Time{}
	}
	return slices.MinFunc(certificates, func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) }).NotAfter
}

// KubeconfigExpiry returns when the client certificate in a cluster's kubeconfig expires, or zero if the kubeconfig has no
// usable certificate. It also covers a user-supplied kubeconfig, which the operator does not renew.
func KubeconfigExpiry(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (time.Time, error) {
	return (*Cache)(nil).KubeconfigExpiry(ctx, reader, cluster)
}

// KubeconfigExpiry is like the function [KubeconfigExpiry], but parses an unchanged kubeconfig only once.
func (c *Cache) KubeconfigExpiry(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (time.Time, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: KubeconfigSecretName(cluster.Name)}, reader)
	if err != nil {
		return time.Time{}, client.IgnoreNotFound(err)
	}
	return c.kubeconfigSecretExpiry(secret), nil
}

// KubeconfigSecretExpiry returns when the client certificate in a kubeconfig Secret expires, or zero if the kubeconfig has no
// usable certificate.
func KubeconfigSecretExpiry(secret *corev1.Secret) time.Time {
	config, err := clientcmd.Load(secret.Data[kubeconfigKey])
	if err != nil || localReference(config) != "" || config.Contexts[config.CurrentContext] == nil {
		return time.Time{}
	}
	user := config.AuthInfos[config.Contexts[config.CurrentContext].AuthInfo]
	if user == nil {
		return time.Time{}
	}
	return BundleExpiry(user.ClientCertificateData)
}
