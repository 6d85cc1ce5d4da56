package cloud

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// provisionerName selects the [Provisioner] in a StorageClass.
const provisionerName = "sandbox.infrastructure.cluster.x-k8s.io/directory"

// The annotations by which the persistent volume controller delegates to an external provisioner.
const (
	provisionerAnnotation   = "volume.kubernetes.io/storage-provisioner"
	provisionedByAnnotation = "pv.kubernetes.io/provisioned-by"
)

// DefaultStorageClass returns a default StorageClass for the [Provisioner].
func DefaultStorageClass() *storagev1.StorageClass {
	return &storagev1.StorageClass{
		Name: "standard", Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"},
		Provisioner: provisionerName, AllowVolumeExpansion: new(true),
	}
}

// Provisioner provisions, expands and deletes volumes that are directories. Their size is not enforced.
//
// The volumes have the type local, because the kubelet does not apply fsGroup to the type hostPath.
type Provisioner struct {
	Client client.Client
	// Dir holds the volumes. Nodes must see it at the same path.
	Dir string
}

// SetupWithManager registers the controllers for claims and volumes.
func (p *Provisioner) SetupWithManager(mgr ctrl.Manager) error {
	return errors.Join(
		ctrl.NewControllerManagedBy(mgr).For(&corev1.PersistentVolumeClaim{}).Complete(reconcile.AsReconciler(p.Client, claims{p})),
		ctrl.NewControllerManagedBy(mgr).For(&corev1.PersistentVolume{}).Complete(reconcile.AsReconciler(p.Client, volumes{p})),
	)
}

type claims struct{ *Provisioner }

// Reconcile provisions or expands the volume of a claim.
func (p claims) Reconcile(ctx context.Context, claim *corev1.PersistentVolumeClaim) (ctrl.Result, error) {
	switch {
	case claim.Annotations[provisionerAnnotation] != provisionerName || !claim.DeletionTimestamp.IsZero():
	case claim.Spec.VolumeName == "":
		return ctrl.Result{}, p.provision(ctx, claim)
	case claim.Status.Phase == corev1.ClaimBound && claim.Spec.Resources.Requests.Storage().Cmp(*claim.Status.Capacity.Storage()) > 0:
		return ctrl.Result{}, p.expand(ctx, claim)
	}
	return ctrl.Result{}, nil
}

func (p *Provisioner) provision(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	class := &storagev1.StorageClass{}
	if err := p.Client.Get(ctx, client.ObjectKey{Name: ptr.Deref(claim.Spec.StorageClassName, "")}, class); err != nil {
		return err
	}
	name := "pvc-" + string(claim.UID)
	// Like the root of a new file system, the directory is writable only for root.
	dir := filepath.Join(p.Dir, name)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	// A local volume must have a node affinity. This one selects every node, like that of a cloud's disk within its zone.
	anyNode := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpExists}
	return client.IgnoreAlreadyExists(p.Client.Create(ctx, &corev1.PersistentVolume{
		Name: name, Annotations: map[string]string{provisionedByAnnotation: provisionerName},
		Spec: corev1.PersistentVolumeSpec{
			PersistentVolumeSource:        corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: dir}},
			Capacity:                      claim.Spec.Resources.Requests,
			AccessModes:                   claim.Spec.AccessModes,
			StorageClassName:              class.Name,
			PersistentVolumeReclaimPolicy: ptr.Deref(class.ReclaimPolicy, corev1.PersistentVolumeReclaimDelete),
			ClaimRef: &corev1.ObjectReference{
				APIVersion: "v1", Kind: "PersistentVolumeClaim", Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID,
			},
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
				NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{anyNode}}},
			}},
		},
	}))
}

func (p *Provisioner) expand(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	volume := &corev1.PersistentVolume{}
	if err := p.Client.Get(ctx, client.ObjectKey{Name: claim.Spec.VolumeName}, volume); err != nil {
		return err
	}
	volume.Spec.Capacity, claim.Status.Capacity = claim.Spec.Resources.Requests, claim.Spec.Resources.Requests
	if err := p.Client.Update(ctx, volume); err != nil {
		return err
	}
	return p.Client.Status().Update(ctx, claim)
}

type volumes struct{ *Provisioner }

// Reconcile deletes a released volume and its data, if its reclaim policy is Delete.
func (p volumes) Reconcile(ctx context.Context, volume *corev1.PersistentVolume) (ctrl.Result, error) {
	if volume.Annotations[provisionedByAnnotation] != provisionerName || volume.Status.Phase != corev1.VolumeReleased ||
		volume.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimDelete ||
		volume.Spec.Local == nil || filepath.Dir(volume.Spec.Local.Path) != p.Dir {
		return ctrl.Result{}, nil
	}
	if err := os.RemoveAll(volume.Spec.Local.Path); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, client.IgnoreNotFound(p.Client.Delete(ctx, volume))
}
