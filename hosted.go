package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/cluster-api/feature"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/pkg/eventlog"
)

// hostedRoleRetry is the interval at which the manager checks whether it has been granted the role for hosted control planes.
const hostedRoleRetry = 10 * time.Second

func addHostedFlags(fs *pflag.FlagSet, o *controlplanecontrollers.HostedPodOptions) {
	fs.StringVar(&o.ImageRepository, "hosted-image-repository", controlplanecontrollers.DefaultHostedImageRepository,
		"The image of hosted servers, without a tag.")
	fs.StringVar(&o.ImagePullSecret, "hosted-image-pull-secret", "", "The name of a pull Secret for that image, in the namespace of each hosted control plane.")
	fs.StringVar(&o.PriorityClassName, "hosted-priority-class", "", "The PriorityClass of hosted servers.")
	fs.Var((*tolerations)(&o.Tolerations), "hosted-tolerations",
		"The taints that hosted servers tolerate, separated by commas, each as key=value:effect, or as key:effect for any value.")
	fs.StringSliceVar(&o.ServiceAnnotations, "hosted-service-annotations", nil,
		"The annotation keys that a hosted control plane may set on its Services. A key that ends in * allows all keys with that prefix.")
}

// tolerations is a flag that lists taints.
type tolerations []corev1.Toleration

// Type implements [pflag.Value].
func (*tolerations) Type() string { return "strings" }

// String implements [pflag.Value].
func (t *tolerations) String() string {
	taints := make([]string, len(*t))
	for i, toleration := range *t {
		taints[i] = (&corev1.Taint{Key: toleration.Key, Value: toleration.Value, Effect: toleration.Effect}).ToString()
	}
	return strings.Join(taints, ",")
}

// Set implements [pflag.Value].
func (t *tolerations) Set(list string) error {
	effects := []corev1.TaintEffect{corev1.TaintEffectNoSchedule, corev1.TaintEffectPreferNoSchedule, corev1.TaintEffectNoExecute}
	for _, taint := range strings.FieldsFunc(list, func(r rune) bool { return r == ',' }) {
		pair, effect, _ := strings.Cut(taint, ":")
		key, value, hasValue := strings.Cut(pair, "=")
		toleration := corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists, Value: value, Effect: corev1.TaintEffect(effect)}
		if len(validation.IsQualifiedName(key))+len(validation.IsValidLabelValue(value)) > 0 || !slices.Contains(effects, toleration.Effect) {
			return fmt.Errorf("%q is not a taint: write key=value:effect or key:effect, with one of the effects %v", taint, effects)
		}
		if hasValue {
			toleration.Operator = corev1.TolerationOpEqual
		}
		*t = append(*t, toleration)
	}
	return nil
}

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
		}).SetupWithManager(ctx, mgr, controller.Options{MaxConcurrentReconciles: o.concurrency})
	}))
}

// waitForHostedRole blocks until the manager can list hosted control planes and StatefulSets, or until ctx ends. It logs each
// different cause once.
func waitForHostedRole(ctx context.Context, reader client.Reader, namespace string, interval time.Duration) error {
	logged := ""
	return wait.PollUntilContextCancel(ctx, interval, true, func(ctx context.Context) (bool, error) {
		for _, list := range []client.ObjectList{&controlplanev1.KThreesHostedControlPlaneList{}, &appsv1.StatefulSetList{}} {
			if err := reader.List(ctx, list, client.InNamespace(namespace), client.Limit(1)); err != nil {
				if err.Error() != logged {
					logged = err.Error()
					ctrl.LoggerFrom(ctx).Error(err, "Waiting for the permissions that the feature gate HostedControlPlane needs. "+
						"Apply hosted-control-plane-rbac.yaml from the release. See docs/hosted.md")
				}
				return false, nil
			}
		}
		return true, nil
	})
}
