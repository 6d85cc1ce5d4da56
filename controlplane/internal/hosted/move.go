package hosted

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/annotations"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

// guardMove blocks clusterctl move unless the user allows it, because a move stops the servers, leaves the volume behind, and may
// change the Services' addresses. It reports whether it patched the control plane.
func (r *Reconciler) guardMove(ctx context.Context, cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesHostedControlPlane) (bool, error) {
	_, blocked := controlPlane.Annotations[clusterctlv1.BlockMoveAnnotation]
	allowed := controlPlane.Annotations[controlplanev1.AllowMoveAnnotation] == "true"
	// A move drops the status, and ends with resuming the Cluster. The permission is then used up.
	record, _ := initialization.Decode(controlPlane)
	moved := record != nil && controlPlane.Status.Selector == "" && record.Time.Before(&controlPlane.CreationTimestamp) &&
		!annotations.IsPaused(cluster, controlPlane)
	permissionUsed := allowed && moved
	blockMissing := !allowed && !blocked
	switch {
	case permissionUsed || blockMissing:
		return true, r.patch(ctx, controlPlane, func(c *controlplanev1.KThreesHostedControlPlane) {
			delete(c.Annotations, controlplanev1.AllowMoveAnnotation)
			metav1.SetMetaDataAnnotation(&c.ObjectMeta, clusterctlv1.BlockMoveAnnotation,
				"A move does not copy the volume or keep the addresses. Read https://github.com/capk3s/capk3s/blob/main/docs/hosted.md#move "+
					"before you set the annotation "+controlplanev1.AllowMoveAnnotation+"=true")
		})
	case allowed && blocked:
		return true, r.patch(ctx, controlPlane, func(c *controlplanev1.KThreesHostedControlPlane) {
			delete(c.Annotations, clusterctlv1.BlockMoveAnnotation)
		})
	}
	return false, nil
}
