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

// references is how the owner references of a Secret must change.
type references struct {
	// wanted are the references afterwards.
	wanted []metav1.OwnerReference

	// replaced are the controller references that ours takes the place of.
	replaced []metav1.OwnerReference

	// takes reports whether one of the replaced references belongs to somebody else.
	takes bool
}

// planReferences puts ours in. References to older lives of our control plane, to any KThreesConfig and to another
// controller go, the others stay in their order.
func planReferences(current []metav1.OwnerReference, ours metav1.OwnerReference) references {
	var plan references
	present := func(uid types.UID) bool {
		return slices.ContainsFunc(plan.wanted, func(ref metav1.OwnerReference) bool { return ref.UID == uid })
	}
	for _, ref := range current {
		isOurs := ref.UID == ours.UID || sameName(ref, ours)
		switch {
		case present(ref.UID):
			// A second reference to the same owner.
		case util.HasExactOwnerRef([]metav1.OwnerReference{ref}, ours):
			// Whether it blocks the owner's deletion is left as it is.
			plan.wanted = append(plan.wanted, ref)
		case isController(ref) && ref.UID != ours.UID:
			plan.replaced = append(plan.replaced, ref)
			plan.takes = plan.takes || !isOurs
		case !isOurs && groupKind(ref) != bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind).GroupKind():
			// Garbage collection must never depend on the configuration of one machine.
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
