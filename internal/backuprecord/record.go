// Package backuprecord records the last backup of a cluster in an annotation of its control plane. The record has only times and
// fingerprints. The plugin writes it, and "status" and the operator's metrics compare it with the cluster.
//
// A backup calls [ReadKeys] before it collects the cluster's objects, and [Save] after each part has been written:
//
//	keys, err := backuprecord.ReadKeys(ctx, c, cluster)
//	...
//	err = backuprecord.Save(ctx, c, controlPlane, backuprecord.Record{KeysSavedAt: metav1.Now(), Keys: keys})
//	...
//	err = backuprecord.Save(ctx, c, controlPlane, backuprecord.Record{DataSavedAt: metav1.Now()})
package backuprecord

import (
	"context"
	"encoding/json"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// fieldOwner differs from kubectl's, whose fields Flux removes.
const fieldOwner = client.FieldOwner("clusterctl-k3s-backup")

// Record describes the last backup. The zero value means that none is recorded.
type Record struct {
	// KeysSavedAt is when a backup with Keys was written.
	KeysSavedAt metav1.Time `json:"keysSavedAt,omitzero"`
	Keys        Keys        `json:"keys,omitzero"`

	// DataSavedAt is when a backup last saved a snapshot off the servers, in a bucket or in a file. It is zero if none did.
	DataSavedAt metav1.Time `json:"dataSavedAt,omitzero"`
}

// Of returns the record of a control plane of any kind. An invalid annotation counts as no record, so that the next backup replaces it.
func Of(controlPlane metav1.Object) Record {
	var record Record
	if json.Unmarshal([]byte(controlPlane.GetAnnotations()[controlplanev1.BackupAnnotation]), &record) != nil {
		return Record{}
	}
	return record
}

// Annotate updates the record of a control plane in memory. A part of saved whose time is zero keeps its recorded value.
// Call it for the control plane inside a backup, so that a restored cluster has the record of that backup.
func Annotate(controlPlane metav1.Object, saved Record) error {
	record := Of(controlPlane)
	if !saved.KeysSavedAt.IsZero() {
		record.KeysSavedAt = saved.KeysSavedAt
		record.Keys = saved.Keys
	}
	if !saved.DataSavedAt.IsZero() {
		record.DataSavedAt = saved.DataSavedAt
	}
	value, err := json.Marshal(record)
	if err != nil {
		return fmt.Errorf("encoding the backup record: %w", err)
	}
	annotations := controlPlane.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	annotations[controlplanev1.BackupAnnotation] = string(value)
	controlPlane.SetAnnotations(annotations)
	return nil
}

// Save updates the record like [Annotate], in the management cluster. It reads the control plane again, and does not modify the
// argument. The backup is usable even if Save fails, for example because the user may not patch the control plane.
func Save(ctx context.Context, c client.Client, controlPlane client.Object, saved Record) error {
	kind, err := c.GroupVersionKindFor(controlPlane)
	if err != nil {
		return fmt.Errorf("recording the backup: %w", err)
	}
	live := &metav1.PartialObjectMetadata{}
	live.SetGroupVersionKind(kind)
	if err := c.Get(ctx, client.ObjectKeyFromObject(controlPlane), live); err != nil {
		return fmt.Errorf("recording the backup: reading %s %s: %w", kind.Kind, controlPlane.GetName(), err)
	}
	before := live.DeepCopy()
	if err := Annotate(live, saved); err != nil {
		return err
	}
	if err := c.Patch(ctx, live, client.MergeFrom(before), fieldOwner); err != nil {
		return fmt.Errorf("recording the backup in %s %s: %w", kind.Kind, controlPlane.GetName(), err)
	}
	return nil
}
