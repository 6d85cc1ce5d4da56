package hosted

import (
	"context"
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
)

// provisionedStatus has the fields of both Cluster API contracts. The API server prunes a field that a kind does not have.
const provisionedStatus = `{"status":{"ready":true,"initialization":{"provisioned":true}}}`

func infrastructureProvisioned(cluster *clusterv1.Cluster) bool {
	return !cluster.Spec.InfrastructureRef.IsDefined() || ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false)
}

// provisionInfrastructure sets the endpoint of the infrastructure cluster and marks it as provisioned, if the user has made the
// operator its manager. That is how a provider that cannot disable its load balancer is used with a hosted control plane. It waits
// for the initialization, because Cluster API copies an endpoint only once, and retries a failed connection only after 30 seconds.
func (r *Reconciler) provisionInfrastructure(ctx context.Context, s *scope) error {
	if s.servedUID == "" || !s.record.Served || infrastructureProvisioned(s.cluster) {
		return nil
	}
	ref := s.cluster.Spec.InfrastructureRef
	infrastructure, err := machines.ReadInfraObject(ctx, r.Client, r.APIReader, ref, s.cluster.Namespace)
	if infrastructure == nil || infrastructure.GetAnnotations()[clusterv1.ManagedByAnnotation] != controlplanev1.InfrastructureManager {
		return err
	}
	endpoint, err := json.Marshal(map[string]map[string]clusterv1.APIEndpoint{"spec": {"controlPlaneEndpoint": s.spec().ControlPlaneEndpoint}})
	if err == nil {
		err = r.Client.Patch(ctx, infrastructure, client.RawPatch(types.MergePatchType, endpoint))
	}
	if err == nil {
		err = r.Client.Status().Patch(ctx, infrastructure, client.RawPatch(types.MergePatchType, []byte(provisionedStatus)))
	}
	if err != nil {
		return fmt.Errorf("marking %s %s as provisioned: %w", ref.Kind, ref.Name, machines.WithRoleAdvice(err, ref.APIGroup))
	}
	return nil
}
