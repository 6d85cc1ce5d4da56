package controllers

import (
	"context"
	"fmt"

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
	}
	target, refused := sshclient.NewTarget(&host.Spec, secret)
	if refused != nil {
		return nil, refused
	}
	target.Dial = p.dial
	return target, nil
}

func unreadableSecret(host *infrav1.KThreesSSHHost, err error) *refusal.Error {
	return refusal.New(infrav1.SecretInvalidReason, "Failed to read Secret %s: %s. Create it, or correct spec.secretName", host.Spec.SecretName, text.APIError(err))
}

// watchSecrets returns a source for the hosts whose Secret has changed. The manager's cache has only Secrets with a cluster's label,
// so the source has its own, which holds the names of the SSH Secrets and nothing else.
func (p *Provider) watchSecrets(mgr ctrl.Manager) (source.Source, error) {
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
		return nil, fmt.Errorf("watching the SSH Secrets: %w", err)
	}
	secret := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}}
	return source.Kind[client.Object](names, secret, handler.EnqueueRequestsFromMapFunc(p.hostsOfSecret)), nil
}

// keepName drops all other metadata, because kubectl apply copies the private key into an annotation.
func keepName(object any) (any, error) {
	if secret, ok := object.(*metav1.PartialObjectMetadata); ok {
		secret.ObjectMeta = metav1.ObjectMeta{Namespace: secret.Namespace, Name: secret.Name, ResourceVersion: secret.ResourceVersion}
	}
	return object, nil
}

func (p *Provider) hostsOfSecret(ctx context.Context, secret client.Object) (requests []ctrl.Request) {
	hosts := &infrav1.KThreesSSHHostList{}
	if err := p.Client.List(ctx, hosts, client.InNamespace(secret.GetNamespace()), client.UnsafeDisableDeepCopy); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the KThreesSSHHosts")
	}
	for i := range hosts.Items {
		if host := &hosts.Items[i]; host.Spec.SecretName == secret.GetName() {
			requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(host)})
		}
	}
	return requests
}
