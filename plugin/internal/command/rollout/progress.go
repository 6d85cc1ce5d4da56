package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

const onDeleteMessage = "The rollout strategy is OnDelete: an old Machine is replaced only when you delete it"

// rolloutState holds the data needed to compute the rollout progress of a control plane or a MachineDeployment.
//
// The object's status alone is not reliable. Right after a restart, it still reports a complete rollout, because the Machines'
// conditions have not been updated yet. Outdated Machines are therefore also detected by their creation time and their
// MachineSet.
type rolloutState struct {
	object             target.ConditionedObject
	version            string
	desired            int32
	observedGeneration int64
	onDelete           bool

	cluster *clusterv1.Cluster

	// topology is the Cluster whose spec.topology manages the object. It is nil if the object is not managed by a topology.
	topology *clusterv1.Cluster

	// paused is a message that names the paused object, or empty if neither the object nor its Cluster is paused.
	paused string

	// stopped says why an in-place rollout needs the user's attention, or is empty.
	stopped string

	// after is the effective rollout.after time, or zero if it is not set. Machines created before this time must be replaced
	// or restarted. The time may be in the future.
	after time.Time

	// reported holds the total, up-to-date and available replica counts from the object's status. The rollout is complete only
	// when all three equal the desired replica count.
	reported target.Replicas

	// sets holds a MachineDeployment's MachineSets. It is empty for a control plane.
	sets     []clusterv1.MachineSet
	machines []clusterv1.Machine

	// runsPods is true if Pods take the place of the Machines. They are missing if the user cannot list them.
	runsPods bool
	pods     []corev1.Pod

	// unreconciled says why a hosted control plane has no status, or is empty.
	unreconciled string
}

// rolloutCounts holds a rollout's counts of Machines or hosted Pods. Old includes those that are being deleted. Available counts
// only updated Machines or Pods.
type rolloutCounts struct {
	Desired   int32 `json:"desired"`
	Updated   int32 `json:"updated"`
	Available int32 `json:"available"`
	Old       int32 `json:"old"`
}

func (r *rolloutState) count() rolloutCounts {
	if r.runsPods {
		return r.countPods()
	}
	counts := rolloutCounts{Desired: r.desired}
	for i := range r.machines {
		machine := &r.machines[i]
		if localvolume.IsRetired(machine) {
			continue
		}
		if r.isOld(machine) {
			counts.Old++
			continue
		}
		counts.Updated++
		if conditions.IsTrue(machine, clusterv1.MachineAvailableCondition) {
			counts.Available++
		}
	}
	return counts
}

// countPods takes the counts from the status, because only the operator can compare a Pod with the spec. The status can lag behind
// rollout.after, so Pods that were created before that time also count as old.
func (r *rolloutState) countPods() rolloutCounts {
	var old int32
	for i := range r.pods {
		if r.pods[i].CreationTimestamp.Time.Before(r.after) || !r.pods[i].DeletionTimestamp.IsZero() {
			old++
		}
	}
	total := ptr.Deref(r.reported.Current, 0)
	old = max(old, total-ptr.Deref(r.reported.UpToDate, 0))
	return rolloutCounts{Desired: r.desired, Old: old, Updated: max(total-old, 0), Available: max(ptr.Deref(r.reported.Available, 0)-old, 0)}
}

func (r *rolloutState) isOld(machine *clusterv1.Machine) bool {
	started := inplace.LastStart(machine)
	if i := slices.IndexFunc(r.sets, func(set clusterv1.MachineSet) bool { return metav1.IsControlledBy(machine, &set) }); i >= 0 {
		if revisionOf(r.sets[i]) < revisionOf(*r.newestSet()) {
			return true
		}
		// For a MachineDeployment, Cluster API compares rollout.after with the creation time of the MachineSet, not of the
		// Machine.
		started = r.sets[i].CreationTimestamp.Time
	}
	return started.Before(r.after) || !machine.DeletionTimestamp.IsZero() || conditions.IsFalse(machine, clusterv1.MachineUpToDateCondition)
}

