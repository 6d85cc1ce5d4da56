package machines

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// DeleteUnclaimed deletes the KThreesConfigs and infrastructure machines that an interrupted [Writer.Create] left without a
// Machine. It deletes only objects whose owner reference has this control plane's UID. That spares objects restored from a
// backup, which have no owner references and whose Machine may not be restored yet.
func (w *Writer) DeleteUnclaimed(ctx context.Context) error {
	inNamespace := client.InNamespace(w.ControlPlane.Namespace)
	ours := client.MatchingLabels(w.Labels())
	configs := &bootstrapv1.KThreesConfigList{}
	if err := w.Client.List(ctx, configs, inNamespace, ours); err != nil {
		return fmt.Errorf("listing KThreesConfigs: %w", err)
	}
	var objects []client.Object
	for i := range configs.Items {
		objects = append(objects, &configs.Items[i])
	}
	if w.Template != nil {
		kind := w.Template.GroupVersionKind()
		kind.Kind = strings.TrimSuffix(kind.Kind, clusterv1.TemplateSuffix) + "List"
		infra := &unstructured.UnstructuredList{}
		infra.SetGroupVersionKind(kind)
		if err := w.Client.List(ctx, infra, inNamespace, ours); err != nil {
			return fmt.Errorf("listing %s: %w", kind.Kind, WithRoleAdvice(err, kind.Group))
		}
		for i := range infra.Items {
			objects = append(objects, &infra.Items[i])
		}
	}
	for _, object := range objects {
		if err := w.deleteUnclaimedObject(ctx, object); err != nil {
			return err
		}
	}
	return nil
}

func (w *Writer) deleteUnclaimedObject(ctx context.Context, object client.Object) error {
	if w.isReferenced(object) || !isUnclaimed(object, w.ControlPlane) {
		return nil
	}
	// The cache may not contain a Machine that was just created.
	err := w.APIReader.Get(ctx, client.ObjectKeyFromObject(object), &clusterv1.Machine{})
	if err == nil {
		return nil
	}
	if !apierrors.IsNotFound(err) {
		return fmt.Errorf("reading Machine %s: %w", object.GetName(), err)
	}
	if err := w.Client.Delete(ctx, object, client.Preconditions{UID: new(object.GetUID())}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("deleting %T %s, which has no Machine: %w", object, object.GetName(), err)
	}
	return nil
}

// isReferenced reports whether any Machine references the given KThreesConfig or infrastructure machine. Looking for a Machine
// with the same name is not enough, because cluster-api-k3s gave these objects names of their own.
func (w *Writer) isReferenced(object client.Object) bool {
	return len(w.Machines.Filter(func(machine *clusterv1.Machine) bool {
		return machine.Spec.Bootstrap.ConfigRef.Name == object.GetName() || machine.Spec.InfrastructureRef.Name == object.GetName()
	})) > 0
}

// isUnclaimed reports whether the control plane is an object's only owner, which means that no Machine has claimed it.
func isUnclaimed(object client.Object, controlPlane *controlplanev1.KThreesControlPlane) bool {
	return object.GetDeletionTimestamp().IsZero() &&
		metav1.GetControllerOf(object) == nil &&
		len(object.GetOwnerReferences()) == 1 &&
		object.GetOwnerReferences()[0].UID == controlPlane.UID
}
