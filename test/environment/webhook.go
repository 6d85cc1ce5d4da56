//go:build linux

package environment

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"path/filepath"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

// serveWebhook does for the webhook of a pod what cert-manager and the
// controllers of Services do: it makes the certificate, has the API server trust it
// and leads the Service to the pod. It returns the folder of the certificate.
func (m *Management) serveWebhook(ctx context.Context, endpoint netip.AddrPort, deployment *appsv1.Deployment) (string, error) {
	namespace := deployment.Namespace
	service := &corev1.Service{
		Namespace: namespace, Name: strings.TrimSuffix(deployment.Name, "-controller-manager") + "-webhook-service",
	}
	if err := m.Client.Get(ctx, client.ObjectKeyFromObject(service), service); err != nil {
		return "", fmt.Errorf("reading the webhook's Service: %w", err)
	}
	folder := m.webhookFolder(namespace)
	bundle, err := m.ca.pem, error(nil)
	if m.options.Turtles {
		bundle, err = m.issueLikeRancher(ctx, service, deployment, endpoint.Addr(), folder)
	} else {
		err = m.ca.writeServing(folder, service.Name+"."+namespace+".svc", endpoint.Addr().AsSlice())
	}
	if err != nil {
		return "", err
	}
	crds := &apiextensionsv1.CustomResourceDefinitionList{}
	if err := m.Client.List(ctx, crds); err != nil {
		return "", fmt.Errorf("listing the webhook's CRDs: %w", err)
	}
	for i := range crds.Items {
		crd := &crds.Items[i]
		if c := crd.Spec.Conversion; c == nil || c.Webhook == nil || c.Webhook.ClientConfig.Service == nil ||
			c.Webhook.ClientConfig.Service.Namespace != namespace {
			continue
		}
		before := crd.DeepCopy()
		crd.Spec.Conversion.Webhook.ClientConfig.CABundle = bundle
		// Retry as cert-manager does, because a busy API server can time out while it compiles the CRD's validation rules.
		patch := func() error { return m.Client.Patch(ctx, crd, client.MergeFrom(before)) }
		if err := retry.OnError(retry.DefaultRetry, apierrors.IsTimeout, patch); err != nil {
			return "", fmt.Errorf("having %s trust the webhook: %w", crd.Name, err)
		}
	}
	if err := m.trustAdmissionWebhooks(ctx, namespace, bundle); err != nil {
		return "", err
	}
	slice := &discoveryv1.EndpointSlice{Namespace: namespace, Name: service.Name}
	_, err = controllerutil.CreateOrUpdate(ctx, m.Client, slice, func() error {
		slice.Labels = map[string]string{discoveryv1.LabelServiceName: service.Name}
		slice.AddressType = discoveryv1.AddressTypeIPv4
		slice.Endpoints = []discoveryv1.Endpoint{{Addresses: []string{endpoint.Addr().String()}}}
		slice.Ports = []discoveryv1.EndpointPort{{Name: new(service.Spec.Ports[0].Name), Port: new(int32(endpoint.Port()))}}
		return nil
	})
	if err != nil {
		return "", fmt.Errorf("leading Service %s to the pod: %w", service.Name, err)
	}
	return folder, nil
}

// webhookFolder returns the directory with the certificate of the webhook in a namespace.
func (m *Management) webhookFolder(namespace string) string {
	return m.path(filepath.Join("webhooks", namespace))
}

// trustAdmissionWebhooks adds the CA to the admission webhooks whose Service is in the namespace.
func (m *Management) trustAdmissionWebhooks(ctx context.Context, namespace string, bundle []byte) error {
	mutating, validating := &admissionv1.MutatingWebhookConfigurationList{}, &admissionv1.ValidatingWebhookConfigurationList{}
	if err := errors.Join(m.Client.List(ctx, mutating), m.Client.List(ctx, validating)); err != nil {
		return fmt.Errorf("listing admission webhooks: %w", err)
	}
	changed := map[client.Object]bool{}
	trust := func(object client.Object, config *admissionv1.WebhookClientConfig) {
		if config.Service != nil && config.Service.Namespace == namespace {
			config.CABundle, changed[object] = bundle, true
		}
	}
	for i := range mutating.Items {
		for j := range mutating.Items[i].Webhooks {
			trust(&mutating.Items[i], &mutating.Items[i].Webhooks[j].ClientConfig)
		}
	}
	for i := range validating.Items {
		for j := range validating.Items[i].Webhooks {
			trust(&validating.Items[i], &validating.Items[i].Webhooks[j].ClientConfig)
		}
	}
	for object := range changed {
		if err := m.Client.Update(ctx, object); err != nil {
			return fmt.Errorf("adding the CA to %s: %w", object.GetName(), err)
		}
	}
	return nil
}
