package providers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// clusterctl has no flag that leaves cert-manager alone. "init" installs it unless it can create a Certificate in a test namespace.
// "upgrade apply" reinstalls it if some of its objects, but not all, have clusterctl's labels.

const (
	certManagerWebhook       = certManager + "-webhook"
	certManagerTestNamespace = certManager + "-test"

	applicationLabel = "app.kubernetes.io/name"
)

var crdKind = apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinition")

// usersCertManager is a cert-manager that "up" must neither install nor change.
type usersCertManager struct {
	// deployments is empty if only its CRDs are left.
	deployments []appsv1.Deployment
}

// readUsersCertManager returns nil if the cluster has no cert-manager, or only that of clusterctl.
func (in Installer) readUsersCertManager(ctx context.Context) (*usersCertManager, error) {
	crd := &metav1.PartialObjectMetadata{}
	crd.SetGroupVersionKind(crdKind)
	err := in.Client.Get(ctx, client.ObjectKey{Name: "certificates.cert-manager.io"}, crd)
	if client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	isUsers := err == nil && componentOf(crd) == ""

	var deployments []appsv1.Deployment
	var namespaces []string
	for _, application := range []string{certManager, "cainjector", "webhook"} {
		list := &appsv1.DeploymentList{}
		if err := in.Client.List(ctx, list, client.MatchingLabels{applicationLabel: application}); err != nil {
			return nil, err
		}
		for _, d := range list.Items {
			// Other applications have a "webhook" too.
			if application == "webhook" && !slices.Contains(namespaces, d.Namespace) {
				continue
			}
			isUsers = isUsers || componentOf(&d) == ""
			namespaces = append(namespaces, d.Namespace)
			deployments = append(deployments, d)
		}
	}
	if !isUsers {
		return nil, nil
	}
	return &usersCertManager{deployments: deployments}, nil
}

// errUsersCertManagerGone is both a warning and an error.
var errUsersCertManagerGone = errors.New("cert-manager is not running, so nothing renews the providers' certificates. " +
	"This command does not reinstall it, because clusterctl does not manage it. Install it again, for example with Helm")

// checkAdoption returns an error if "clusterctl upgrade" would replace the user's cert-manager.
func (in Installer) checkAdoption(ctx context.Context) error {
	var labeled []string
	for _, kind := range []schema.GroupVersionKind{
		crdKind, appsv1.SchemeGroupVersion.WithKind("Deployment"),
		corev1.SchemeGroupVersion.WithKind("Namespace"), corev1.SchemeGroupVersion.WithKind("Service"), corev1.SchemeGroupVersion.WithKind("ServiceAccount"),
		rbacv1.SchemeGroupVersion.WithKind("ClusterRole"), rbacv1.SchemeGroupVersion.WithKind("ClusterRoleBinding"),
		rbacv1.SchemeGroupVersion.WithKind("Role"), rbacv1.SchemeGroupVersion.WithKind("RoleBinding"),
		admissionv1.SchemeGroupVersion.WithKind("MutatingWebhookConfiguration"), admissionv1.SchemeGroupVersion.WithKind("ValidatingWebhookConfiguration"),
	} {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err := in.Client.List(ctx, list, client.MatchingLabels{clusterctlv1.ClusterctlCoreLabel: certManager}); err != nil {
			return err
		}
		if len(list.Items) > 0 {
			labeled = append(labeled, strings.ToLower(kind.Kind)+"s")
		}
	}
	if len(labeled) == 0 {
		return nil
	}
	const wouldReplace = "the providers were not changed, because clusterctl would replace your cert-manager, which still has clusterctl's labels. " +
		"To remove them, run: %s"
	return fmt.Errorf(wouldReplace,
		in.Client.Kubectl("label", strings.Join(labeled, ","), "--all-namespaces", "--selector="+clusterctlv1.ClusterctlCoreLabel+"="+certManager,
			clusterctlv1.ClusterctlLabel+"-", clusterctlv1.ClusterctlCoreLabel+"-"))
}

// awaitCertManager waits until "clusterctl init" would keep a cert-manager that exists.
func (in Installer) awaitCertManager(ctx context.Context) error {
	var gone error
	err := in.Progress.Await(ctx, in.Name, "Checking cert-manager", func() error {
		if err := in.checkNamespaces(ctx, certManagerTestNamespace); err != nil {
			return err
		}
		found, err := in.readInstallation(ctx)
		switch users := found.usersCertManager; {
		case err != nil || !found.isComplete(certManager):
			return err
		case users == nil:
			return in.checkRolledOut(found.active(certManager))
		case len(users.deployments) == 0:
			gone = errUsersCertManagerGone
			return nil
		default:
			return in.checkRolledOut(users.deployments)
		}
	})
	return errors.Join(err, gone)
}
