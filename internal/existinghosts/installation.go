package existinghosts

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
)

var (
	// Gates are the clusterctl variables that the flavor existing-hosts and its ClusterClass need.
	Gates = []string{"EXP_K3S_IN_PLACE_UPDATES", "EXP_IN_PLACE_UPDATES", "EXP_RUNTIME_SDK", "CLUSTER_TOPOLOGY"}

	// SelfManagedGates are the variables with which "clusterctl k3s up" installs the providers.
	SelfManagedGates = append([]string{"EXP_K3S_TOKEN_ROTATION"}, Gates...)
)

// "make up" writes these files into BuildDirectory, beside the directory of the plugin.
const (
	BuildDirectory = "up"

	// BuildConfig is the configuration for clusterctl, and BuildTag has the tag of BuildImage.
	BuildConfig = "clusterctl.yaml"
	BuildTag    = "tag"
)

// AuthorizedAnnotation marks a host's Secret whose key "clusterctl k3s up" has authorized. That key is revoked when the host leaves.
const AuthorizedAnnotation = "infrastructure.cluster.x-k8s.io/k3s-authorized-by-up"

// KeySecretName returns the name of the Secret in which "clusterctl k3s up" stores a cluster's own SSH key.
func KeySecretName(cluster string) string { return cluster + "-ssh-key" }

// BuildImage is the name of the image from "make up". No registry has it.
const BuildImage = "localhost/capk3s"

// BuildArchive returns the name of the image's file for one of Go's architectures.
func BuildArchive(architecture string) string { return "image-" + architecture + ".tar.gz" }

// NewExtension returns the ExtensionConfig of docs/worker-updates.md.
func NewExtension(providerNamespace, clusterNamespace string) *runtimev1.ExtensionConfig {
	const service = "capi-k3s-control-plane-webhook-service"
	return &runtimev1.ExtensionConfig{
		Name:        "k3s-in-place-updates",
		Annotations: map[string]string{runtimev1.InjectCAFromSecretAnnotation: providerNamespace + "/" + service + "-cert"},
		Spec: runtimev1.ExtensionConfigSpec{
			ClientConfig: runtimev1.ClientConfig{Service: runtimev1.ServiceReference{Namespace: providerNamespace, Name: service, Port: new(int32(443))}},
			NamespaceSelector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
				{Key: "kubernetes.io/metadata.name", Operator: metav1.LabelSelectorOpIn, Values: []string{clusterNamespace}},
			}},
		},
	}
}
