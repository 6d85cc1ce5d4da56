package volumehold

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	drainHook = controlplanev1.LocalVolumesHookAnnotation
	diskHook  = controlplanev1.DiskHookAnnotation
)

// facts is everything that a reconcile has read.
type facts struct {
	cluster *clusterv1.Cluster

	// protects is false if the Cluster is being deleted, or has the control plane of a different provider.
	protects bool

	// machines is sorted by [newestFirst].
	machines []*clusterv1.Machine

	// restoring is true during the restore of an etcd snapshot, which can lack volumes that the disks have.
	restoring bool

	// clusterUID is the recorded UID of the Namespace kube-system, or empty.
	clusterUID types.UID

	// neverServed is the name of a first or restored server that has not accepted requests, and so has no volumes. It may be empty.
	neverServed string

	observation
}

// desired is the state that a Machine must have.
type desired struct {
	drainHook, diskHook bool

	// claims is the value of [controlplanev1.LocalVolumesAnnotation]. Empty removes the annotation.
	claims string

	// hold says why the deletion waits, or is nil. It is not reported before the deletion, when the control plane owns the condition.
	hold *refusal.Error

	// witness is true if the Machine confirms that the records were current when the outage began. renews is true if it does not
	// do so yet, or only for an earlier stage of the outage.
	witness, renews bool
}

func newestFirst(a, b *clusterv1.Machine) int {
	return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
}

func has(machine *clusterv1.Machine, annotation string) bool {
	return metav1.HasAnnotation(machine.ObjectMeta, annotation)
}

// awaitsRelease reports whether a Machine is being deleted, and still has one of the hooks.
func awaitsRelease(machine *clusterv1.Machine) bool {
	return !machine.DeletionTimestamp.IsZero() && (has(machine, drainHook) || has(machine, diskHook))
}

func (f *facts) isProtected(machine *clusterv1.Machine) bool {
	return f.protects && localvolume.Protects(machine.Annotations)
}

func (f *facts) anyProtected() bool { return slices.ContainsFunc(f.machines, f.isProtected) }

func (f *facts) confirmsRecords(machine *clusterv1.Machine) bool {
	return localvolume.ConfirmsRecords(f.cluster, machine)
}

// witness returns the server whose status confirms the records during an outage, or nil. One is enough, and saves writes when many
// clusters become unreachable together.
func (f *facts) witness() *clusterv1.Machine {
	if f.responds || !f.protects {
		return nil
	}
	if i := slices.IndexFunc(f.machines, f.confirmsRecords); i >= 0 {
		return f.machines[i]
	}
	eligible := func(machine *clusterv1.Machine) bool {
		return util.IsControlPlaneMachine(machine) && !annotations.HasPaused(machine)
	}
	if i := slices.IndexFunc(f.machines, eligible); i >= 0 && f.useRecords {
		return f.machines[i]
	}
	return nil
}

// plan returns the desired state of a Machine.
func (f *facts) plan(machine *clusterv1.Machine, witness bool) desired {
	d := desired{witness: witness, renews: witness && !f.confirmsRecords(machine)}
	if !f.isProtected(machine) {
		return d
	}
	evidence := f.evidence(machine)
	// A snapshot, or a different cluster, can lack a Node or a volume that still exists.
	dataReplaced := f.restoring || f.differentCluster
	switch d.claims = localvolume.Recorded(machine); {
	case dataReplaced, f.claims != nil && !evidence.NodeMissing:
		d.claims = localvolume.UpdateRecord(d.claims, evidence.Listed, dataReplaced)
	case d.claims == "":
		d.claims = evidence.Listed
	}
	evidence.NodeMissing = evidence.NodeMissing && !dataReplaced
	isServer := util.IsControlPlaneMachine(machine)
	if machine.DeletionTimestamp.IsZero() {
		// A server must be drained and leave etcd although its disk is kept.
		d.drainHook = !isServer
		d.diskHook = true
		return d
	}
	if !awaitsRelease(machine) || !localvolume.NeedsConsent(machine) || machine.Name == f.neverServed {
		return d
	}

	advice := "The worker still counts as a replica, so it is not replaced in the meantime"
	if isServer {
		advice = "Its disk is kept, but the server leaves the cluster"
	}
	recorded := machine.DeepCopy()
	setAnnotation(recorded, controlplanev1.LocalVolumesAnnotation, d.claims, d.claims != "")
	d.hold = localvolume.Hold(recorded, evidence, advice)

	// Until the Node is drained, it can get a new volume. Cluster API skips the drain and its hook in some cases.
	drained := conditions.GetReason(machine, clusterv1.MachineDeletingCondition) == clusterv1.MachineDeletingWaitingForPreTerminateHookReason
	d.drainHook = d.hold != nil && has(machine, drainHook)
	d.diskHook = d.hold != nil || !drained
	return d
}
