// Package clustersecret manages the Secrets that a K3s cluster must not lose: their owner references, their labels, and the
// check that keys may be generated. Ownership decisions use only metadata, and only [Keeper.Replace] changes the data of an
// existing Secret.
package clustersecret

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	// conflictAttempts limits how often a metadata patch is attempted when it conflicts with other writers.
	conflictAttempts = 5

	// takeoverInterval is the minimum time between two replacements of the same Secret's controller reference, if a different
	// controller keeps setting that reference.
	takeoverInterval = 10 * time.Minute

	// leftoverRetry is the requeue delay while waiting for a deleted cluster's Secret to be garbage collected. The Secret watch
	// normally triggers a reconcile sooner.
	leftoverRetry = 20 * time.Second
)

// Takeovers remembers when a [Keeper] last took a Secret from a different controller by replacing its controller reference. This
// keeps the two controllers from overwriting each other in a tight loop. The zero value is ready to use, and safe for concurrent
// use.
type Takeovers struct {
	nextAllowed Memory[types.UID, time.Time]
}

// defaultTakeovers records when the controller reference of each Secret was last replaced. It is shared by all Keepers whose
// Takeovers field is nil.
var defaultTakeovers Takeovers

// Keeper manages the Secrets of one control plane. Set either Owner or ControlPlane. Annotations and Takeovers are optional.
type Keeper struct {
	// Client is used for cached reads and for writes.
	Client client.Client

	// APIReader bypasses the cache. It is used to confirm that a Secret does not exist, because the cache may be stale.
	APIReader client.Reader

	// Recorder records events on the owner.
	Recorder events.EventRecorder

	// Cluster is the Cluster that the Secrets belong to.
	Cluster *clusterv1.Cluster

	// Owner is the object that each Secret's controller owner reference points to.
	Owner Owner

	// ControlPlane is an alternative to the Owner field. If Owner is not set, each Secret's controller owner reference points to
	// this KThreesControlPlane.
	ControlPlane *controlplanev1.KThreesControlPlane

	// Now is the time of the reconcile.
	Now time.Time

	// Initialized is true if servers may already be using the cluster's keys. If it is false, the cluster is new, so the Keeper
	// does not adopt Secrets that are left over from a deleted cluster with the same name.
	Initialized bool

	// Annotations are set on the Secrets. An empty value removes the annotation.
	Annotations map[string]string

	// Takeovers records when the Keeper last replaced another object's controller reference on each Secret, to rate-limit such
	// replacements. It holds state across reconciles, so pass the same pointer every time. If it is nil, a process-wide instance
	// is used.
	Takeovers *Takeovers
}

// EffectiveOwner returns the object that becomes the controller of the Secrets. That is k.Owner if k.Owner.Object is set.
// Otherwise it is k.ControlPlane, converted to an [Owner].
func (k *Keeper) EffectiveOwner() Owner {
	if k.Owner.Object != nil {
		return k.Owner
	}
	return ControlPlaneOwner(k.ControlPlane)
}

// Read reads a Secret from the first reader that has it.
func Read(ctx context.Context, key client.ObjectKey, readers ...client.Reader) (*corev1.Secret, error) {
	secret := &corev1.Secret{}
	var err error
	for _, reader := range readers {
		if err = reader.Get(ctx, key, secret); !apierrors.IsNotFound(err) {
			break
		}
	}
	if err != nil {
		return nil, fmt.Errorf("reading Secret %s: %w", key.Name, err)
	}
	return secret, nil
}

// Get reads a Secret in the Cluster's namespace from the cache, and falls back to the API server on NotFound.
func (k *Keeper) Get(ctx context.Context, name string) (*corev1.Secret, error) {
	return Read(ctx, k.key(name), k.Client, k.APIReader)
}

// MayGenerate returns an error if it is not safe to generate new keys, because the cluster is paused, is being deleted, or is
// already initialized. It reads from the API server, not from the cache. The caller must also check that the Secret for the new
// keys does not exist.
func (k *Keeper) MayGenerate(ctx context.Context) error {
	owner := k.EffectiveOwner()
	live, err := owner.ReadState(ctx, k.APIReader, client.ObjectKeyFromObject(k.Cluster))
	if err != nil {
		return err
	}
	if err := owner.CheckControlPlaneRef(live.Cluster); err != nil {
		return err
	}
	why := ""
	switch {
	case live.Object.GetUID() != owner.Object.GetUID():
		why = "the " + owner.Kind.Kind + " was deleted and recreated"
	case !live.Object.GetDeletionTimestamp().IsZero() || !live.Cluster.DeletionTimestamp.IsZero():
		why = "the Cluster or its control plane is being deleted"
	case annotations.IsPaused(live.Cluster, live.Object):
		why = "the Cluster or its control plane is paused"
	case live.Initialization.Phase != initialization.NotStarted:
		why = "the cluster was already initialized (" + live.Initialization.Reason + ")"
	}
	if why != "" {
		return fmt.Errorf("cannot generate keys for Cluster %s: %s", k.Cluster.Name, why)
	}
	return nil
}

