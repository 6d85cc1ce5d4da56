// Package records keeps a control plane's records in two places: in the annotations of the control plane object, and in a Secret
// of the cluster. kubectl replace can remove the annotations or revert them to old values, but does not affect the Secret.
//
// All readers use the annotations. [Store.Load] repairs them in memory at the start of a reconcile, and [Store.Save] writes both
// copies before the reconcile acts. A revision, which both copies carry, decides which one is current.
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

// kind describes one record. Its value is opaque text, and empty means that there is no record.
type kind struct {
	// annotation is the name of the record on the control plane, and key is its name in the Secret.
	annotation, key string

	// compare optionally orders two values, and is positive if a is later. A non-zero result overrides the revisions. A record needs
	// it if reverting the record is destructive, because kubectl apply can revert one annotation without changing the revision.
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

// Agree reports whether both copies have the same revision and the same records.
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

// Merge returns a copy of the annotations with the current value of every record.
//
// The Secret wins if its revision is higher, because the object was replaced. Otherwise the annotations win: the write of the
// Secret failed, the Secret was deleted or restored from an older backup, or a user or an older operator changed an annotation.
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

// Stamp sets the revision in the annotations that are about to be written, and returns the matching Secret data. The revision
// changes only if a record does. Keys that a newer operator added to the Secret are kept.
func Stamp(annotations map[string]string, stored Data, now time.Time) Data {
	revision := max(revisionOf(annotations), stored.revision())
	if !sameRecords(annotations, stored) {
		// Using the current time prevents the reuse of a revision after both copies were lost.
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
