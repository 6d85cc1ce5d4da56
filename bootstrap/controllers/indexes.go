package controllers

import (
	"context"
	"fmt"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/joinsecret"
)

// The cache indexes keep the cost of a lookup independent of the number of objects in the namespace. Their names have a prefix,
// because the control plane provider can share the manager.
const (
	// secretIndex maps a Secret to the configs that render their bootstrap data from it.
	secretIndex = "bootstrap.secrets"

	// clusterIndex maps a cluster's name to its configs.
	clusterIndex = "bootstrap.cluster"

	// serverIndex maps a cluster's name to its control plane Machines.
	serverIndex = "bootstrap.servers"
)

func addIndexes(ctx context.Context, indexer client.FieldIndexer) error {
	for _, index := range []struct {
		name string
		kind client.Object
		keys client.IndexerFunc
	}{
		{secretIndex, &bootstrapv1.KThreesConfig{}, secretKeys},
		{clusterIndex, &bootstrapv1.KThreesConfig{}, clusterKeys},
		{serverIndex, &clusterv1.Machine{}, serverKeys},
	} {
		if err := indexer.IndexField(ctx, index.kind, index.name, index.keys); err != nil {
			return fmt.Errorf("adding the cache index %s: %w", index.name, err)
		}
	}
	return nil
}

func clusterKeys(object client.Object) []string {
	if cluster := object.GetLabels()[clusterv1.ClusterNameLabel]; cluster != "" {
		return []string{cluster}
	}
	return nil
}

func serverKeys(object client.Object) []string {
	if !util.IsControlPlaneMachine(object.(*clusterv1.Machine)) {
		return nil
	}
	return clusterKeys(object)
}

// credentialsKey returns the key in [secretIndex] for a cluster's token and CAs. The slash prevents a collision with a Secret name.
func credentialsKey(cluster string) string { return "cluster/" + cluster }

// secretKeys returns the keys in [secretIndex] for a KThreesConfig: the token, the CAs, the Machine's join Secret and the Secrets
// referenced in the spec. It returns none once the bootstrap data will not be rendered again.
func secretKeys(object client.Object) []string {
	config := object.(*bootstrapv1.KThreesConfig)
	if conditions.IsTrue(config, bootstrapv1.DataSecretAvailableCondition) && !isOwnedByMachinePool(config) {
		return nil
	}
	var keys []string
	if cluster := config.Labels[clusterv1.ClusterNameLabel]; cluster != "" {
		keys = append(keys, credentialsKey(cluster))
	}
	for _, ref := range config.OwnerReferences {
		if ref.Kind == machineKind && config.Spec.JoinToken == bootstrapv1.PerMachineJoinToken {
			keys = append(keys, joinsecret.Name(ref.Name))
		}
	}
	for _, source := range bootdata.SecretsOf(&config.Spec) {
		if source.Name != "" {
			keys = append(keys, source.Name)
		}
	}
	return keys
}

// listServers returns the control plane Machines of a cluster, including those that are being deleted.
func (r *Reconciler) listServers(ctx context.Context, cluster *clusterv1.Cluster) (*clusterv1.MachineList, error) {
	servers, inNamespace := &clusterv1.MachineList{}, client.InNamespace(cluster.Namespace)
	// The index is missing if SetupWithManager was not called, and the request fails if r.Client bypasses the manager's cache.
	if r.cache != nil && r.Client.List(ctx, servers, inNamespace, client.MatchingFields{serverIndex: cluster.Name}) == nil {
		return servers, nil
	}
	err := r.Client.List(ctx, servers, inNamespace,
		client.MatchingLabels{clusterv1.ClusterNameLabel: cluster.Name}, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	if err != nil {
		return nil, fmt.Errorf("listing the servers of Cluster %s: %w", cluster.Name, err)
	}
	return servers, nil
}
