package controllers

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// snapshotControllerName identifies the controller that handles K3s' announcements of snapshots.
const snapshotControllerName = "etcdsnapshots"

// watchSnapshots returns a source that enqueues a control plane when its snapshots have changed.
//
// Each server announces its snapshots every ten minutes, even without a change. A separate controller lists them over the existing
// connection, because a reconcile of the control plane costs several times as much, and needs a TLS handshake.
func (r *Reconciler) watchSnapshots(mgr ctrl.Manager, options controller.Options) (_ source.Source, err error) {
	changed := make(chan event.TypedGenericEvent[client.ObjectKey])
	options, reconciler := isolation.Workers(mgr.GetLogger(), options, reconcile.Func(func(ctx context.Context, cluster ctrl.Request) (ctrl.Result, error) {
		if r.snapshotsChanged(ctx, cluster.NamespacedName) {
			select {
			case changed <- event.TypedGenericEvent[client.ObjectKey]{Object: cluster.NamespacedName}:
			case <-ctx.Done():
			}
		}
		return ctrl.Result{}, nil
	}))
	options.Reconciler = reconciler
	if r.announcements, err = controller.New(snapshotControllerName, mgr, options); err != nil {
		return nil, fmt.Errorf("setting up the %s controller: %w", snapshotControllerName, err)
	}
	return source.Channel(changed, handler.TypedEnqueueRequestsFromMapFunc(r.keyToControlPlane)), nil
}

// announcementWatcher returns the watch that enqueues a Cluster when one of its servers announces its snapshots.
func (r *Reconciler) announcementWatcher(cluster client.ObjectKey) clustercache.Watcher {
	return clustercache.NewWatcher(clustercache.WatcherOptions{
		Name: snapshotControllerName + "-nodes", Watcher: r.announcements, Kind: &corev1.Node{},
		EventHandler: enqueueAnnouncements(cluster),
	})
}

// enqueueAnnouncements delays each request by a second. The queue merges the requests of that time, which limits the lists that a
// cluster can cause.
func enqueueAnnouncements(cluster client.ObjectKey) handler.Funcs {
	return handler.Funcs{UpdateFunc: func(_ context.Context, e event.UpdateEvent, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) {
		if annotationsDiffer(e.ObjectOld, e.ObjectNew, snapshots.IsAnnouncement) {
			queue.AddAfter(ctrl.Request{NamespacedName: cluster}, time.Second)
		}
	}}
}

// snapshotsChanged reports whether a Cluster's snapshots differ from those that its control plane last listed. It returns true
// after any error, which the reconcile of the control plane then reports.
func (r *Reconciler) snapshotsChanged(ctx context.Context, key client.ObjectKey) bool {
	cluster := &clusterv1.Cluster{}
	controlPlane := &controlplanev1.KThreesControlPlane{}
	if r.Client.Get(ctx, key, cluster) != nil {
		return true
	}
	key.Name = cluster.Spec.ControlPlaneRef.Name
	state := r.states.Lookup(key)
	if state == nil || r.Client.Get(ctx, key, controlPlane) != nil {
		return true
	}
	listed, err := (&workload.Remote{Cluster: cluster, Cache: r.ClusterCache}).Snapshots(ctx, controlPlane)
	return err != nil || snapshots.Digest(listed) != state.snapshotDigest.Load()
}
