package legacy

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// storedRecord is v0.1.0's value of [controlplanev1.InitializedAnnotation], without the fingerprints, whose form is unchanged.
type storedRecord struct {
	Time    metav1.Time `json:"time"`
	Machine string      `json:"machine"`
	Anew    bool        `json:"anew"`

	// Token is the [TokenDigest] of the server token. Later releases drop it when they write the record.
	Token string `json:"token"`
}

// storedRecordOf returns v0.1.0's initialization record. It returns false if the record is missing or a later release wrote it.
func storedRecordOf(controlPlane *controlplanev1.KThreesControlPlane) (storedRecord, bool) {
	var record storedRecord
	err := json.Unmarshal([]byte(controlPlane.Annotations[controlplanev1.InitializedAnnotation]), &record)
	return record, err == nil && record.Token != ""
}

// Record holds the fields of the initialization record that v0.1.0 named differently or did not store.
type Record struct {
	// Reinit reports that the cluster had been initialized before.
	Reinit bool

	// Served reports that the cluster may have been initialized although its status does not say so. v0.1.0 kept that fact only in the
	// status, which a move or a restore drops. Both are detected by a creation timestamp that is later than the time in the record.
	Served bool

	// Abandoned reports that the first server is being remediated before it initialized the cluster. v0.1.0 derived this from the
	// remediation record, which is removed once the replacement exists.
	Abandoned bool
}

// RecordOf translates the initialization record of v0.1.0. It returns the zero value for any other record.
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
