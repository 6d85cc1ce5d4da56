package target

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts"
)

// AgentTokenProcedure is the manual's procedure that gives a cluster a separate token for its workers.
const AgentTokenProcedure = "https://github.com/capk3s/capk3s/blob/main/docs/join-token.md#add-a-separate-token-for-workers"

// SharedTokenWorkers returns the kind and name of each MachineDeployment and MachinePool whose new workers join with the cluster's
// shared token. It omits objects that the user may not read.
func (s *Scope) SharedTokenWorkers(ctx context.Context) ([]string, error) {
	deployments, pools := &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}
	for _, list := range []client.ObjectList{deployments, pools} {
		err := s.Client.List(ctx, list, client.InNamespace(s.Cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: s.Cluster.Name})
		if err != nil && !meta.IsNoMatchError(err) && !LacksPermission(err) {
			return nil, fmt.Errorf("listing the workers of Cluster %s: %w", s.Cluster.Name, err)
		}
	}
	var names []string
	for i := range deployments.Items {
		machine := &deployments.Items[i].Spec.Template.Spec
		spec, err := s.BootstrapSpec(ctx, machine.Bootstrap.ConfigRef)
		if err != nil {
			return nil, err
		}
		if spec == nil {
			continue
		}
		onExistingHosts := existinghosts.IsMachineKind(strings.TrimSuffix(machine.InfrastructureRef.Kind, clusterv1.TemplateSuffix))
		sharedByDefault := spec.JoinToken == "" && onExistingHosts
		if spec.JoinToken == bootstrapv1.SharedJoinToken || sharedByDefault {
			names = append(names, "MachineDeployment "+deployments.Items[i].Name)
		}
	}
	for i := range pools.Items {
		if pools.Items[i].Spec.Template.Spec.Bootstrap.ConfigRef.Kind == bootstrapv1.KThreesConfigKind {
			names = append(names, "MachinePool "+pools.Items[i].Name)
		}
	}
	return names, nil
}
