package machines

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// Referenced reports whether the Cluster's spec.controlPlaneRef refers to the control plane.
func (g *Group) Referenced() bool {
	return clustersecret.CheckControlPlaneRef(g.Cluster, g.ControlPlane) == nil
}

// KeepWithCluster makes the Machines outlive the control plane. If that is deleted and the Cluster references a different one, it also
// removes their controller reference, so that the successor can adopt them.
func (w *Writer) KeepWithCluster(ctx context.Context) error {
	deleted := !w.ControlPlane.DeletionTimestamp.IsZero()
	handsOver := deleted && !w.Referenced()
	for _, name := range Names(w.Machines) {
		machine := w.Machines[name]
		releases := handsOver && metav1.GetControllerOf(machine) != nil
		unadopted := !deleted && !metav1.IsControlledBy(machine, w.ControlPlane)
		if safe := clustersecret.OwnedByCluster(machine, w.Cluster) && !releases; safe || unadopted {
			continue
		}
		kept := machine.DeepCopy()
		kept.OwnerReferences = slices.DeleteFunc(clustersecret.WithCluster(machine.OwnerReferences, w.Cluster), func(ref metav1.OwnerReference) bool {
			return releases && clustersecret.RefersTo(ref, w.ControlPlane.Name)
		})
		// The lock keeps a stale cache from undoing the successor's adoption.
		if err := w.Client.Patch(ctx, kept, client.MergeFromWithOptions(machine, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("leaving Machine %s to Cluster %s: %w", name, w.Cluster.Name, err)
		}
	}
	return nil
}

// ofAnyControlPlane reports whether a KThreesControlPlane of any name manages a server, or managed it last.
func ofAnyControlPlane(machine *clusterv1.Machine) bool {
	if controller := metav1.GetControllerOf(machine); controller != nil {
		return isControlPlane(controller)
	}
	_, labeled := machine.Labels[clusterv1.MachineControlPlaneNameLabel]
	return labeled
}

func isControlPlane(ref *metav1.OwnerReference) bool {
	kind := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind)
	return kind.Group == controlplanev1.GroupVersion.Group && kind.Kind == controlplanev1.KThreesControlPlaneKind
}
