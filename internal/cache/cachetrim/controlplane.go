package cachetrim

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// ForControlPlane is the cache transform of a process that runs the control plane provider, alone or with the bootstrap provider.
// It trims Secrets and the objects of workers. It leaves the objects of servers unchanged.
func ForControlPlane(object any) (any, error) {
	switch o := object.(type) {
	case *corev1.Secret:
		object = controlPlaneSecret(o)
	case *clusterv1.Machine:
		if !util.IsControlPlaneMachine(o) {
			// Keep all conditions, because the patch that sets JoinTokenReady replaces the whole list.
			o.ManagedFields, o.Status.Deprecated, o.Status.NodeInfo, o.Status.Addresses = nil, nil, nil, nil
		}
	case *bootstrapv1.KThreesConfig:
		if belongsToWorker(o) {
			o.ManagedFields = nil
		}
	case *unstructured.Unstructured:
		// Workers' infrastructure machines are never read. They are cached only because servers use the same kind.
		if owner := metav1.GetControllerOfNoCopy(o); owner != nil && owner.Kind == "Machine" && belongsToWorker(o) {
			object = identityOf(o)
		}
	}
	return compact(object), nil
}

// identityOf returns an object with only the kind, name and version of the given one.
func identityOf(object *unstructured.Unstructured) *unstructured.Unstructured {
	trimmed := &unstructured.Unstructured{}
	trimmed.SetAPIVersion(shared(object.GetAPIVersion()))
	trimmed.SetKind(shared(object.GetKind()))
	trimmed.SetNamespace(shared(object.GetNamespace()))
	trimmed.SetName(object.GetName())
	trimmed.SetUID(object.GetUID())
	trimmed.SetResourceVersion(object.GetResourceVersion())
	return trimmed
}

// controlPlaneSecret omits the content of bootstrap data, which the control plane provider reads only from the API server. It
// keeps managed fields only where they show whether cluster-api-k3s wrote the data: on Secrets of Cluster API's type that this
// operator has not marked.
func controlPlaneSecret(secret *corev1.Secret) *corev1.Secret {
	// Require the format key as well, so that a token or a CA keeps its data even if it was given the label by mistake.
	if _, hasFormat := secret.Data[formatKey]; hasFormat && hasAnyLabel(secret, bootstrapv1.DataSecretLabel) {
		return omitContent(secret)
	}
	if secret.Type != clusterv1.ClusterSecretType || hasAnyLabel(secret, controlplanev1.ManagedLabel, bootstrapv1.JoinSecretLabel) {
		secret.ManagedFields = nil
	}
	return secret
}

// belongsToWorker reports whether a KThreesConfig or an infrastructure machine is labeled as part of a group of workers. A missing
// control plane label is not enough, because the objects of an adopted server get that label only after they are read.
func belongsToWorker(object metav1.Object) bool {
	return !hasAnyLabel(object, clusterv1.MachineControlPlaneLabel) &&
		hasAnyLabel(object, clusterv1.MachineDeploymentNameLabel, clusterv1.MachineSetNameLabel, clusterv1.MachinePoolNameLabel)
}

func hasAnyLabel(object metav1.Object, keys ...string) bool {
	labels := object.GetLabels()
	return slices.ContainsFunc(keys, func(key string) bool {
		_, found := labels[key]
		return found
	})
}
