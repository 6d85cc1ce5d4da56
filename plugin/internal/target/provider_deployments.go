package target

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	coreProvider           = "cluster-api"
	bootstrapProvider      = "bootstrap-k3s"
	infrastructureProvider = "infrastructure-k3s"

	// Cluster API has no flag for the name of its Lease.
	coreLease       = "controller-leader-election-capi"
	coreRetryPeriod = 2 * time.Second

	// These are the defaults of the K3s providers' flags.
	defaultLease       = "controller-leader-election-capk3s"
	defaultRetryPeriod = 5 * time.Second
)

// statusWriters has the labels of the providers that write a cluster's status, in the order in which problems are reported.
var statusWriters = []string{ControlPlaneProvider, coreProvider, bootstrapProvider, infrastructureProvider}

// provider is an installed provider with leader election, or one of its shards.
type provider struct {
	// name is the value of the provider label.
	name string

	// deployment is nil if the provider's Deployment is missing.
	deployment *appsv1.Deployment

	// lease is empty if the provider is missing from clusterctl's inventory too.
	lease       client.ObjectKey
	retryPeriod time.Duration

	// namespace and watchFilter select the clusters of a shard. Empty values select all clusters.
	namespace, watchFilter string
}

// readProviders returns the providers whose Leases show whether the status is current. It sends at most two requests.
func (m *Management) readProviders(ctx context.Context) ([]provider, error) {
	isWriter, err := labels.NewRequirement(clusterv1.ProviderNameLabel, selection.In, slices.Clone(statusWriters))
	if err != nil {
		return nil, err
	}
	deployments := &appsv1.DeploymentList{}
	if err := m.List(ctx, deployments, client.MatchingLabelsSelector{Selector: labels.NewSelector().Add(*isWriter)}); err != nil {
		return nil, fmt.Errorf("listing the providers' Deployments: %w", err)
	}
	var providers []provider
	undeployed := slices.Clone(statusWriters)
	for i := range deployments.Items {
		p, electsLeader := providerOf(&deployments.Items[i])
		undeployed = slices.DeleteFunc(undeployed, func(name string) bool { return name == p.name })
		if electsLeader {
			providers = append(providers, p)
		}
	}
	missing, err := m.missingProviders(ctx, undeployed)
	if err != nil {
		return nil, err
	}
	providers = append(providers, missing...)
	slices.SortStableFunc(providers, func(a, b provider) int {
		return slices.Index(statusWriters, a.name) - slices.Index(statusWriters, b.name)
	})
	return providers, nil
}

// missingProviders returns the providers without a Deployment that clusterctl's inventory requires. Any other provider is unused, or
// runs outside the cluster.
func (m *Management) missingProviders(ctx context.Context, undeployed []string) ([]provider, error) {
	if len(undeployed) == 0 {
		return nil, nil
	}
	inventory := &metav1.PartialObjectMetadataList{}
	inventory.SetGroupVersionKind(clusterctlv1.GroupVersion.WithKind("ProviderList"))
	if err := m.List(ctx, inventory); isUnreadable(err) {
		return nil, nil
	} else if err != nil {
		return nil, fmt.Errorf("listing clusterctl's inventory: %w", err)
	}
	namespaces := map[string]string{}
	for _, entry := range inventory.Items {
		namespaces[entry.Name] = entry.Namespace
	}
	var missing []provider
	for _, name := range undeployed {
		switch namespace, listed := namespaces[name]; {
		case listed:
			// A process outside the cluster may hold the Lease that the released manifests name.
			lease := client.ObjectKey{Namespace: namespace, Name: "capk3s-" + strings.TrimSuffix(name, "-k3s")}
			if name == coreProvider {
				lease.Name = coreLease
			}
			missing = append(missing, provider{name: name, lease: lease, retryPeriod: defaultRetryPeriod})
		case name == coreProvider && namespaces[ControlPlaneProvider] != "":
			// clusterctl always installs Cluster API. Its entry in the inventory is deleted with its namespace.
			missing = append(missing, provider{name: name})
		}
	}
	return missing, nil
}

// providerOf reads a provider's settings from the flags in its Deployment.
func providerOf(d *appsv1.Deployment) (p provider, electsLeader bool) {
	flags := managerFlags(d.Spec.Template.Spec.Containers)
	p = provider{
		name: d.Labels[clusterv1.ProviderNameLabel], deployment: d,
		lease: client.ObjectKey{Namespace: d.Namespace, Name: defaultLease}, retryPeriod: defaultRetryPeriod,
		namespace: flags["namespace"], watchFilter: flags["watch-filter"],
	}
	if p.name == coreProvider {
		p.lease.Name, p.retryPeriod = coreLease, coreRetryPeriod
	}
	if name := flags["leader-election-id"]; name != "" {
		p.lease.Name = name
	}
	// The Cluster API Operator writes the Lease as NAMESPACE/NAME.
	if namespace, name, found := strings.Cut(p.lease.Name, "/"); found {
		p.lease = client.ObjectKey{Namespace: namespace, Name: name}
	}
	if period, err := time.ParseDuration(flags["leader-elect-retry-period"]); err == nil && period > 0 {
		p.retryPeriod = period
	}
	electsLeader, _ = strconv.ParseBool(flags["leader-elect"])
	// The kubelet expands $(VARIABLE), so the name of such a Lease is unknown.
	return p, electsLeader && !strings.Contains(p.lease.String(), "$(")
}

// managerFlags returns the last value of each flag of the container "manager", or else of the first container.
func managerFlags(containers []corev1.Container) map[string]string {
	flags := map[string]string{}
	if len(containers) == 0 {
		return flags
	}
	manager := &containers[max(0, slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == "manager" }))]
	args := slices.Concat(manager.Command, manager.Args)
	for i, arg := range args {
		flag, isFlag := strings.CutPrefix(arg, "--")
		name, value, hasValue := strings.Cut(flag, "=")
		if name == "enable-leader-election" {
			name = "leader-elect"
		}
		switch {
		case !isFlag:
		case hasValue:
			flags[name] = value
		case name == "leader-elect":
			flags[name] = "true"
		case i+1 < len(args):
			flags[name] = args[i+1]
		}
	}
	return flags
}

// reconciles reports whether the provider writes a part of the cluster's status.
func (p *provider) reconciles(cluster *clusterv1.Cluster) bool {
	infrastructure := cluster.Spec.InfrastructureRef
	usesOtherInfrastructure := infrastructure.IsDefined() && !strings.HasPrefix(infrastructure.Kind, "KThrees")
	if p.name == infrastructureProvider && usesOtherInfrastructure {
		return false
	}
	inNamespace := p.namespace == "" || p.namespace == cluster.Namespace
	hasLabel := p.watchFilter == "" || p.watchFilter == cluster.Labels[clusterv1.WatchLabel]
	return inNamespace && hasLabel
}
