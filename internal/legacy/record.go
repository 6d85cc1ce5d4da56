package legacy

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// storedRecord is the JSON that v0.1.0 stored in [controlplanev1.InitializedAnnotation]. The CA fingerprints are omitted, because
// their format has not changed.
type storedRecord struct {
	Time    metav1.Time `json:"time"`
	Machine string      `json:"machine"`
	Anew    bool        `json:"anew"`

	// Token is the salted digest of the server token; see [TokenDigest]. Later releases drop this field when they rewrite the
	// annotation.
	Token string `json:"token"`
}

// storedRecordOf parses the initialization record annotation that v0.1.0 wrote. It returns false if the annotation is missing or
// a later release wrote it.
func storedRecordOf(controlPlane *controlplanev1.KThreesControlPlane) (storedRecord, bool) {
	var record storedRecord
	err := json.Unmarshal([]byte(controlPlane.Annotations[controlplanev1.InitializedAnnotation]), &record)
	return record, err == nil && record.Token != ""
}

// Record holds the values that are derived from an initialization record annotation written by v0.1.0. That release stored these
// values under different names, or not at all.
type Record struct {
	// Reinit is true if the first server was created to reinitialize a cluster that had already been initialized.
	Reinit bool

	// Served is true if the cluster may have been initialized, regardless of the control plane's status. v0.1.0 recorded
	// initialization only in the status, which is lost in a clusterctl move or a restore from backup. Either of these recreates
	// the object, so Served is true if the object is newer than its initialization record annotation.
	Served bool

	// Abandoned is true if the first server is being remediated and never initialized the cluster. v0.1.0 did not store this
	// value, so it is derived from [controlplanev1.RemediationInProgressAnnotation]. That annotation is removed once the
	// replacement Machine exists.
	Abandoned bool
}

// RecordOf derives a [Record] from the control plane's initialization record annotation. It returns the zero value unless v0.1.0
// wrote that annotation.
func RecordOf(controlPlane *controlplanev1.KThreesControlPlane) Record {
	stored, ok := storedRecordOf(controlPlane)
	if !ok {
		return Record{}
	}
	record := Record{Reinit: stored.Anew, Served: stored.Time.Before(&controlPlane.CreationTimestamp)}
	if !record.Served && !ptr.Deref(controlPlane.Status.Initialization.ControlPlaneInitialized, false) {
		record.Abandoned = isRemediated(controlPlane, stored.Machine)
	}
	return record
}

func isRemediated(controlPlane *controlplanev1.KThreesControlPlane, machine string) bool {
	var remediation struct {
		Machine string `json:"machine"`
	}
	err := json.Unmarshal([]byte(controlPlane.Annotations[controlplanev1.RemediationInProgressAnnotation]), &remediation)
	return err == nil && remediation.Machine == machine
}