// newestSet returns the MachineSet with the highest revision, or nil if there is none.
func (r *rolloutState) newestSet() *clusterv1.MachineSet {
	if len(r.sets) == 0 {
		return nil
	}
	return new(slices.MaxFunc(r.sets, func(a, b clusterv1.MachineSet) int { return cmp.Compare(revisionOf(a), revisionOf(b)) }))
}

// revisionOf returns the revision annotation of a MachineSet, or 0 if the annotation is missing or invalid.
func revisionOf(set clusterv1.MachineSet) int {
	revision, _ := strconv.Atoi(set.Annotations[clusterv1.RevisionAnnotation])
	return revision
}

// waitsFor returns a message that explains what the rollout is waiting for, or "" if the rollout is complete.
func (r *rolloutState) waitsFor(now time.Time) string {
	if reason := cmp.Or(r.paused, r.stopped, r.waitsForTopology()); reason != "" {
		return reason
	}
	rollingOut := conditions.Get(r.object, clusterv1.RollingOutCondition)
	units := "Machines"
	if r.runsPods {
		units = "Pods"
	}
	staleCondition := rollingOut != nil && rollingOut.ObservedGeneration < r.object.GetGeneration()
	switch counts := r.count(); {
	case r.after.After(now):
		return "the rollout is scheduled for " + r.after.UTC().Format(time.RFC3339) + " (rollout.after)"
	case r.observedGeneration < r.object.GetGeneration() || staleCondition:
		return "the controller has not processed the latest spec yet"
	case conditions.GetReason(r.object, controlplanev1.RestoredCondition) == controlplanev1.RestoringReason:
		return "a snapshot is being restored"
	case counts.Updated < counts.Desired:
		return fmt.Sprintf("%d of %d %s have been updated", counts.Updated, counts.Desired, units)
	case counts.Available < counts.Desired:
		return fmt.Sprintf("%d of %d updated %s are available", counts.Available, counts.Desired, units)
	case counts.Old+counts.Updated > counts.Desired:
		return fmt.Sprintf("%d of %d %s are pending deletion", counts.Old+counts.Updated-counts.Desired, counts.Old+counts.Updated, units)
	case conditions.IsFalse(r.object, controlplanev1.ResourcesReadyCondition):
		// The operator cannot compare the Pods with a spec that it cannot apply, so it reports them as up to date.
		return "the operator cannot apply the spec yet"
	case r.runsPods && r.desired > 0 && !conditions.IsTrue(r.object, controlplanev1.AvailableCondition):
		return "the control plane is not available"
	case conditions.GetReason(r.object, controlplanev1.CertificatesAvailableCondition) == controlplanev1.CertificatesRotatingReason:
		return "the certificate authorities are being rotated"
	case conditions.IsTrue(r.object, clusterv1.RollingOutCondition),
		slices.ContainsFunc([]*int32{r.reported.Current, r.reported.UpToDate, r.reported.Available}, func(n *int32) bool { return ptr.Deref(n, 0) != r.desired }):
		return "the controller has not reported all " + units + " as updated and available yet"
	}
	return ""
}

// waitsForTopology returns a progress message while the topology controller has yet to apply the Cluster's latest spec.topology.
// It returns "" once the topology is applied, or if the object is not managed by a topology.
func (r *rolloutState) waitsForTopology() string {
	if r.topology == nil {
		return ""
	}
	reconciled := conditions.Get(r.topology, clusterv1.ClusterTopologyReconciledCondition)
	if reconciled == nil || reconciled.ObservedGeneration < r.topology.Generation {
		return fmt.Sprintf("the topology of Cluster %s has not been applied yet", r.topology.Name)
	}
	// During an upgrade, the TopologyReconciled condition stays false until the whole cluster is upgraded. Ignore the condition
	// once this control plane or MachineDeployment has the new version, so that its rollout does not wait for the others.
	upgrading := slices.Contains([]string{
		clusterv1.ClusterTopologyReconciledClusterUpgradingReason,
		clusterv1.ClusterTopologyReconciledMachineDeploymentsUpgradeDeferredReason,
		clusterv1.ClusterTopologyReconciledMachinePoolsUpgradeDeferredReason,
	}, reconciled.Reason)
	if reconciled.Status != metav1.ConditionTrue && (!upgrading || r.version != r.topology.Spec.Topology.Version) {
		return fmt.Sprintf("the topology of Cluster %s is not fully applied: %s", r.topology.Name, output.OneLine(reconciled.Message))
	}
	return ""
}

