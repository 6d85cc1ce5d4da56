// Package machines reads and writes the Machines of a KThreesControlPlane, together with their KThreesConfigs and
// infrastructure machines. The controller decides when a Machine is created or deleted.
package machines

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/hostpool"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Group is a control plane with its Machines and the objects that they reference.
type Group struct {
	Cluster      *clusterv1.Cluster
	ControlPlane *controlplanev1.KThreesControlPlane

	// Machines are the control plane's Machines, including those that are being deleted.
	Machines collections.Machines

	// Retired holds the deleted servers that remain only for their local volumes. They are in Machines until
	// [Group.SetRetiredAside] is called.
	Retired collections.Machines

	// Foreign holds the cluster's control plane Machines that are controlled by something other than this control plane.
	Foreign collections.Machines

	// Configs and InfraMachines are keyed by Machine name. A missing object has no entry.
	Configs       map[string]*bootstrapv1.KThreesConfig
	InfraMachines map[string]*unstructured.Unstructured

	// Template is the infrastructure machine template, or nil if it does not exist or could not be read.
	Template *unstructured.Unstructured

	// InfraErr is set if an infrastructure object could not be read. The rest of the Group is still valid.
	InfraErr error
}

// Read fetches a control plane's Machines, their KThreesConfigs and infrastructure machines, and the infrastructure template. It
// reads from cache, and uses apiReader only if a cached read of an infrastructure object times out.
func Read(ctx context.Context, cache, apiReader client.Reader, cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane) (Group, error) {
	g := Group{
		Cluster: cluster, ControlPlane: controlPlane,
		Configs: map[string]*bootstrapv1.KThreesConfig{}, InfraMachines: map[string]*unstructured.Unstructured{},
	}
	var err error
	if g.Machines, g.Foreign, err = g.List(ctx, cache); err != nil {
		return Group{}, err
	}
	for name, machine := range g.Machines {
		config, err := readConfig(ctx, cache, machine)
		if err != nil {
			return Group{}, err
		}
		if config != nil {
			g.Configs[name] = config
		}
		infra, err := ReadInfraObject(ctx, cache, apiReader, machine.Spec.InfrastructureRef, machine.Namespace)
		if infra != nil {
			g.InfraMachines[name] = infra
		}
		g.InfraErr = errors.Join(g.InfraErr, err)
	}
	g.Template, err = ReadInfraObject(ctx, cache, apiReader, controlPlane.Spec.MachineTemplate.Spec.InfrastructureRef, controlPlane.Namespace)
	g.InfraErr = errors.Join(g.InfraErr, err)
	return g, nil
}

// List returns the cluster's control plane Machines in two groups. The first has the Machines that this control plane controls or
// can adopt, and the second has those with a different controller.
func (g *Group) List(ctx context.Context, reader client.Reader) (own, foreign collections.Machines, err error) {
	list := &clusterv1.MachineList{}
	err = reader.List(ctx, list, client.InNamespace(g.Cluster.Namespace),
		client.MatchingLabels{clusterv1.ClusterNameLabel: g.Cluster.Name}, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	if err != nil {
		return nil, nil, fmt.Errorf("listing the control plane Machines of Cluster %s: %w", g.Cluster.Name, err)
	}
	all := collections.FromMachineList(list)
	own = all.Filter(collections.Not(g.hasOtherController))
	foreign = all.Filter(g.hasOtherController)
	switch {
	case g.ControlPlane.DeletionTimestamp.IsZero():
	case g.Referenced():
		// Cluster API waits only for the control plane that the Cluster references. That control plane therefore also waits for the
		// servers that it has not yet adopted from its predecessor, and deletes them with the Cluster.
		own = all.Filter(ofAnyControlPlane)
		foreign = foreign.Difference(own)
	default:
		// A control plane that is being deleted adopts no Machines, so keep only those that are labeled with its name.
		own = own.Filter(g.hasControlPlaneLabel)
	}
	return own, foreign, nil
}

// readConfig returns the KThreesConfig of a Machine, or nil if it has none. An adopted Machine may have user-supplied bootstrap data.
func readConfig(ctx context.Context, reader client.Reader, machine *clusterv1.Machine) (*bootstrapv1.KThreesConfig, error) {
	ref := machine.Spec.Bootstrap.ConfigRef
	if !ref.IsDefined() {
		return nil, nil
	}
	config := &bootstrapv1.KThreesConfig{}
	switch err := reader.Get(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: ref.Name}, config); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading KThreesConfig %s: %w", ref.Name, err)
	}
	return config, nil
}

