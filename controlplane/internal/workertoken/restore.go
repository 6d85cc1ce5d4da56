package workertoken

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

// skipRemediationValue is the value of the skip-remediation annotation during a restore. It distinguishes that annotation from one
// that a user or an in-place update has set.
const skipRemediationValue = "restore"

// restoreRecord returns the initialization record, which holds the state of a restore. It returns nil for a hosted control plane,
// which the operator never restores, and if the control plane or a valid record is missing.
func (r *Reconciler) restoreRecord(ctx context.Context, cluster *clusterv1.Cluster) (*initialization.Record, error) {
	ref := cluster.Spec.ControlPlaneRef
	if controlplanev1.IsKThreesHostedControlPlane(ref) {
		return nil, nil
	}
	controlPlane := &controlplanev1.KThreesControlPlane{}
	key := client.ObjectKey{Namespace: cluster.Namespace, Name: ref.Name}
	if err := r.Client.Get(ctx, key, controlPlane, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading %s %s: %w", ref.Kind, ref.Name, err)
	}
	// The control plane reports an invalid record, which must not keep a token from being extended or revoked.
	record, _ := initialization.Decode(controlPlane)
	return record, nil
}

// observeRestore returns the state after recording what may have removed the Node of a joined worker. record may be nil.
func (s state) observeRestore(machine *clusterv1.Machine, record *initialization.Record, now time.Time) state {
	if !s.Joined || !machine.DeletionTimestamp.IsZero() {
		s.Restoring = false
		s.RejoinUntil = time.Time{}
		return s
	}
	if !s.RejoinUntil.After(now) {
		s.RejoinUntil = time.Time{}
	}
	// Cluster API no longer reports a deleted Node once the cluster is unreachable, so keep the last observation.
	switch {
	case nodeIsFound(machine):
		s.NodeDeleted = false
	case nodeIsDeleted(machine) && !s.holdsRemediation():
		s.NodeDeleted = true
	}
	switch {
	case record == nil:
	case record.Restores():
		s.Restoring = !s.NodeDeleted
	case !isRestored(record):
		s.Restoring = false
	}
	return s
}

func isRestored(record *initialization.Record) bool {
	return record != nil && record.Restore != nil && record.Restore.Result == initialization.RestoreCompleted
}

func nodeIsFound(machine *clusterv1.Machine) bool {
	reasons := []string{clusterv1.MachineNodeReadyReason, clusterv1.MachineNodeNotReadyReason, clusterv1.MachineNodeReadyUnknownReason}
	return slices.Contains(reasons, conditions.GetReason(machine, clusterv1.MachineNodeReadyCondition))
}

// holdsRemediation reports whether a restore may have removed the Node, and the worker can still rejoin.
func (s state) holdsRemediation() bool { return s.Restoring || !s.RejoinUntil.IsZero() }

// observeNode returns the state after recording whether the restored cluster has the Node.
func (s state) observeNode(machine *clusterv1.Machine, exists bool, now time.Time) state {
	if s.Restoring {
		s.Restoring = false
		s.RejoinUntil = time.Time{}
		// The snapshot may have brought back a token that has not expired yet. Recording an expiry has it revoked again.
		s.Expires = now.Add(lifetime).UTC().Truncate(time.Second)
		if !exists {
			s.RejoinUntil = s.Expires
		}
	}
	// A MachineHealthCheck reads the Node from Cluster API's cache, so also wait until Cluster API has found it.
	if exists && !nodeIsDeleted(machine) {
		s.RejoinUntil = time.Time{}
	}
	return s
}

// followRestore returns the state after looking for the Machine's Node in the restored cluster. It gives a Node that has rejoined
// its provider ID, because some infrastructure providers set that only once.
func (r *Reconciler) followRestore(ctx context.Context, s *scope, current state) (state, error) {
	workload, err := r.workloadClient(ctx, s)
	if err != nil {
		return current, err
	}
	node, err := findNode(ctx, workload, s.machine)
	if err != nil {
		return current, err
	}
	hasRejoined := node != nil && !current.RejoinUntil.IsZero()
	if hasRejoined && node.Spec.ProviderID == "" {
		patch := client.MergeFrom(node.DeepCopy())
		node.Spec.ProviderID = s.machine.Spec.ProviderID
		if err := workload.Patch(ctx, node, patch); err != nil {
			return current, err
		}
	}
	return current.observeNode(s.machine, node != nil, s.now), nil
}

// findNode returns the Machine's Node, or nil if the workload cluster lacks it. It does not use the Machine's conditions, which may
// predate the restore.
func findNode(ctx context.Context, workload client.Reader, machine *clusterv1.Machine) (*corev1.Node, error) {
	if machine.Status.NodeRef.IsDefined() {
		node := &corev1.Node{}
		if err := workload.Get(ctx, client.ObjectKey{Name: machine.Status.NodeRef.Name}, node); err != nil {
			return nil, client.IgnoreNotFound(err)
		}
		return node, nil
	}
	// The Machine comes from a backup, so the name of its Node is unknown.
	nodes := &corev1.NodeList{}
	if err := workload.List(ctx, nodes); err != nil {
		return nil, err
	}
	for i := range nodes.Items {
		if node := &nodes.Items[i]; node.Spec.ProviderID == machine.Spec.ProviderID {
			return node, nil
		}
	}
	return nil, nil
}

// writeStateAndHold records the state, and holds or releases the Machine's remediation accordingly.
func (r *Reconciler) writeStateAndHold(ctx context.Context, s *scope, wanted state) error {
	if err := r.writeState(ctx, s, wanted); err != nil {
		return err
	}
	return r.holdRemediation(ctx, s.machine, wanted.holdsRemediation())
}

// holdRemediation sets or removes the annotation that keeps a MachineHealthCheck from replacing the Machine. A check does that as
// soon as the Node is missing, so the annotation must be set before the restored server starts.
func (r *Reconciler) holdRemediation(ctx context.Context, machine *clusterv1.Machine, hold bool) error {
	const key = clusterv1.MachineSkipRemediationAnnotation
	value, set := machine.Annotations[key]
	setByOthers := set && value != skipRemediationValue
	if setByOthers || set == hold {
		return nil
	}
	patch := client.MergeFromWithOptions(machine.DeepCopy(), client.MergeFromWithOptimisticLock{})
	if hold {
		metav1.SetMetaDataAnnotation(&machine.ObjectMeta, key, skipRemediationValue)
	} else {
		delete(machine.Annotations, key)
	}
	if err := r.Client.Patch(ctx, machine, patch); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("annotating Machine %s: %w", machine.Name, err)
	}
	return nil
}
