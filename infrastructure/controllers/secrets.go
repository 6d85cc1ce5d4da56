package controllers

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/source"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// readTarget reads a host's credentials, without connecting to it. It returns a [*refusal.Error] if the Secret is missing or cannot
// be used for the host.
func (p *Provider) readTarget(ctx context.Context, host *infrav1.KThreesSSHHost) (*sshclient.Target, error) {
	secret := &corev1.Secret{}
	switch err := p.APIReader.Get(ctx, client.ObjectKey{Namespace: host.Namespace, Name: host.Spec.SecretName}, secret); {
	case apierrors.IsNotFound(err):
		return nil, unreadableSecret(host, err)
	case err != nil:
		return nil, err
	case !secret.DeletionTimestamp.IsZero() && claim.Of(host).Phase != claim.Released:
		return nil, refusal.New(infrav1.SecretInvalidReason, "Secret %s is being deleted, and is kept only for the cleanup of its hosts. To keep it, see "+
			manual+"#keep-a-deleted-host", secret.Name)
	}
	target, refused := sshclient.NewTarget(&host.Spec, secret)
	if refused != nil {
		return nil, refused
	}
	target.Dial = p.dial
	return target, nil
}

func unreadableSecret(host *infrav1.KThreesSSHHost, err error) *refusal.Error {
	return refusal.New(infrav1.SecretInvalidReason, "Failed to read Secret %s: %s. "+
		"Create it, or correct spec.secretName", host.Spec.SecretName, text.APIError(err))
}

// secretNames is a cache that holds the names and finalizers of the SSH Secrets, and nothing else. The manager's cache has only Secrets
// with a cluster's label.
type secretNames struct{ cache.Cache }

func (p *Provider) newSecretNames(mgr ctrl.Manager) (secretNames, error) {
	selected := fields.Set{"type": infrav1.SecretType}
	if p.Namespace != "" {
		selected["metadata.namespace"] = p.Namespace
	}
	names, err := cache.New(mgr.GetConfig(), cache.Options{
		HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(),
		DefaultFieldSelector: selected.AsSelector(), DefaultTransform: keepName,
	})
	if err == nil {
		err = mgr.Add(names)
	}
	if err != nil {
		return secretNames{}, fmt.Errorf("watching the SSH Secrets: %w", err)
	}
	return secretNames{names}, nil
}

func (n secretNames) source(h handler.EventHandler) source.Source {
	return source.Kind[client.Object](n.Cache, newSecretName(), h)
}

func newSecretName() *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{APIVersion: "v1", Kind: "Secret"}
}

// keepName drops all other metadata, because kubectl apply copies the private key into an annotation.
func keepName(object any) (any, error) {
	if secret, ok := object.(*metav1.PartialObjectMetadata); ok {
		secret.ObjectMeta = metav1.ObjectMeta{
			Namespace: secret.Namespace, Name: secret.Name, ResourceVersion: secret.ResourceVersion,
			Finalizers: secret.Finalizers, DeletionTimestamp: secret.DeletionTimestamp,
		}
	}
	return object, nil
}

// secretIndex finds the hosts that use a Secret.
const secretIndex = "spec.secretName"

func secretNameOf(host client.Object) []string {
	return []string{host.(*infrav1.KThreesSSHHost).Spec.SecretName}
}

func (p *Provider) listHostsOfSecret(ctx context.Context, secret client.Object) ([]infrav1.KThreesSSHHost, error) {
	hosts := &infrav1.KThreesSSHHostList{}
	err := p.Client.List(ctx, hosts, client.InNamespace(secret.GetNamespace()), client.MatchingFields{secretIndex: secret.GetName()}, client.UnsafeDisableDeepCopy)
	return hosts.Items, err
}

func (p *Provider) hostsOfSecret(ctx context.Context, secret client.Object) (requests []ctrl.Request) {
	hosts, err := p.listHostsOfSecret(ctx, secret)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the KThreesSSHHosts")
	}
	for i := range hosts {
		requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&hosts[i])})
	}
	return requests
}

func secretOfHost(_ context.Context, host client.Object) []ctrl.Request {
	return []ctrl.Request{{Namespace: host.GetNamespace(), Name: secretNameOf(host)[0]}}
}

// reconcileSecret keeps a Secret while one of its hosts needs it. A teardown deletes the Secret together with the Cluster, before the
// cleanup.
func (p *Provider) reconcileSecret(ctx context.Context, key client.ObjectKey) (time.Duration, error) {
	secret := newSecretName()
	if err := p.secrets.Get(ctx, key, secret); err != nil {
		return 0, err
	}
	hosts, err := p.listHostsOfSecret(ctx, secret)
	if err != nil {
		return 0, err
	}
	// The cache also has the hosts of other operators, so all of them come to the same result.
	switch needed := slices.ContainsFunc(hosts, needsSecret); {
	case !needed:
		return 0, p.removeFinalizer(ctx, secret)
	case secret.DeletionTimestamp.IsZero():
		return 0, p.addFinalizer(ctx, secret)
	}
	return 0, nil
}

// needsSecret reports whether a host has a claim, or is deleted and may have a key to revoke.
func needsSecret(host infrav1.KThreesSSHHost) bool {
	leaving := !host.DeletionTimestamp.IsZero() && slices.Contains(host.Finalizers, infrav1.Finalizer)
	return leaving || claim.Of(&host).ID != ""
}
