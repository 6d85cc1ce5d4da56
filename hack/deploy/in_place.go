package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/capk3s/capk3s/internal/existinghosts"
)

// enableGates sets the variables that a clusterctl configuration does not have. The environment takes precedence over them.
func enableGates(config *yaml.RNode, gates []string) error {
	for _, name := range gates {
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
	extension := existinghosts.NewExtension(own.Namespace, t.namespace)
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
