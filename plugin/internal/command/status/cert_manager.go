package status

import (
	"context"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/target"
)

const certManagerWarning = "cert-manager is not installed, so the certificates of the providers' webhooks are not renewed. To install it again, see " +
	"https://github.com/capk3s/capk3s/blob/main/docs/troubleshooting.md#cert-manager-is-missing"

// lacksCertManager reports whether the providers get their certificates from a cert-manager that has no Deployment. It returns false if
// an object cannot be read, or if the providers' Pods do not run in the cluster.
func lacksCertManager(ctx context.Context, c client.Reader) bool {
	controllers := &appsv1.DeploymentList{}
	ofControllers := client.MatchingLabels{"app.kubernetes.io/component": "controller"}
	if c.List(ctx, controllers, ofControllers) != nil || slices.ContainsFunc(controllers.Items, isCertManager) {
		return false
	}
	ofProvider := client.MatchingLabels{clusterv1.ProviderNameLabel: target.ControlPlaneProvider}
	webhooks, providers, services := &admissionv1.ValidatingWebhookConfigurationList{}, &appsv1.DeploymentList{}, &corev1.ServiceList{}
	for _, list := range []client.ObjectList{webhooks, providers, services} {
		if c.List(ctx, list, ofProvider) != nil {
			return false
		}
	}
	// The annotation remains even if cert-manager's CRDs were deleted, and the Certificates with them.
	needsCertManager := slices.ContainsFunc(webhooks.Items, func(w admissionv1.ValidatingWebhookConfiguration) bool {
		return metav1.HasAnnotation(w.ObjectMeta, "cert-manager.io/inject-ca-from")
	})
	runsInCluster := slices.ContainsFunc(providers.Items, func(d appsv1.Deployment) bool { return d.Status.ObservedGeneration > 0 })
	// Rancher Turtles leaves cert-manager's annotation, and requests the certificate from Rancher instead.
	usesRancher := slices.ContainsFunc(services.Items, func(s corev1.Service) bool {
		return metav1.HasAnnotation(s.ObjectMeta, "need-a-cert.cattle.io/secret-name")
	})
	return needsCertManager && runsInCluster && !usesRancher
}

// isCertManager checks the container's name too, because the Helm chart's nameOverride changes the label.
func isCertManager(d appsv1.Deployment) bool {
	hasContainer := slices.ContainsFunc(d.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return strings.HasPrefix(c.Name, "cert-manager") })
	return hasContainer || d.Labels["app.kubernetes.io/name"] == "cert-manager"
}
