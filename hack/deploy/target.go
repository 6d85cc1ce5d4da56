package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/clientcmd"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// target is the management cluster, as it was before the deployment.
type target struct {
	client    client.Client
	context   string
	namespace string
	nodes     []corev1.Node
	providers []clusterctlv1.Provider
}

// readTarget prints the name of the current kubeconfig's cluster, and reads that cluster.
func readTarget(ctx context.Context) (*target, error) {
	kubeconfig, err := clientcmd.NewDefaultClientConfigLoadingRules().Load()
	if err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	if kubeconfig.CurrentContext == "" {
		return nil, errors.New("no cluster is selected: set KUBECONFIG, or create a cluster as docs/quick-start.md describes")
	}
	selected := clientcmd.NewDefaultClientConfig(*kubeconfig, &clientcmd.ConfigOverrides{})
	config, err := selected.ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	namespace, _, err := selected.Namespace()
	if err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	fmt.Printf("Deploying to context %s at %s\n", kubeconfig.CurrentContext, config.Host)

	config.Timeout = 30 * time.Second
	scheme := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(scheme), appsv1.AddToScheme(scheme), runtimev1.AddToScheme(scheme), clusterctlv1.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	reader, err := client.New(config, client.Options{Scheme: scheme})
	if err != nil {
		return nil, err
	}
	var nodes corev1.NodeList
	if err := reader.List(ctx, &nodes); err != nil {
		return nil, fmt.Errorf("listing the Nodes: %w", err)
	}
	var providers clusterctlv1.ProviderList
	if err := reader.List(ctx, &providers); err != nil && !meta.IsNoMatchError(err) {
		return nil, fmt.Errorf("listing the installed providers: %w", err)
	}
	return &target{client: reader, context: kubeconfig.CurrentContext, namespace: namespace, nodes: nodes.Items, providers: providers.Items}, nil
}

// installed returns the version of a provider such as bootstrap-k3s, or "" if it is not installed.
func (t *target) installed(label string) string {
	for _, provider := range t.providers {
		if provider.Name == label {
			return provider.Version
		}
	}
	return ""
}

// clusterctlSteps returns the arguments of each clusterctl command. An upgrade to the same version recreates the Deployments. Other
// providers keep their versions.
func (t *target) clusterctlSteps(o options) ([][]string, error) {
	var missing, present []string
	if t.installed("cluster-api") == "" {
		missing = append(missing, "--core=cluster-api:"+o.clusterAPI)
	}
	for _, provider := range ownProviders {
		flag := "--" + provider.flag + "=k3s:" + version
		switch installed := t.installed(provider.label()); {
		case provider.kind == clusterctlv1.InfrastructureProviderType && !slices.Contains(t.infrastructure(o), "k3s"):
		case installed == "":
			missing = append(missing, flag)
		case strings.HasSuffix(installed, devSuffix), o.replace:
			present = append(present, flag)
		default:
			return nil, fmt.Errorf("context %s runs the release %s %s: select a different cluster, or add REPLACE=1 to replace it with unreleased code",
				t.context, provider.label(), installed)
		}
	}
	for _, provider := range o.infrastructure {
		if provider == "docker" {
			provider += ":" + cmp.Or(t.installed("cluster-api"), o.clusterAPI)
		}
		if name, _, _ := strings.Cut(provider, ":"); name != "k3s" && t.installed("infrastructure-"+name) == "" {
			missing = append(missing, "--infrastructure="+provider)
		}
	}
	var steps [][]string
	if len(present) > 0 {
		steps = append(steps, append([]string{"upgrade", "apply"}, present...))
	}
	if len(missing) > 0 {
		steps = append(steps, append([]string{"init"}, missing...))
	}
	return steps, nil
}

// infrastructure returns the names of the requested and the installed infrastructure providers.
func (t *target) infrastructure(o options) []string {
	var names []string
	for _, provider := range o.infrastructure {
		name, _, _ := strings.Cut(provider, ":")
		names = append(names, name)
	}
	for _, provider := range t.providers {
		if name, found := strings.CutPrefix(provider.Name, "infrastructure-"); found {
			names = append(names, name)
		}
	}
	return names
}
