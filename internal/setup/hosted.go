package setup

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/cluster-api/feature"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/internal/eventlog"
)

// hostedRoleRetry is the interval at which the manager checks whether it has been granted the role for hosted control planes.
const hostedRoleRetry = 10 * time.Second

// addHostedController adds the controller for hosted control planes if its feature gate is enabled. The controller starts only
// when the manager has its permissions, because a cache that cannot sync would stop all other controllers too.
func addHostedController(mgr ctrl.Manager, o *options) error {
	if !feature.Gates.Enabled(hostedControlPlane) {
		return nil
	}
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		if waitForHostedRole(ctx, mgr.GetAPIReader(), o.namespace, hostedRoleRetry) != nil {
			return nil //nolint:nilerr // The manager is stopping.
		}
		return (&controlplanecontrollers.HostedReconciler{
			Client:           mgr.GetClient(),
			APIReader:        mgr.GetAPIReader(),
			Recorder:         eventlog.Recorder(mgr.GetEventRecorder("kthreeshostedcontrolplane"), mgr.GetLogger()),
			WatchFilterValue: o.watchFilter,
			PodOptions:       o.hosted,
		}).SetupWithManager(ctx, mgr, o.controllerFor(hostedControlPlaneKind))
	}))
}

// waitForHostedRole blocks until the manager can list hosted control planes and StatefulSets, or until ctx ends. It logs each
// different cause once.
func waitForHostedRole(ctx context.Context, reader client.Reader, namespace string, interval time.Duration) error {
	logged := ""
	return wait.PollUntilContextCancel(ctx, interval, true, func(ctx context.Context) (bool, error) {
		// Read only the metadata, because the first object may be undecodable.
		hosted := &metav1.PartialObjectMetadataList{}
		hosted.SetGroupVersionKind(controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesHostedControlPlaneKind + "List"))
		for _, list := range []client.ObjectList{hosted, &appsv1.StatefulSetList{}} {
			if err := reader.List(ctx, list, client.InNamespace(namespace), client.Limit(1)); err != nil {
				if err.Error() != logged {
					logged = err.Error()
					ctrl.LoggerFrom(ctx).Error(err, "Waiting for the permissions that the feature gate HostedControlPlane needs. "+
						"Apply hosted-control-plane-rbac.yaml from the release. "+
						"See https://github.com/capk3s/capk3s/blob/main/docs/installation.md#enable-hosted-control-planes")
				}
				return false, nil
			}
		}
		return true, nil
	})
}
