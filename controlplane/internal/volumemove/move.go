package volumemove

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
)

// A move has these writes, and can continue after each of them:
//
//  1. The volume gets the reclaim policy Retain. An annotation records its own policy.
//  2. The Secret [localvolume.MoveRecord] is created with the new volume.
//  3. The volume is deleted, and its finalizers are removed. Its claim is Lost for a moment.
//  4. The new volume is created, with the same name and claimRef.
//  5. The Secret is deleted.
//  6. The volume gets its own policy again, once Kubernetes has bound it.

// maxMoves limits the moves of one reconcile.
const maxMoves = 10

// changeVolumes makes the writes to the workload cluster. It first finishes an interrupted move, after which steps may be outdated.
func (s *scope) changeVolumes(ctx context.Context, interrupted bool, steps localvolume.Steps) error {
	if interrupted {
		return s.resumeMove(ctx)
	}
	var failure error
	for _, move := range steps.Moves[:min(len(steps.Moves), maxMoves)] {
		if err := s.move(ctx, move); err != nil {
			failure = fmt.Errorf("recreating PersistentVolume %s: %w", move.Name, err)
			break
		}
	}
	for _, name := range steps.Recreated {
		if err := s.restorePolicy(ctx, name); err != nil {
			return fmt.Errorf("restoring the reclaim policy of PersistentVolume %s: %w", name, err)
		}
	}
	return failure
}

// document is a PersistentVolume whose spec is not decoded. Parsing a hostile quantity can take minutes, and fields that this release
// does not know must survive.
type document struct {
	metav1.TypeMeta
	Metadata metav1.ObjectMeta          `json:"metadata"`
	Spec     map[string]json.RawMessage `json:"spec"`
	Status   struct {
		Phase corev1.PersistentVolumePhase `json:"phase,omitempty"`
	} `json:"status,omitzero"`
}

func (d *document) policy() (policy corev1.PersistentVolumeReclaimPolicy) {
	_ = json.Unmarshal(d.Spec["persistentVolumeReclaimPolicy"], &policy) // An invalid policy is not Retain.
	return policy
}

// newObject returns the volume for a request to create it.
func (d *document) newObject() (*unstructured.Unstructured, error) {
	created := document{Spec: d.Spec, Metadata: metav1.ObjectMeta{
		Name: d.Metadata.Name, Labels: d.Metadata.Labels, Annotations: d.Metadata.Annotations, OwnerReferences: d.Metadata.OwnerReferences,
	}}
	created.SetGroupVersionKind(localvolume.Kind)
	encoded, err := json.Marshal(created)
	if err != nil {
		return nil, err
	}
	object := &unstructured.Unstructured{}
	return object, object.UnmarshalJSON(encoded)
}

func volumeNamed(name string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(localvolume.Kind)
	object.SetName(name)
	return object
}

func (s *scope) readVolume(ctx context.Context, name string) (*document, error) {
	object := volumeNamed(name)
	if err := s.remote.Get(ctx, client.ObjectKey{Name: name}, object); err != nil {
		return nil, err
	}
	encoded, err := object.MarshalJSON()
	volume := &document{}
	if err != nil || json.Unmarshal(encoded, volume) != nil || volume.Metadata.Name != name || volume.Spec == nil {
		return nil, errors.New("the response is not the requested PersistentVolume")
	}
	return volume, nil
}

// setPolicy changes the reclaim policy under an optimistic lock. recorded is the value of the annotation, which nil removes.
func (s *scope) setPolicy(ctx context.Context, volume *document, policy corev1.PersistentVolumeReclaimPolicy, recorded *string) error {
	var patch struct {
		Metadata struct {
			ResourceVersion string             `json:"resourceVersion"`
			Annotations     map[string]*string `json:"annotations"`
		} `json:"metadata"`
		Spec struct {
			Policy corev1.PersistentVolumeReclaimPolicy `json:"persistentVolumeReclaimPolicy"`
		} `json:"spec"`
	}
	patch.Metadata.ResourceVersion = volume.Metadata.ResourceVersion
	patch.Metadata.Annotations = map[string]*string{controlplanev1.ReclaimPolicyAnnotation: recorded}
	patch.Spec.Policy = policy
	encoded, _ := json.Marshal(patch) // Strings can always be encoded.
	return s.remote.Patch(ctx, volumeNamed(volume.Metadata.Name), client.RawPatch(types.MergePatchType, encoded))
}

