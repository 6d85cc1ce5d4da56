// Package records stores the state that a control plane must not lose: its initialization, its secrets encryption, its known snapshots
// and their folder, its pending remediation, its token rotation, its in-place update and its last backup. Each record is an annotation on the
// control plane and is backed up in a Secret, because kubectl replace can remove annotations or revert them to old values.
//
// All readers use the annotations. [Store.Load] repairs them in memory at the start of a reconcile, and [Store.Save] writes both
// copies before the reconcile makes any other change. Both copies carry a revision number that shows which one is newer.
//
// To add a record, define its annotation and add it to [kinds].
package records

import (
	"maps"
	"strconv"
	"time"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/initialization"
)

// kind describes one control plane annotation that is backed up in a Secret. An empty value is the same as a missing annotation.
type kind struct {
	// annotation is the name of the annotation on the KThreesControlPlane. key is the data key under which the backup Secret
	// stores a copy of the annotation's value.
	annotation, key string

	// compare orders two values of the annotation by their content. It returns a positive number if a is newer than b, a negative
	// number if a is older, and zero if the order is unknown. It may be nil.
	//
	// Set compare if acting on an outdated value could lose data. Without it, [Merge] relies on the revision number, which is a
	// separate annotation. kubectl apply can revert a value and leave the revision number unchanged, so the outdated value would
	// look current.
	compare func(a, b string) int
}

var kinds = []kind{
	{annotation: controlplanev1.InitializedAnnotation, key: "initialization", compare: initialization.Compare},
	{annotation: controlplanev1.SecretsEncryptionAnnotation, key: "secrets-encryption", compare: comparePresence},
	{annotation: controlplanev1.SnapshotsAnnotation, key: "snapshots"},
	{annotation: controlplanev1.SnapshotFolderAnnotation, key: "snapshot-folder", compare: comparePresence},
	{annotation: controlplanev1.EmptiedAnnotation, key: "emptied"},
	{annotation: controlplanev1.RemediationInProgressAnnotation, key: "remediation"},
	{annotation: controlplanev1.TokenRotationAnnotation, key: "token-rotation", compare: rotation.Compare},
	{annotation: controlplanev1.InPlaceUpdateAnnotation, key: "in-place-update"},
	{annotation: controlplanev1.BackupAnnotation, key: "backup"},
}

// comparePresence orders the values of a record that is never removed: any value is newer than none.
func comparePresence(a, b string) int { return min(len(a), 1) - min(len(b), 1) }

// revisionKey is the data key under which the backup Secret stores its revision number.
const revisionKey = "revision"

// Data is the content of the Secret that backs up the control plane's annotations. It is nil if the Secret does not exist.
type Data map[string][]byte

func (d Data) revision() int64 { return parseRevision(string(d[revisionKey])) }

func revisionOf(annotations map[string]string) int64 {
	return parseRevision(annotations[controlplanev1.RecordsRevisionAnnotation])
}

// parseRevision parses a revision number, and returns 0 if it is missing or invalid. It accepts only 62 bits, so that
// incrementing the result cannot overflow.
func parseRevision(text string) int64 {
	revision, err := strconv.ParseInt(text, 10, 62)
	if err != nil {
		return 0
	}
	return max(revision, 0)
}

// Agree reports whether the control plane's annotations match their backup in the Secret, including the revision number.
func Agree(annotations map[string]string, stored Data) bool {
	return revisionOf(annotations) == stored.revision() && sameRecords(annotations, stored)
}

func sameRecords(annotations map[string]string, stored Data) bool {
	for _, k := range kinds {
		if annotations[k.annotation] != string(stored[k.key]) {
			return false
		}
	}
	return true
}

// Merge returns a copy of the control plane's annotations, with stale values replaced by those from the backup Secret.
//
// Merge normally keeps the values from the object that has the higher revision number. After kubectl replace, that is the Secret.
// In a tie, the control plane wins.
func Merge(annotations map[string]string, stored Data) map[string]string {
	merged := make(map[string]string, len(annotations))
	maps.Copy(merged, annotations)
	// A difference alone does not make the control plane's annotations stale, because the backup Secret can be the outdated copy.
	// Writing the Secret may have failed, or the Secret may have been deleted or restored from an old backup. A user or an older
	// release of the operator may also have changed the annotations without updating the Secret.
	replaced := stored.revision() > revisionOf(annotations)
	for _, k := range kinds {
		value := string(stored[k.key])
		useStored := replaced
		// Some values, such as the initialization record, can be ordered by their content. That order overrides the revision
		// numbers.
		if k.compare != nil && value != annotations[k.annotation] {
			if order := k.compare(value, annotations[k.annotation]); order != 0 {
				useStored = order > 0
			}
		}
		switch {
		case !useStored:
		case value == "":
			delete(merged, k.annotation)
		default:
			merged[k.annotation] = value
		}
	}
	return merged
}

// Stamp returns the new data for the backup Secret, given the control plane's annotations and the Secret's current data. It also
// sets the revision number in the annotations map, so that the control plane and the Secret get the same number. The number
// increases whenever a backed-up value changes.
func Stamp(annotations map[string]string, stored Data, now time.Time) Data {
	revision := max(revisionOf(annotations), stored.revision())
	if !sameRecords(annotations, stored) {
		// Base the revision on the current time, so that it keeps increasing even if both the annotations and the Secret were
		// lost.
		revision = max(revision+1, now.Unix())
	}
	if revision == 0 {
		return stored
	}
	text := strconv.FormatInt(revision, 10)
	annotations[controlplanev1.RecordsRevisionAnnotation] = text
	data := make(Data, len(kinds)+1)
	// Keep unknown keys, because a newer operator may have added them to the Secret.
	maps.Copy(data, stored)
	data[revisionKey] = []byte(text)
	for _, k := range kinds {
		delete(data, k.key)
		if value := annotations[k.annotation]; value != "" {
			data[k.key] = []byte(value)
		}
	}
	return data
}
