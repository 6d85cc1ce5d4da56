package clustersecret

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// referencePlan describes the change to a Secret's owner references.
type referencePlan struct {
	// wanted lists the owner references that the Secret should have.
	wanted []metav1.OwnerReference

	// replaced lists the controller references that are removed to make the control plane the Secret's controller.
	replaced []metav1.OwnerReference

	// takesOver is true if the Secret's current controller reference points to an object other than the control plane. It is
	// false if that reference points to the control plane and only its UID is stale.
	takesOver bool
}

// planReferences computes the owner references that make the control plane a Secret's only controller. It removes other
// controller references, stale references to the control plane, and references to any KThreesConfig. The remaining references
// keep their order.
func planReferences(current []metav1.OwnerReference, ours metav1.OwnerReference) referencePlan {
	var plan referencePlan
	present := func(uid types.UID) bool {
		return slices.ContainsFunc(plan.wanted, func(ref metav1.OwnerReference) bool { return ref.UID == uid })
	}
	for _, ref := range current {
		isOurs := ref.UID == ours.UID || sameName(ref, ours)
		switch {
		case present(ref.UID):
			// Drop a duplicate reference to the same owner.
		case util.HasExactOwnerRef([]metav1.OwnerReference{ref}, ours):
			// Keep the existing reference, including its blockOwnerDeletion value.
			plan.wanted = append(plan.wanted, ref)
		case isController(ref) && ref.UID != ours.UID:
			plan.replaced = append(plan.replaced, ref)
			plan.takesOver = plan.takesOver || !isOurs
		case !isOurs && groupKind(ref) != bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind).GroupKind():
			// Keep other owners, except KThreesConfigs. A KThreesConfig is deleted with its Machine, and deleting a Machine must
			// never cause the Secret to be garbage collected.
			plan.wanted = append(plan.wanted, ref)
		}
	}
	if !present(ours.UID) {
		plan.wanted = append(plan.wanted, ours)
	}
	return plan
}

func isController(ref metav1.OwnerReference) bool { return ptr.Deref(ref.Controller, false) }

// sameName reports whether two references have the same group, kind and name.
func sameName(a, b metav1.OwnerReference) bool {
	return groupKind(a) == groupKind(b) && a.Name == b.Name
}

func groupKind(ref metav1.OwnerReference) schema.GroupKind {
	return schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind()
}
