package etcd

import (
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// hooks lists the pre-terminate hook annotations that keep a deleted Machine running until its etcd member is removed. The second
// one is set by cluster-api-k3s, and this provider must remove it from Machines that it has inherited.
var hooks = []string{controlplanev1.PreTerminateHookAnnotation, clusterv1.PreTerminateDeleteHookAnnotationPrefix}

// HasHook reports whether a Machine has the pre-terminate hook that protects its etcd member.
func HasHook(machine *clusterv1.Machine) bool {
	return slices.ContainsFunc(hooks, func(hook string) bool {
		_, found := machine.Annotations[hook]
		return found
	})
}

// RemoveHook removes the pre-terminate hook from a Machine in memory.
func RemoveHook(machine *clusterv1.Machine) {
	for _, hook := range hooks {
		delete(machine.Annotations, hook)
	}
}

// WaitsForHook reports whether only this provider's pre-terminate hook still blocks a Machine's deletion. That is the case once
// the Node is drained and all other controllers have removed their hooks. The hook for local volumes does not count, because a server
// leaves etcd although its disk is kept.
func WaitsForHook(machine *clusterv1.Machine) bool {
	if conditions.GetReason(machine, clusterv1.MachineDeletingCondition) != clusterv1.MachineDeletingWaitingForPreTerminateHookReason {
		return false
	}
	for annotation := range machine.Annotations {
		isOwn := slices.Contains(hooks, annotation) || annotation == controlplanev1.DiskHookAnnotation
		if strings.HasPrefix(annotation, clusterv1.PreTerminateDeleteHookAnnotationPrefix) && !isOwn {
			return false
		}
	}
	return true
}
