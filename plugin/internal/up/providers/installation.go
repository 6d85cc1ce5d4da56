package providers

import (
	"context"
	"fmt"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// A component is a provider or cert-manager. Its name is the value of the label that clusterctl gives all its objects.
const (
	coreProvider           = "cluster-api"
	infrastructureProvider = "infrastructure-k3s"
	certManager            = clusterctlv1.ClusterctlCoreLabelCertManagerValue
)

var (
	k3sProviders = []string{"bootstrap-k3s", target.ControlPlaneProvider, infrastructureProvider}
	allProviders = append([]string{coreProvider}, k3sProviders...)
)

// helmAnnotation marks the objects of a Helm release. Helm keeps clusterctl's labels when it adopts an object.
const helmAnnotation = "meta.helm.sh/release-name"

// componentOf returns the component that an object belongs to, or "" if "up" does not manage the object.
func componentOf(object client.Object) string {
	labels := object.GetLabels()
	_, fromClusterctl := labels[clusterctlv1.ClusterctlLabel]
	_, fromHelm := object.GetAnnotations()[helmAnnotation]
	switch {
	case !fromClusterctl || fromHelm:
		return ""
	case labels[clusterctlv1.ClusterctlCoreLabel] == certManager:
		return certManager
	case slices.Contains(allProviders, labels[clusterv1.ProviderNameLabel]):
		return labels[clusterv1.ProviderNameLabel]
	}
	return ""
}

// installation is the state of the components in the cluster.
type installation struct {
	// versions is clusterctl's inventory, to which it adds each provider last.
	versions map[string]string

	// deployments has those of the components, without the user's cert-manager.
	deployments []appsv1.Deployment

	// withWebhooks lists the components that have a ValidatingWebhookConfiguration, which is the last object of their manifests.
	withWebhooks []string

	// usersCertManager is nil unless the user has installed or adopted cert-manager.
	usersCertManager *usersCertManager
}

func (in Installer) readInstallation(ctx context.Context) (found installation, err error) {
	inventory := &unstructured.UnstructuredList{}
	inventory.SetGroupVersionKind(clusterctlv1.GroupVersion.WithKind("ProviderList"))
	if err := in.Client.List(ctx, inventory); livecluster.IgnoreAbsent(err) != nil {
		return found, err
	}
	found.versions = map[string]string{}
	for _, provider := range inventory.Items {
		found.versions[provider.GetName()], _, _ = unstructured.NestedString(provider.Object, "version")
	}
	webhooks := &admissionv1.ValidatingWebhookConfigurationList{}
	if err := in.Client.List(ctx, webhooks, client.HasLabels{clusterctlv1.ClusterctlLabel}); err != nil {
		return found, err
	}
	for i := range webhooks.Items {
		found.withWebhooks = append(found.withWebhooks, componentOf(&webhooks.Items[i]))
	}
	if found.usersCertManager, err = in.readUsersCertManager(ctx); err != nil {
		return found, err
	}
	deployments := &appsv1.DeploymentList{}
	err = in.Client.List(ctx, deployments, client.HasLabels{clusterctlv1.ClusterctlLabel})
	found.deployments = slices.DeleteFunc(deployments.Items, func(d appsv1.Deployment) bool {
		component := componentOf(&d)
		return component == "" || (component == certManager && found.usersCertManager != nil)
	})
	return found, err
}

// checkNamespaces returns an error while a namespace that clusterctl needs is being deleted. Its objects look intact until then.
func (in Installer) checkNamespaces(ctx context.Context, more ...string) error {
	namespaces := &corev1.NamespaceList{}
	if err := in.Client.List(ctx, namespaces); err != nil {
		return err
	}
	for i := range namespaces.Items {
		namespace := &namespaces.Items[i]
		isNeeded := componentOf(namespace) != "" || slices.Contains(more, namespace.Name)
		if isNeeded && !namespace.DeletionTimestamp.IsZero() {
			describe := in.Client.Kubectl("describe", "namespace", namespace.Name)
			return fmt.Errorf("namespace %s is still being deleted. To find the cause, run: %s", namespace.Name, describe)
		}
	}
	return nil
}

func (i installation) isListed(provider string) bool {
	_, found := i.versions[provider]
	return found
}

func isScaledToZero(d *appsv1.Deployment) bool { return ptr.Deref(d.Spec.Replicas, 1) == 0 }

// deployment returns nil if the provider has none. Of several shards, it prefers one that is not scaled to zero.
func (i installation) deployment(provider string) (found *appsv1.Deployment) {
	for n := range i.deployments {
		if d := &i.deployments[n]; componentOf(d) == provider && (found == nil || isScaledToZero(found)) {
			found = d
		}
	}
	return found
}

func (i installation) hasDeploymentNamed(name string) bool {
	return slices.ContainsFunc(i.deployments, func(d appsv1.Deployment) bool { return d.Name == name })
}

// isComplete reports whether clusterctl has finished installing a component, and nothing essential was deleted since. The user's
// cert-manager counts as complete.
func (i installation) isComplete(component string) bool {
	hasWebhooks := slices.Contains(i.withWebhooks, component) || component == infrastructureProvider
	switch {
	case component != certManager:
		return i.isListed(component) && i.deployment(component) != nil && hasWebhooks
	case i.usersCertManager != nil:
		return true
	}
	return hasWebhooks && i.hasDeploymentNamed(certManager) && i.hasDeploymentNamed(certManager+"-cainjector") && i.hasDeploymentNamed(certManagerWebhook)
}

// needsRepair also counts a provider that is scaled to zero, which is the first step of clusterctl's upgrade.
func (i installation) needsRepair(provider string) bool {
	return !i.isComplete(provider) || isScaledToZero(i.deployment(provider))
}

// missing returns a component that is not complete, or "".
func (i installation) missing() string {
	for _, component := range append(slices.Clone(allProviders), certManager) {
		if !i.isComplete(component) {
			return component
		}
	}
	return ""
}

// build returns the image of a provider. Only its version is set unless the provider has a Deployment with an image from "make up".
func (i installation) build(provider string) existinghosts.Build {
	if d := i.deployment(provider); d != nil {
		if tag, found := strings.CutPrefix(d.Spec.Template.Spec.Containers[0].Image, existinghosts.BuildImage+":"); found {
			return existinghosts.ParseBuild(tag)
		}
	}
	return existinghosts.Build{Version: i.versions[provider]}
}

// newest returns the newest image of the K3s providers, or the zero value if nothing is left of them.
func (i installation) newest() (newest existinghosts.Build) {
	for _, provider := range k3sProviders {
		if build := i.build(provider); build.Compare(newest) > 0 || (build.Compare(newest) == 0 && newest.Hash == "") {
			newest = build
		}
	}
	return newest
}

// isRelease reports whether a version of the K3s providers is published. "make up" and "make deploy" add a suffix.
func isRelease(version string) bool { return version != "" && !strings.HasSuffix(version, "-dev") }

// active returns the Deployments of the given components, or else of all, that must have a ready Pod.
func (i installation) active(components ...string) []appsv1.Deployment {
	return slices.DeleteFunc(slices.Clone(i.deployments), func(d appsv1.Deployment) bool {
		component := componentOf(&d)
		isUnusedShard := component != certManager && isScaledToZero(&d) && !isScaledToZero(i.deployment(component))
		return isUnusedShard || (len(components) > 0 && !slices.Contains(components, component))
	})
}

// unavailable returns a Deployment that has no ready Pod, or nil.
func unavailable(deployments []appsv1.Deployment) *appsv1.Deployment {
	if n := slices.IndexFunc(deployments, func(d appsv1.Deployment) bool { return d.Status.AvailableReplicas == 0 }); n >= 0 {
		return &deployments[n]
	}
	return nil
}

// checkRolledOut returns an error until each Deployment has a ready Pod, and none with previous settings.
func (in Installer) checkRolledOut(deployments []appsv1.Deployment) error {
	if d := unavailable(deployments); d != nil {
		return fmt.Errorf("the Deployment %s has no ready Pod. To find the cause, run: %s", d.Name, in.describeCommand(d))
	}
	for n := range deployments {
		if d := &deployments[n]; d.Status.ObservedGeneration < d.Generation || d.Status.UpdatedReplicas < d.Status.Replicas {
			return fmt.Errorf("the Deployment %s has not replaced its Pod. To find the cause, run: %s", d.Name, in.describeCommand(d))
		}
	}
	return nil
}

func (in Installer) describeCommand(d *appsv1.Deployment) string {
	return in.Client.Kubectl("describe", "deployments,pods", "--namespace", d.Namespace)
}