// move takes the first five steps.
func (s *scope) move(ctx context.Context, move localvolume.Move) error {
	volume, err := s.readVolume(ctx, move.Name)
	if err != nil {
		return err
	}
	if own := volume.policy(); own != corev1.PersistentVolumeReclaimRetain {
		if err := s.setPolicy(ctx, volume, corev1.PersistentVolumeReclaimRetain, new(string(own))); err != nil {
			return err
		}
		if volume, err = s.readVolume(ctx, move.Name); err != nil {
			return err
		}
	}
	if err := volume.pin(move.NewNode); err != nil {
		return err
	}
	object, err := volume.newObject()
	if err != nil {
		return err
	}
	// Admission and validation precede the check of the name, so AlreadyExists shows that the cluster accepts the new volume.
	if err := s.remote.Create(ctx, object, client.DryRunAll); client.IgnoreAlreadyExists(err) != nil {
		return err
	}
	encoded, err := json.Marshal(volume)
	if err != nil {
		return err
	}
	record := &corev1.Secret{Namespace: localvolume.MoveRecord.Namespace, Name: localvolume.MoveRecord.Name}
	record.Data = map[string][]byte{localvolume.MoveRecordKey: encoded}
	if err := s.remote.Create(ctx, record); err != nil {
		return err
	}
	if err := s.finishMove(ctx, record); err != nil {
		return err
	}
	s.Recorder.Eventf(s.controlPlane, volumeNamed(move.Name), corev1.EventTypeNormal, "VolumeMoved", "Restore",
		"Recreated PersistentVolume %s for Node %s, because host %s has kept its directory", move.Name, move.NewNode, move.Host)
	return nil
}

// pin changes the document into that of the volume's successor on a Node.
func (d *document) pin(node string) error {
	affinity := &corev1.VolumeNodeAffinity{}
	if err := json.Unmarshal(d.Spec["nodeAffinity"], affinity); err != nil {
		return errors.New("its nodeAffinity is invalid")
	}
	localvolume.Pin(affinity, node)
	d.Spec["nodeAffinity"], _ = json.Marshal(affinity) // Strings can always be encoded.
	if metav1.HasAnnotation(d.Metadata, localvolume.NodeAnnotation) {
		d.Metadata.Annotations[localvolume.NodeAnnotation] = node
	}
	d.Metadata.ManagedFields = nil
	return nil
}

func (s *scope) resumeMove(ctx context.Context) error {
	record := &corev1.Secret{}
	err := s.remote.Get(ctx, localvolume.MoveRecord, record)
	if err == nil {
		err = s.finishMove(ctx, record)
	}
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("finishing the move in Secret %s: %w", localvolume.MoveRecord, err)
	}
	return nil
}

// finishMove takes the steps from the third to the fifth.
func (s *scope) finishMove(ctx context.Context, record *corev1.Secret) error {
	successor := &document{}
	if json.Unmarshal(record.Data[localvolume.MoveRecordKey], successor) != nil || successor.policy() != corev1.PersistentVolumeReclaimRetain {
		return errors.New("it has no valid PersistentVolume. If the operator did not write it, delete it")
	}
	current, err := s.readVolume(ctx, successor.Metadata.Name)
	switch {
	case apierrors.IsNotFound(err):
		err = s.create(ctx, successor)
	case err != nil:
	case current.Metadata.UID != successor.Metadata.UID:
		// The successor exists.
	case current.policy() != corev1.PersistentVolumeReclaimRetain && current.Metadata.DeletionTimestamp.IsZero():
		// A different client has changed the policy, so the move starts again.
	default:
		if err = s.remove(ctx, current); err == nil {
			err = s.create(ctx, successor)
		}
	}
	if err != nil {
		return err
	}
	return client.IgnoreNotFound(s.remote.Delete(ctx, record, client.Preconditions{UID: &record.UID}))
}

// remove deletes a volume although it is bound. Kubernetes would add its finalizer again if that were removed first.
func (s *scope) remove(ctx context.Context, volume *document) error {
	metadata := &volume.Metadata
	unchanged := client.Preconditions{UID: &metadata.UID, ResourceVersion: &metadata.ResourceVersion}
	if err := s.remote.Delete(ctx, volumeNamed(metadata.Name), unchanged); err != nil {
		return client.IgnoreNotFound(err)
	}
	patch := fmt.Appendf(nil, `{"metadata":{"uid":%q,"finalizers":null}}`, metadata.UID)
	return client.IgnoreNotFound(s.remote.Patch(ctx, volumeNamed(metadata.Name), client.RawPatch(types.MergePatchType, patch)))
}

func (s *scope) create(ctx context.Context, volume *document) error {
	object, err := volume.newObject()
	if err != nil {
		return err
	}
	return s.remote.Create(ctx, object)
}

// restorePolicy takes the last step. A volume whose claim was deleted during the move stays retained.
func (s *scope) restorePolicy(ctx context.Context, name string) error {
	volume, err := s.readVolume(ctx, name)
	if err != nil {
		return client.IgnoreNotFound(err)
	}
	recorded, unfinished := volume.Metadata.Annotations[controlplanev1.ReclaimPolicyAnnotation]
	switch phase := volume.Status.Phase; {
	case !unfinished, phase == "", phase == corev1.VolumePending:
		return nil
	case phase == corev1.VolumeBound, phase == corev1.VolumeAvailable:
		return s.setPolicy(ctx, volume, corev1.PersistentVolumeReclaimPolicy(recorded), nil)
	}
	return s.setPolicy(ctx, volume, volume.policy(), nil)
}
