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
	// wanted is the resulting list of owner references.
	wanted []metav1.OwnerReference

	// replaced lists the controller references that are removed in favor of the control plane.
	replaced []metav1.OwnerReference

	// takesOver reports whether a replaced reference is to a foreign controller, and not just a stale UID of the control plane.
	takesOver bool
}

// planReferences makes ours the only controller reference. It removes stale references to the same control plane, references to
// any KThreesConfig, and other controller references. The remaining references keep their order.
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
			// Keep other owners, except KThreesConfigs: garbage collection of the Secret must never depend on one Machine.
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