// detailConditions lists the conditions that can explain a slow or blocked rollout, each with its healthy status. "rollout
// status" prints the message of each condition that has a different status.
var detailConditions = []metav1.Condition{
	{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionFalse},
	{Type: clusterv1.ScalingUpCondition, Status: metav1.ConditionFalse},
	{Type: clusterv1.ScalingDownCondition, Status: metav1.ConditionFalse},
	{Type: clusterv1.RemediatingCondition, Status: metav1.ConditionFalse},
	{Type: controlplanev1.WaitingForConsentCondition, Status: metav1.ConditionFalse},
	{Type: controlplanev1.SpecValidCondition, Status: metav1.ConditionTrue},
	{Type: controlplanev1.ResourcesReadyCondition, Status: metav1.ConditionTrue},
	{Type: controlplanev1.TokenAvailableCondition, Status: metav1.ConditionTrue},
	{Type: controlplanev1.CertificatesAvailableCondition, Status: metav1.ConditionTrue},
	{Type: clusterv1.AvailableCondition, Status: metav1.ConditionTrue},
	{Type: clusterv1.MachinesReadyCondition, Status: metav1.ConditionTrue},
}

// details returns the condition messages that explain why the rollout is not complete, one line per element.
func (r *rolloutState) details() []string {
	if r.paused != "" {
		return nil // The conditions are not updated during a pause.
	}
	if r.stopped != "" {
		return nil // The other conditions repeat the cause.
	}
	if r.unreconciled != "" {
		return []string{r.unreconciled}
	}
	seen := output.SeenMessages{}
	var details []string
	add := func(obj conditions.Getter, conditionType string, unless metav1.ConditionStatus) {
		if c := conditions.Get(obj, conditionType); c != nil && c.Status != unless {
			details = append(details, seen.Next(c.Message)...)
		}
	}
	for _, healthy := range detailConditions {
		add(r.object, healthy.Type, healthy.Status)
	}
	if conditions.GetReason(r.object, controlplanev1.RestoredCondition) == controlplanev1.RestoringReason {
		add(r.object, controlplanev1.RestoredCondition, metav1.ConditionTrue)
	}
	// Include the newest MachineSet's ScalingUp condition message, because it is the only place where failed preflight checks are
	// reported.
	if set := r.newestSet(); set != nil {
		add(set, clusterv1.ScalingUpCondition, metav1.ConditionFalse)
	}
	// Add each Machine's Deleting message, because no other condition names the Pods that block a drain.
	for i := range r.machines {
		if c := conditions.Get(&r.machines[i], controlplanev1.MachineWaitingForConsentCondition); c != nil {
			// A control plane's conditions may already have this message.
			if message := output.OneLine(c.Message); !slices.ContainsFunc(details, func(d string) bool { return strings.Contains(d, message) }) {
				details = append(details, message)
			}
		} else if c := conditions.Get(&r.machines[i], clusterv1.MachineDeletingCondition); c != nil && c.Status == metav1.ConditionTrue && c.Message != "" {
			details = append(details, "Machine "+r.machines[i].Name+": "+output.OneLine(c.Message))
		}
	}
	if r.onDelete && r.count().Old > 0 {
		details = append(details, onDeleteMessage)
	}
	for i, detail := range details {
		details[i] = output.Unbulleted(detail)
	}
	return details
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }
