package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/kustomize/kyaml/yaml"
)

// existingHostGates are the clusterctl variables that the flavor existing-hosts and its ClusterClass need.
var existingHostGates = []string{"EXP_K3S_IN_PLACE_UPDATES", "EXP_IN_PLACE_UPDATES", "EXP_RUNTIME_SDK", "CLUSTER_TOPOLOGY"}

// enableGates sets the variables that a clusterctl configuration does not have. The environment takes precedence over them.
func enableGates(config *yaml.RNode) error {
	for _, name := range existingHostGates {
		if config.Field(name) != nil {
			continue
		}
		if err := config.PipeE(yaml.SetField(name, yaml.NewStringRNode("true"))); err != nil {
			return err
		}
	}
	return nil
}

// registerHooks lets Cluster API update the workers in the context's namespace in place. It returns a sentence about the result.
// It does not change an existing ExtensionConfig.
func (t *target) registerHooks(ctx context.Context) (string, error) {
	var deployments appsv1.DeploymentList
	if err := t.client.List(ctx, &deployments, client.HasLabels{clusterv1.ProviderNameLabel}); err != nil {
		return "", fmt.Errorf("listing the providers' Deployments: %w", err)
	}
	core, own := withGate(deployments.Items, "cluster-api"), withGate(deployments.Items, "control-plane-k3s")
	if core == nil || own == nil {
		return "An upgrade replaces workers, because a provider lacks the gate InPlaceUpdates. See docs/worker-updates.md.", nil
	}
	extension := newExtension(own.Namespace, t.namespace)
	// Cluster API's webhook can be unreachable for a moment after its Deployment is available.
	err := retry.OnError(wait.Backoff{Steps: 60, Duration: time.Second}, apierrors.IsInternalError, func() error { return t.client.Create(ctx, extension) })
	switch {
	case apierrors.IsAlreadyExists(err):
		return "Workers are updated in place in the namespaces that ExtensionConfig " + extension.Name + " selects.", nil
	case err != nil:
		return "", fmt.Errorf("creating ExtensionConfig %s: %w", extension.Name, err)
	}
	return "Workers in namespace " + t.namespace + " are updated in place. For other namespaces, edit ExtensionConfig " + extension.Name + ".", nil
}

// withGate returns a provider's Deployment if that enables the gate InPlaceUpdates, or nil.
func withGate(deployments []appsv1.Deployment, provider string) *appsv1.Deployment {
	enables := func(arg string) bool { return strings.Contains(arg, "InPlaceUpdates=true") }
	for i := range deployments {
		if d := &deployments[i]; d.Labels[clusterv1.ProviderNameLabel] == provider && slices.ContainsFunc(d.Spec.Template.Spec.Containers[0].Args, enables) {
			return d
		}
	}
	return nil
}

// newExtension returns the ExtensionConfig of docs/worker-updates.md.
func newExtension(providerNamespace, clusterNamespace string) *runtimev1.ExtensionConfig {
	const service = "capi-k3s-control-plane-webhook-service"
	return &runtimev1.ExtensionConfig{
		ObjectMeta: metav1.ObjectMeta{
			Name:        "k3s-in-place-updates",
			Annotations: map[string]string{runtimev1.InjectCAFromSecretAnnotation: providerNamespace + "/" + service + "-cert"},
		},
		Spec: runtimev1.ExtensionConfigSpec{
			ClientConfig: runtimev1.ClientConfig{Service: runtimev1.ServiceReference{Namespace: providerNamespace, Name: service, Port: new(int32(443))}},
			NamespaceSelector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
				{Key: "kubernetes.io/metadata.name", Operator: metav1.LabelSelectorOpIn, Values: []string{clusterNamespace}},
			}},
		},
	}
}
