package machines

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func (g *Group) listAll(ctx context.Context, reader client.Reader) (collections.Machines, error) {
	all, err := collections.GetFilteredMachinesForCluster(ctx, reader, g.Cluster)
	if err != nil {
		return nil, fmt.Errorf("listing the Machines of Cluster %s: %w", g.Cluster.Name, err)
	}
	return all, nil
}

// Workers returns the names of the cluster's MachinePools, and of its Machines that are not in the Group.
func (g *Group) Workers(ctx context.Context, reader client.Reader) ([]string, error) {
	all, err := g.listAll(ctx, reader)
	if err != nil {
		return nil, err
	}
	names := Names(all.Difference(g.WithRetired()))
	if !feature.Gates.Enabled(feature.MachinePool) {
		return names, nil
	}
	pools := &clusterv1.MachinePoolList{}
	if err := reader.List(ctx, pools, client.InNamespace(g.Cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: g.Cluster.Name}); err != nil {
		return nil, fmt.Errorf("listing the MachinePools of Cluster %s: %w", g.Cluster.Name, err)
	}
	for i := range pools.Items {
		names = append(names, pools.Items[i].Name)
	}
	return names, nil
}

// OldestWorker returns when the cluster's oldest worker was created, or zero if there is none.
func (g *Group) OldestWorker(ctx context.Context, reader client.Reader) (time.Time, error) {
	all, err := g.listAll(ctx, reader)
	if err != nil {
		return time.Time{}, err
	}
	var oldest time.Time
	for _, machine := range all.Filter(collections.Not(collections.ControlPlaneMachines(g.Cluster.Name))) {
		config, err := readWorkerConfig(ctx, reader, machine)
		if err != nil {
			return time.Time{}, err
		}
		// Prefer the time at which the worker's bootstrap data was rendered. That time comes from an annotation, so it survives
		// clusterctl move and a restore of the management cluster. Both of these reset the Machine's creationTimestamp.
		created := renderedAt(config)
		if created.IsZero() {
			created = machine.CreationTimestamp.Time
		}
		if oldest.IsZero() || created.Before(oldest) {
			oldest = created
		}
	}
	return oldest, nil
}

// readWorkerConfig returns a worker's KThreesConfig, or nil if it has none or uses a different bootstrap provider.
func readWorkerConfig(ctx context.Context, reader client.Reader, machine *clusterv1.Machine) (*bootstrapv1.KThreesConfig, error) {
	if machine.Spec.Bootstrap.ConfigRef.Kind != bootstrapv1.KThreesConfigKind {
		return nil, nil
	}
	return readConfig(ctx, reader, machine)
}

// WorkerJoinTimeout is how long a worker counts as joining after its bootstrap data was rendered. It leaves time for the
// provisioning of a bare-metal host.
const WorkerJoinTimeout = 30 * time.Minute

// JoiningWorkers returns the sorted names of the workers that have a shared token in their bootstrap data, and may still join with it.
func (g *Group) JoiningWorkers(ctx context.Context, reader client.Reader, now time.Time) ([]string, error) {
	all, err := g.listAll(ctx, reader)
	if err != nil {
		return nil, err
	}
	joining := collections.New()
	for _, machine := range all.Difference(g.WithRetired()).Filter(collections.ActiveMachines, collections.Not(collections.HasNode())) {
		config, err := readWorkerConfig(ctx, reader, machine)
		if err != nil {
			return nil, err
		}
		if config != nil && joinsecret.IsRequestedBy(config) {
			continue
		}
		since := renderedAt(config)
		if since.IsZero() && machine.Spec.Bootstrap.DataSecretName != nil {
			since = machine.CreationTimestamp.Time
		}
		if now.Sub(since) < WorkerJoinTimeout {
			joining.Insert(machine)
		}
	}
	return Names(joining), nil
}

// StaleWorkerNodes returns the worker Nodes whose Machine no longer exists, such as Nodes that a snapshot restore brought back.
// It skips Nodes that are older than the KThreesControlPlane. Those workers may still be running, because their Machines may only
// have been lost with a previous management cluster.
func (g *Group) StaleWorkerNodes(ctx context.Context, reader client.Reader, nodes []corev1.Node) ([]*corev1.Node, error) {
	all, err := g.listAll(ctx, reader)
	if err != nil {
		return nil, err
	}
	var stale []*corev1.Node
	for _, node := range nodes {
		machine := node.Annotations[clusterv1.MachineAnnotation]
		if !k3s.IsControlPlaneNode(&node) && node.DeletionTimestamp.IsZero() && machine != "" && all[machine] == nil &&
			node.CreationTimestamp.After(g.ControlPlane.CreationTimestamp.Time) {
			stale = append(stale, &node)
		}
	}
	return stale, nil
}
