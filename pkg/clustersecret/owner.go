package clustersecret

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Owner is the control plane, of any kind, that controls a cluster's Secrets. All fields except Supplied are required.
type Owner struct {
	// Object is the control plane object.
	Object client.Object

	// Kind is the kind of Object. It is a separate field because clients leave the TypeMeta of typed objects empty.
	Kind schema.GroupVersionKind

	// Supplied is the control plane's spec.suppliedSecrets.
	Supplied []controlplanev1.SuppliedSecret

	// ReadState reads the Cluster, the owner and the initialization state from the API server, without a cache.
	ReadState func(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (OwnerState, error)
}

// OwnerState is the state of a cluster and its control plane, as read from the API server. [Keeper.MayGenerate] uses it to decide
// whether keys may be generated.
type OwnerState struct {
	// Cluster is the Cluster as read from the API server.
	Cluster *clusterv1.Cluster

	// Object is the live control plane object with the owner's name.
	Object client.Object

	// Initialization is the cluster's initialization state. The phase NotStarted allows new keys to be generated, so
	// [Owner.ReadState] may return that phase only if no server uses the cluster's keys.
	Initialization initialization.State
}

// ControlPlaneOwner returns the Owner for a KThreesControlPlane.
func ControlPlaneOwner(controlPlane *controlplanev1.KThreesControlPlane) Owner {
	return Owner{
		Object:   controlPlane,
		Supplied: controlPlane.Spec.SuppliedSecrets,
		Kind:     controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesControlPlaneKind),
		ReadState: func(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (OwnerState, error) {
			facts, err := initialization.Read(ctx, reader, cluster, client.ObjectKeyFromObject(controlPlane))
			if err != nil {
				return OwnerState{}, err
			}
			return OwnerState{Cluster: facts.Cluster, Object: facts.ControlPlane, Initialization: initialization.Of(facts)}, nil
		},
	}
}

// CheckControlPlaneRef returns a [*refusal.Error] with reason ForeignCluster if the Cluster's spec.controlPlaneRef does not
// refer to the owner. The caller must then write nothing for that Cluster.
func (o Owner) CheckControlPlaneRef(cluster *clusterv1.Cluster) error {
	kind, name, ref := o.Kind.Kind, o.Object.GetName(), cluster.Spec.ControlPlaneRef
	switch {
	case o.Object.GetUID() == "":
		return fmt.Errorf("%s %s has no UID", kind, name)
	case ref.APIGroup == o.Kind.Group && ref.Kind == kind && ref.Name == name && cluster.Namespace == o.Object.GetNamespace():
		return nil
	case !ref.IsDefined():
		return refusal.New(controlplanev1.ForeignClusterReason, "Cluster %s has no spec.controlPlaneRef. Set that field to refer to this %s",
			cluster.Name, kind)
	}
	return refusal.New(controlplanev1.ForeignClusterReason, "Cluster %s references %s %s as its control plane, so this %s does not manage the cluster. "+
		"If that is unintended, correct the Cluster's spec.controlPlaneRef",
		cluster.Name, ref.Kind, ref.Name, kind)
}

// Reference returns a controller reference to the owner.
func (o Owner) Reference() metav1.OwnerReference { return *metav1.NewControllerRef(o.Object, o.Kind) }

// Controls reports whether a Secret's controller reference matches the owner, as defined by [Owner.Matches].
func (o Owner) Controls(secret *corev1.Secret) bool {
	return util.IsControlledBy(secret, o.Object, o.Kind.GroupKind())
}

// Matches reports whether a reference has the owner's group, kind and name. It ignores the API version, and also the UID,
// which changes when the owner is restored from a backup.
func (o Owner) Matches(ref metav1.OwnerReference) bool { return sameName(ref, o.Reference()) }

// isK3sControlPlane reports whether an owner reference points to a KThrees control plane. It checks the kind as well as the API
// group, because other providers use the same group.
func isK3sControlPlane(ref metav1.OwnerReference) bool {
	return groupKind(ref).Group == controlplanev1.GroupVersion.Group && strings.HasPrefix(ref.Kind, "KThrees")
}

// CheckControlPlaneRef returns an error if the Cluster's spec.controlPlaneRef does not reference the KThreesControlPlane. See
// [Owner.CheckControlPlaneRef].
func CheckControlPlaneRef(cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane) error {
	return ControlPlaneOwner(controlPlane).CheckControlPlaneRef(cluster)
}

// Reference returns a controller reference to a KThreesControlPlane.
func Reference(controlPlane *controlplanev1.KThreesControlPlane) metav1.OwnerReference {
	return ControlPlaneOwner(controlPlane).Reference()
}

// RefersTo reports whether ref references the KThreesControlPlane with the given name. The API version and the UID are not
// compared.
func RefersTo(ref metav1.OwnerReference, controlPlane string) bool {
	return ControlPlaneOwner(&controlplanev1.KThreesControlPlane{Name: controlPlane}).Matches(ref)
}