// Create creates a Secret with [controlplanev1.ManagedLabel]. If the Secret already exists, Create returns the existing Secret,
// and created is false.
func (k *Keeper) Create(ctx context.Context, name string, data map[string][]byte) (secret *corev1.Secret, created bool, err error) {
	secret = &corev1.Secret{
		Namespace: k.Cluster.Namespace, Name: name,
		Type: clusterv1.ClusterSecretType,
		Data: data,
	}
	k.setMetadata(secret, true)
	return k.create(ctx, secret)
}

func (k *Keeper) create(ctx context.Context, secret *corev1.Secret) (*corev1.Secret, bool, error) {
	name := secret.Name
	err := k.Client.Create(ctx, secret)
	if apierrors.IsAlreadyExists(err) {
		secret, err = Read(ctx, k.key(name), k.APIReader)
		return secret, false, err
	}
	if err != nil {
		return nil, false, fmt.Errorf("creating Secret %s: %w", name, err)
	}
	return secret, true, nil
}

// Check returns a [*refusal.Error] with reason ForeignSecret if a Secret belongs to a different cluster, including a deleted
// cluster with the same name.
func (k *Keeper) Check(secret *corev1.Secret) error {
	if !k.Initialized && IsMarked(secret) && k.isLeftOver(secret) {
		message := fmt.Sprintf("Waiting for the garbage collector to delete Secret %s, which belonged to a deleted cluster with the same name", secret.Name)
		if controller := metav1.GetControllerOf(secret); controller != nil && !k.EffectiveOwner().Matches(*controller) {
			message = fmt.Sprintf("Secret %s belongs to %s %s, which is not the control plane of this Cluster. "+
				"Either reference the Secret's owner in the Cluster's spec.controlPlaneRef, or give this Cluster a different name. "+
				"If you delete the owner instead, back up its Secrets first, because they will be deleted with it", secret.Name, controller.Kind, controller.Name)
		}
		return refusal.New(controlplanev1.ForeignSecretReason, "%s", message).RetryIn(leftoverRetry)
	}
	if other := secret.Labels[clusterv1.ClusterNameLabel]; other != "" && other != k.Cluster.Name {
		return refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s is labeled for a different cluster, %s. Do not delete the Secret, because it may hold the only copy of a key. "+
				"If it belongs to this cluster, correct the label %s. "+
				"Otherwise give this Cluster a different name", secret.Name, other, clusterv1.ClusterNameLabel)
	}
	return nil
}

// isLeftOver reports whether a Secret's owners show that it belongs to a deleted cluster with the same name. A Secret that the
// Cluster owns is not left over, even if a previous control plane still controls it.
func (k *Keeper) isLeftOver(secret *corev1.Secret) bool {
	owner, controller := k.EffectiveOwner(), metav1.GetControllerOf(secret)
	if metav1.IsControlledBy(secret, owner.Object) || OwnedByCluster(secret, k.Cluster) {
		return false
	}
	// The controller's name is not compared, because with a ClusterClass a recreated cluster gets a different control plane name.
	ofK3sControlPlane := controller != nil && isK3sControlPlane(*controller)
	ofOwnersKind := controller != nil && groupKind(*controller) == owner.Kind.GroupKind()
	return ofK3sControlPlane || ofOwnersKind || OwnedByPreviousCluster(secret, k.Cluster)
}

// EnsureMetadata patches a Secret's labels, annotations and owner references if they differ from the desired values, and returns
// the resulting Secret. It never changes the data.
//
// If a different controller owns the Secret, its reference is replaced at most once every ten minutes. If that controller claims
// the Secret again sooner, EnsureMetadata returns the unchanged Secret together with a [*refusal.Error].
func (k *Keeper) EnsureMetadata(ctx context.Context, secret *corev1.Secret) (*corev1.Secret, error) {
	return k.patchWithRetry(ctx, secret, false)
}

// Adopt is like [Keeper.EnsureMetadata], but also adds [controlplanev1.ManagedLabel]. Use it to take over a Secret from this
// operator's predecessor, cluster-api-k3s.
//
// The label allows later reconciles to overwrite the Secret's data, for example to renew a kubeconfig. An owner reference could
// not record that permission, because it does not survive a restore from a backup.
func (k *Keeper) Adopt(ctx context.Context, secret *corev1.Secret) (*corev1.Secret, error) {
	return k.patchWithRetry(ctx, secret, true)
}

