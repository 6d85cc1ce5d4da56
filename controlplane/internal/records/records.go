// Package records stores the state that a control plane must not lose: its initialization, its known snapshots and its pending
// remediation. Each of these records is an annotation on the control plane and is backed up in a Secret, because kubectl replace
// can remove annotations or revert them to old values.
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
	"github.com/capk3s/capk3s/pkg/initialization"
)

// kind describes one annotation that is backed up in the Secret. Its value is treated as opaque text, and an empty value means
// that it is not set.
type kind struct {
	// The annotation field is the annotation key on the control plane, and the key field is the matching data key in the Secret.
	annotation, key string

	// compare, if set, returns a positive number if value a is newer than b, a negative number if it is older, and zero to let
	// the revision numbers decide. Set it if reverting the annotation could destroy data, because kubectl apply can revert a
	// single annotation without changing the revision.
	compare func(a, b string) int
}

var kinds = []kind{
	{annotation: controlplanev1.InitializedAnnotation, key: "initialization", compare: initialization.Compare},
	{annotation: controlplanev1.SnapshotsAnnotation, key: "snapshots"},
	{annotation: controlplanev1.RemediationInProgressAnnotation, key: "remediation"},
}

// revisionKey is the Secret's key for the revision.
const revisionKey = "revision"

// Data is the data of the records Secret. Nil means that the Secret does not exist.
type Data map[string][]byte

func (d Data) revision() int64 { return parseRevision(string(d[revisionKey])) }

func revisionOf(annotations map[string]string) int64 {
	return parseRevision(annotations[controlplanev1.RecordsRevisionAnnotation])
}

// parseRevision returns 0 for a missing or invalid revision. The limit of 62 bits leaves room to count up.
func parseRevision(text string) int64 {
	revision, err := strconv.ParseInt(text, 10, 62)
	if err != nil {
		return 0
	}
	return max(revision, 0)
}

// Agree reports whether the annotations and their backup in the Secret have the same revision and the same values.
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

// Merge returns a copy of the control plane's annotations in which stale values are replaced with those from the backup Secret.
//
// The Secret wins if its revision is higher, which means that the control plane object was replaced. Otherwise the annotations
// win. They can be newer because writing the Secret failed, because the Secret was deleted or restored from an old backup, or
// because a user or an older operator changed them.
func Merge(annotations map[string]string, stored Data) map[string]string {
	merged := make(map[string]string, len(annotations))
	maps.Copy(merged, annotations)
	replaced := stored.revision() > revisionOf(annotations)
	for _, k := range kinds {
		value, useStored := string(stored[k.key]), replaced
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

// Stamp sets the revision annotation in annotations, and returns the Secret data that backs them up. It increases the revision
// only if a backed-up value has changed. Unknown keys in the Secret are kept, because a newer operator may have added them.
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
