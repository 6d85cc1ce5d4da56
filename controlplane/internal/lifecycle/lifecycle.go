// Package lifecycle has the steps that begin and end the reconcile of a control plane of any kind, and the state that outlasts it.
package lifecycle

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/finalizers"
	"sigs.k8s.io/cluster-api/util/labels"
	"sigs.k8s.io/cluster-api/util/paused"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/backupmetrics"
)

// ControlPlane is a KThreesControlPlane or a KThreesHostedControlPlane.
type ControlPlane interface {
	paused.ConditionSetter

	GetObservedGeneration() int64
	SetObservedGeneration(int64)
}

// Start holds what [Start.Read] needs from a reconciler.
type Start struct {
	Client           client.Client
	Recorder         events.EventRecorder
	WatchFilterValue string

	// Forget is called if the control plane no longer exists, or belongs to a different shard.
	Forget func(deleted bool)

	// BeforePause runs even if the cluster is paused, and returns true to end the reconcile. It may be nil.
	BeforePause func(*clusterv1.Cluster) (bool, error)

	// WithoutCluster is called for a deleted control plane that no existing Cluster owns, and returns true if it has finished the
	// deletion. It may be nil.
	WithoutCluster func() (bool, error)
}

// Read reads a control plane, adds its finalizer and its Paused condition, and returns its Cluster. The Cluster is nil if the
// reconcile must end.
func (s Start) Read(ctx context.Context, key client.ObjectKey, controlPlane ControlPlane) (*clusterv1.Cluster, error) {
	// The watch filter is checked here, because the watches of related objects, such as Secrets, do not apply it.
	err := s.Client.Get(ctx, key, controlPlane)
	filtered := s.WatchFilterValue != "" && !labels.HasWatchLabel(controlPlane, s.WatchFilterValue)
	switch {
	case client.IgnoreNotFound(err) != nil:
		return nil, err
	case err != nil || filtered:
		s.Forget(err != nil)
		backupmetrics.Delete(key)
		return nil, nil
	}
	cluster, err := util.GetOwnerCluster(ctx, s.Client, metav1.ObjectMeta{Namespace: key.Namespace, OwnerReferences: controlPlane.GetOwnerReferences()})
	missing, deleted := apierrors.IsNotFound(err), !controlPlane.GetDeletionTimestamp().IsZero()
	unowned := err == nil && cluster == nil
	if deleted && (missing || unowned) && s.WithoutCluster != nil {
		if finished, err := s.WithoutCluster(); err != nil || finished {
			return nil, err
		}
	}
	switch {
	case missing && deleted:
		s.Recorder.Eventf(controlPlane, nil, corev1.EventTypeWarning, "ClusterMissing", "Delete",
			"The servers cannot be deleted because Cluster %s does not exist. Create the Cluster again with this control plane in spec.controlPlaneRef, then delete it",
			controlPlane.GetLabels()[clusterv1.ClusterNameLabel])
		return nil, nil
	case err != nil && !missing:
		return nil, fmt.Errorf("reading the Cluster of control plane %s: %w", key.Name, err)
	case cluster == nil:
		// A new or restored control plane has no owner Cluster until Cluster API sets the reference.
		return nil, s.reportUnowned(ctx, controlPlane)
	}
	if added, err := finalizers.EnsureFinalizer(ctx, s.Client, controlPlane, controlplanev1.Finalizer); err != nil || added {
		return nil, err
	}
	if s.BeforePause != nil {
		if end, err := s.BeforePause(cluster); err != nil || end {
			return nil, err
		}
	}
	if err := s.reportPause(ctx, controlPlane, annotations.IsPaused(cluster, controlPlane)); err != nil {
		return nil, err
	}
	if isPaused, requeue, err := paused.EnsurePausedCondition(ctx, s.Client, cluster, controlPlane); err != nil || isPaused || requeue {
		return nil, err
	}
	return cluster, nil
}

// PatchStatus patches an object's status with an optimistic lock, so that concurrent updates are never mixed. A deleted object is
// not an error.
func PatchStatus(ctx context.Context, c client.Client, before, after client.Object) error {
	if err := c.Status().Patch(ctx, after, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("writing the status of %s: %w", after.GetName(), err)
	}
	return nil
}
