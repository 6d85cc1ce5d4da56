package machines

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/labels/format"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// OwnershipConflict returns the reason why the control plane must not manage the Cluster, or nil.
func (g *Group) OwnershipConflict() *refusal.Error {
	return cmp.Or(refusal.In(clustersecret.CheckControlPlaneRef(g.Cluster, g.ControlPlane)), g.noForeignMachines(), g.allAdoptable())
}

// hasOtherController reports whether a Machine is controlled by anything but a control plane of this name. A Machine without a
// controller was restored from a backup or created by the user, and can be adopted.
func (g *Group) hasOtherController(machine *clusterv1.Machine) bool {
	controller := metav1.GetControllerOf(machine)
	return controller != nil && !clustersecret.RefersTo(*controller, g.ControlPlane.Name)
}

// hasControlPlaneLabel reports whether a Machine is labeled with the control plane's name. Unlike an owner reference, this label
// survives a backup and restore.
func (g *Group) hasControlPlaneLabel(machine *clusterv1.Machine) bool {
	name, ok := machine.Labels[clusterv1.MachineControlPlaneNameLabel]
	// cluster-api-k3s sets the label to an empty value, so accept that too.
	matches := name == "" || format.MustEqualValue(g.ControlPlane.Name, name)
	return ok && matches
}

func (g *Group) noForeignMachines() *refusal.Error {
	if len(g.Foreign) == 0 {
		return nil
	}
	machine := g.Foreign.Oldest()
	controller := metav1.GetControllerOf(machine)
	if isControlPlane(controller) {
		return refusal.New(controlplanev1.ForeignMachinesReason, "Machine %s is controlled by %s %s, which Cluster %s does not reference. "+
			"Delete that control plane: its servers and keys are kept, and this control plane adopts them",
			machine.Name, controller.Kind, controller.Name, g.Cluster.Name)
	}
	return refusal.New(controlplanev1.ForeignMachinesReason, "Machine %s is controlled by %s %s. This control plane will make no changes "+
		"while Cluster %s has control plane Machines that belong to a different controller", machine.Name, controller.Kind, controller.Name, g.Cluster.Name)
}

// allAdoptable returns an error if the control plane cannot adopt one of the Machines that have no controller. It skips Machines
// that are labeled with this control plane's name, because they already belonged to it, and retired servers, which are never upgraded.
func (g *Group) allAdoptable() *refusal.Error {
	for _, name := range Names(g.Machines) {
		machine := g.Machines[name]
		if metav1.GetControllerOf(machine) != nil || g.hasControlPlaneLabel(machine) || localvolume.IsRetired(machine) {
			continue
		}
		if cause := adoptionObstacle(machine, g.ControlPlane.Spec.Version); cause != "" {
			return refusal.New(controlplanev1.AdoptionFailedReason, "Machine %s has no controller and cannot be adopted: %s", name, cause)
		}
	}
	return nil
}

// adoptionObstacle returns the reason why a control plane with the given K3s version cannot adopt a Machine, or "" if it can.
func adoptionObstacle(machine *clusterv1.Machine, version string) string {
	ref := machine.Spec.Bootstrap.ConfigRef
	isK3s := ref.APIGroup == bootstrapv1.GroupVersion.Group && ref.Kind == bootstrapv1.KThreesConfigKind
	if ref.IsDefined() && !isK3s {
		return fmt.Sprintf("its bootstrap configuration is a %s, not a KThreesConfig", ref.Kind)
	}
	if _, err := k3s.ParseVersion(machine.Spec.Version); err != nil {
		return "its spec.version is invalid: " + err.Error()
	}
	if _, err := k3s.ParseVersion(version); err != nil {
		return err.Error()
	}
	if k3s.SkipsMinor(machine.Spec.Version, version) || k3s.SkipsMinor(version, machine.Spec.Version) {
		return fmt.Sprintf("its version %s is more than one minor version away from the control plane's version %s", machine.Spec.Version, version)
	}
	return ""
}

// Adopt prepares Machines for adoption by removing their owner references to a deleted control plane with the same name. It also
// records an event for each Machine that is new to this control plane. [Writer.Sync] completes the adoption by setting the
// controller reference.
func (w *Writer) Adopt(ctx context.Context) error {
	unowned := w.Machines.Filter(func(m *clusterv1.Machine) bool { return !metav1.IsControlledBy(m, w.ControlPlane) })
	if len(unowned) == 0 {
		return nil
	}
	if err := w.confirmMayAdopt(ctx); err != nil {
		return err
	}
	for _, name := range Names(unowned) {
		if err := w.removeStaleOwnerReferences(ctx, unowned[name]); err != nil {
			return err
		}
		if !w.hasControlPlaneLabel(unowned[name]) {
			w.Event(name, corev1.EventTypeNormal, "Adopted", "Adopt", "Adopted Machine %s, which had no controller", name)
		}
	}
	return nil
}

// confirmMayAdopt reads the control plane from the API server, and returns an error if it was deleted or is being deleted. If a
// deleted control plane adopted Machines, the garbage collector would delete them.
func (w *Writer) confirmMayAdopt(ctx context.Context) error {
	current := &controlplanev1.KThreesControlPlane{}
	if err := w.APIReader.Get(ctx, client.ObjectKeyFromObject(w.ControlPlane), current); err != nil {
		return fmt.Errorf("reading KThreesControlPlane %s before it adopts Machines: %w", w.ControlPlane.Name, err)
	}
	if current.UID != w.ControlPlane.UID || !current.DeletionTimestamp.IsZero() {
		return fmt.Errorf("cannot adopt Machines: KThreesControlPlane %s was deleted or replaced", w.ControlPlane.Name)
	}
	return nil
}

// removeStaleOwnerReferences removes a Machine's references to earlier control planes of this name, because an object can have
// only one controller.
func (w *Writer) removeStaleOwnerReferences(ctx context.Context, machine *clusterv1.Machine) error {
	before := machine.DeepCopy()
	machine.OwnerReferences = slices.DeleteFunc(machine.OwnerReferences, func(ref metav1.OwnerReference) bool {
		return ref.UID != w.ControlPlane.UID && clustersecret.RefersTo(ref, w.ControlPlane.Name)
	})
	if len(machine.OwnerReferences) == len(before.OwnerReferences) {
		return nil
	}
	patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
	if err := w.Client.Patch(ctx, machine, patch); err != nil {
		return fmt.Errorf("removing stale owner references from Machine %s: %w", machine.Name, err)
	}
	return nil
}