// ReadInfraObject returns an infrastructure object, or nil if it does not exist. A cached read would block forever if the
// operator lacks permission to watch the kind. After one second it therefore falls back to the API server, which reports the
// missing permission.
func ReadInfraObject(
	ctx context.Context, cache, apiReader client.Reader, ref clusterv1.ContractVersionedObjectReference, namespace string,
) (*unstructured.Unstructured, error) {
	cached, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	object, err := external.GetObjectFromContractVersionedRef(cached, cache, ref, namespace)
	if err != nil && cached.Err() != nil {
		object, err = external.GetObjectFromContractVersionedRef(ctx, apiReader, ref, namespace)
	}
	switch {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading %s %s: %w", ref.Kind, ref.Name, WithRoleAdvice(err, ref.APIGroup))
	case object.GetNamespace() != namespace:
		// A cluster-scoped object is shared between tenants and must not get this cluster's labels.
		return nil, nil
	}
	return object, nil
}

// Active returns the Machines that are not being deleted.
func (g *Group) Active() collections.Machines { return g.Machines.Filter(collections.ActiveMachines) }

// Deleting returns the Machines that are being deleted.
func (g *Group) Deleting() collections.Machines {
	return g.Machines.Filter(collections.HasDeletionTimestamp)
}

// Replicas returns the desired number of servers. A spec with 0 replicas, which only cluster-api-k3s accepted, keeps the
// current number.
func (g *Group) Replicas() int {
	if replicas := int(ptr.Deref(g.ControlPlane.Spec.Replicas, 1)); replicas > 0 {
		return replicas
	}
	return len(g.Active())
}

// LacksServer reports whether the control plane needs to scale up. Machines that are being deleted are not counted.
func (g *Group) LacksServer() bool { return len(g.Active()) < g.Replicas() }

// MaxSurge returns how many Machines a rollout may add above the number of replicas.
func (g *Group) MaxSurge() int { return inplace.MaxSurge(&g.ControlPlane.Spec) }

// Names returns the sorted names of Machines. Iterating in this order keeps messages stable between reconciles.
func Names(machines collections.Machines) []string { return slices.Sorted(maps.Keys(machines)) }

// BootStart estimates when a Machine's server began to boot. It returns zero if the Machine has no bootstrap data, or was deleted
// before it got an existing host.
func (g *Group) BootStart(machine *clusterv1.Machine) time.Time {
	// The server can boot once the KThreesConfig has bootstrap data, even if the Machine does not reference the data yet.
	// Deleting the Machine does not prevent that: Cluster API also copies the reference to a Machine that is being deleted.
	start := renderedAt(g.Configs[machine.Name])
	if start.IsZero() && machine.Spec.Bootstrap.DataSecretName == nil {
		return start
	}
	// An existing host is provisioned only once K3s runs. It may have waited for its host, or have been retried, until the deletion.
	host, usesHost := hostpool.HostOf(g.InfraMachines[machine.Name])
	if deleted := machine.DeletionTimestamp; usesHost && deleted != nil && machine.Spec.ProviderID == "" {
		if host == "" {
			return time.Time{}
		}
		return deleted.Time
	}
	// A server needs both bootstrap data and infrastructure to boot, so the boot starts when the later of the two becomes ready.
	// Skip a condition that is not true yet. The server may be booting anyway, because some infrastructure providers report
	// readiness only once K3s runs.
	for _, step := range []string{clusterv1.MachineBootstrapConfigReadyCondition, clusterv1.MachineInfrastructureReadyCondition} {
		if c := conditions.Get(machine, step); c != nil && c.Status == metav1.ConditionTrue && c.LastTransitionTime.After(start) {
			start = c.LastTransitionTime.Time
		}
	}
	return start
}

// renderedAt returns when a KThreesConfig's bootstrap data was rendered, or zero if that is unknown or config is nil. The
// bootstrap provider sets the certificate expiry annotation just before it stores the data, so the result is that expiry minus
// the certificate lifetime.
func renderedAt(config *bootstrapv1.KThreesConfig) time.Time {
	if config == nil {
		return time.Time{}
	}
	expiry, err := time.Parse(time.RFC3339, config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation])
	if err != nil {
		return time.Time{}
	}
	return expiry.Add(-k3s.CertificateLifetime)
}
