package up

import (
	"encoding/pem"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/existinghosts"
)

// manifestOf describes the objects of a component.
type manifestOf struct {
	namespace   string
	deployments []string
	webhooks    string
}

var manifests = map[string]manifestOf{
	certManager:             {"cert-manager", []string{"cert-manager-cainjector", "cert-manager", "cert-manager-webhook"}, "cert-manager-webhook"},
	"cluster-api":           providerManifest("capi"),
	"bootstrap-k3s":         providerManifest("capi-k3s-bootstrap"),
	"control-plane-k3s":     providerManifest("capi-k3s-control-plane"),
	"infrastructure-k3s":    {"capi-k3s-infrastructure-system", []string{"capi-k3s-infrastructure-controller-manager"}, ""},
	"bootstrap-kubeadm":     providerManifest("capi-kubeadm-bootstrap"),
	"control-plane-kubeadm": providerManifest("capi-kubeadm-control-plane"),
}

func providerManifest(prefix string) manifestOf {
	return manifestOf{prefix + "-system", []string{prefix + "-controller-manager"}, prefix + "-validating-webhook-configuration"}
}

func labelsOf(component string) map[string]string {
	if component == certManager {
		return map[string]string{clusterctlv1.ClusterctlLabel: "", clusterctlv1.ClusterctlCoreLabel: certManager}
	}
	return map[string]string{clusterctlv1.ClusterctlLabel: "", clusterv1.ProviderNameLabel: component}
}

func standInCRD(group, version, kind string) *apiextensionsv1.CustomResourceDefinition {
	plural := strings.ToLower(kind) + "s"
	return &apiextensionsv1.CustomResourceDefinition{
		Name: plural + "." + group,
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: group, Scope: apiextensionsv1.NamespaceScoped, Names: apiextensionsv1.CustomResourceDefinitionNames{Plural: plural, Kind: kind},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)}},
			}},
		},
	}
}

func certificateCRD() *apiextensionsv1.CustomResourceDefinition {
	crd := standInCRD("cert-manager.io", "v1", "Certificate")
	crd.Labels = labelsOf(certManager)
	return crd
}

func inventoryList() *unstructured.UnstructuredList {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(clusterctlv1.GroupVersion.WithKind("ProviderList"))
	return list
}

func inventoryEntry(provider, version string) *unstructured.Unstructured {
	entry := &unstructured.Unstructured{Object: map[string]any{"version": version}}
	entry.SetGroupVersionKind(clusterctlv1.GroupVersion.WithKind("Provider"))
	entry.SetNamespace(manifests[provider].namespace)
	entry.SetName(provider)
	return entry
}

// deploymentOf returns only the name of a component's nth Deployment.
func deploymentOf(component string, n int) *appsv1.Deployment {
	m := manifests[component]
	return &appsv1.Deployment{Namespace: m.namespace, Name: m.deployments[n]}
}

// objectsOf returns a component's objects in the order of their creation, which begins with the namespace.
func (f *clusterctlStandIn) objectsOf(component, version string) []client.Object {
	m := manifests[component]
	objects := []client.Object{&corev1.Namespace{Name: m.namespace, Labels: labelsOf(component)}}
	if component == certManager {
		objects = append(objects, certificateCRD())
	}
	for n, name := range m.deployments {
		d, podLabels := deploymentOf(component, n), map[string]string{"app": name}
		d.Labels = labelsOf(component)
		d.Spec = appsv1.DeploymentSpec{Replicas: new(int32(1)), Selector: &metav1.LabelSelector{MatchLabels: podLabels}}
		d.Spec.Template.Labels = podLabels
		pod := &d.Spec.Template.Spec
		pod.Containers = []corev1.Container{{Name: "manager", Image: "example.com/" + name + ":" + version, Args: []string{"--v=0"}}}
		if strings.HasSuffix(version, "-dev") {
			pod.Containers[0].Image = existinghosts.BuildImage + ":" + f.buildTag()
		}
		if component == certManager {
			d.Labels[applicationLabel] = strings.TrimPrefix(name, "cert-manager-")
			pod.NodeSelector = map[string]string{corev1.LabelOSStable: "linux"}
		} else {
			pod.Tolerations = []corev1.Toleration{{Key: serverLabel, Effect: corev1.TaintEffectNoSchedule}}
		}
		objects = append(objects, d)
	}
	if m.webhooks == "" {
		return objects
	}
	config := &admissionv1.ValidatingWebhookConfiguration{Name: m.webhooks, Labels: labelsOf(component)}
	if component == coreProvider {
		bundle := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: f.webhook.Certificate().Raw})
		config.Webhooks = []admissionv1.ValidatingWebhook{{
			Name: "validation.cluster.x-k8s.io", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(admissionv1.SideEffectClassNone),
			ClientConfig: admissionv1.WebhookClientConfig{URL: &f.webhook.URL, CABundle: bundle},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Create, admissionv1.Update},
				APIGroups:  []string{clusterv1.GroupVersion.Group}, APIVersions: []string{"*"}, Resources: []string{"*"},
			}},
		}}
	}
	return append(objects, config)
}