func (k *Keeper) patchWithRetry(ctx context.Context, secret *corev1.Secret, mark bool) (*corev1.Secret, error) {
	for range conflictAttempts {
		kept, err := k.patchMetadata(ctx, secret, mark)
		if !apierrors.IsConflict(err) {
			return kept, err
		}
		if secret, err = Read(ctx, k.key(secret.Name), k.APIReader); err != nil {
			return nil, err
		}
	}
	return nil, fmt.Errorf("patching the metadata of Secret %s: %d attempts failed with a conflict", secret.Name, conflictAttempts)
}

func (k *Keeper) patchMetadata(ctx context.Context, secret *corev1.Secret, mark bool) (*corev1.Secret, error) {
	if err := k.Check(secret); err != nil {
		return nil, err
	}
	wanted := secret.DeepCopy()
	owners := k.setMetadata(wanted, mark)
	if equality.Semantic.DeepEqual(secret.ObjectMeta, wanted.ObjectMeta) {
		return secret, nil
	}
	takeovers := cmp.Or(k.Takeovers, &defaultTakeovers)
	if next, taken := takeovers.nextAllowed.Get(secret.UID, k.Now); taken && owners.takesOver {
		return secret, refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s has conflicting owners: %s keeps making itself the controller. Configure it not to set an owner reference on the Secret. "+
				"Do not delete the Secret, because the cluster uses its data",
			secret.Name, describe(owners.replaced)).RetryIn(next.Sub(k.Now))
	}
	if err := k.Client.Patch(ctx, wanted, client.MergeFromWithOptions(secret, client.MergeFromWithOptimisticLock{})); err != nil {
		return nil, fmt.Errorf("patching the metadata of Secret %s: %w", secret.Name, err)
	}
	if owners.takesOver {
		takeovers.nextAllowed.Set(secret.UID, k.Now.Add(takeoverInterval), k.Now, takeoverInterval)
	}
	if len(owners.replaced) > 0 {
		owner := k.EffectiveOwner()
		k.Recorder.Eventf(owner.Object, wanted, corev1.EventTypeNormal, "SecretOwnerReplaced", "Adopt",
			"Adopted Secret %s: it is now controlled by this %s instead of %s", secret.Name, owner.Kind.Kind, describe(owners.replaced))
	}
	return wanted, nil
}

// setMetadata sets the desired labels, annotations and owner references on a Secret, without writing it. If mark is true, it also
// adds [controlplanev1.ManagedLabel].
func (k *Keeper) setMetadata(secret *corev1.Secret, mark bool) referencePlan {
	// Even a user-supplied Secret gets the move and cluster name labels, because clusterctl move and the cache select by them.
	labels := map[string]string{clusterctlv1.ClusterctlMoveLabel: ""}
	if mark {
		labels[controlplanev1.ManagedLabel] = ""
	}
	maps.Copy(labels, secret.Labels)
	labels[clusterv1.ClusterNameLabel] = k.Cluster.Name
	secret.Labels = labels
	k.setAnnotations(secret)
	if !Owned(secret) {
		return referencePlan{}
	}
	owners := planReferences(secret.OwnerReferences, k.EffectiveOwner().Reference())
	secret.OwnerReferences = WithCluster(owners.wanted, k.Cluster)
	return owners
}

func (k *Keeper) setAnnotations(secret *corev1.Secret) {
	for key, value := range k.Annotations {
		if value == "" {
			delete(secret.Annotations, key)
			continue
		}
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, key, value)
	}
}

// Owned reports whether a Secret should have owner references to the control plane and the Cluster. That is true if the Secret has
// the type cluster.x-k8s.io/secret or [controlplanev1.ManagedLabel]. Any other Secret belongs to the user and is not deleted with
// the cluster.
func Owned(secret *corev1.Secret) bool {
	return secret.Type == clusterv1.ClusterSecretType || IsMarked(secret)
}

// IsMarked reports whether a Secret has [controlplanev1.ManagedLabel], which means that this operator wrote its data.
func IsMarked(secret *corev1.Secret) bool {
	_, ok := secret.Labels[controlplanev1.ManagedLabel]
	return ok
}

func describe(refs []metav1.OwnerReference) string {
	names := make([]string, len(refs))
	for i, ref := range refs {
		names[i] = ref.Kind + " " + ref.Name
	}
	return strings.Join(names, ", ")
}

func (k *Keeper) key(name string) client.ObjectKey {
	return client.ObjectKey{Namespace: k.Cluster.Namespace, Name: name}
}
