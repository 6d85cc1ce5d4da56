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

	// Token is the server token's [TokenDigest]. Only v0.1.0 wrote this field, so it identifies annotations from that release.
	Token string `json:"token"`
}

// storedRecordOf parses the [controlplanev1.InitializedAnnotation] that v0.1.0 wrote. It returns false if the annotation is
// missing or was written by a later release.
func storedRecordOf(controlPlane *controlplanev1.KThreesControlPlane) (storedRecord, bool) {
	var record storedRecord
	err := json.Unmarshal([]byte(controlPlane.Annotations[controlplanev1.InitializedAnnotation]), &record)
	return record, err == nil && record.Token != ""
}

// Record describes a cluster initialization that v0.1.0 started: whether it replaced an earlier cluster, whether it completed,
// and whether it was abandoned. Current releases store these facts in [controlplanev1.InitializedAnnotation]. v0.1.0 stored them
// differently or not at all, so [RecordOf] infers them.
type Record struct {
	// Reinit is true if this initialization replaces an earlier cluster that lost all of its servers.
	Reinit bool

	// Served is true if the cluster must be assumed to have served requests. The cluster then counts as initialized, whatever the
	// KThreesControlPlane's status says.
	//
	// v0.1.0 recorded the end of initialization only in the status. A clusterctl move or a restore from backup discards the
	// status. Served is therefore true if the KThreesControlPlane was moved or restored after v0.1.0 started the initialization.
	Served bool

	// Abandoned is true if the first server failed to initialize the cluster and is being remediated. It is derived from
	// [controlplanev1.RemediationInProgressAnnotation], so it becomes false again once the replacement Machine exists.
	Abandoned bool
}

// RecordOf returns the [Record] for a control plane that v0.1.0 initialized. It returns the zero value if
// [controlplanev1.InitializedAnnotation] is missing or was written by a later release.
func RecordOf(controlPlane *controlplanev1.KThreesControlPlane) Record {
	stored, ok := storedRecordOf(controlPlane)
	if !ok {
		return Record{}
	}
	// v0.1.0 wrote the time at which it chose the first server into InitializedAnnotation. If the KThreesControlPlane was created
	// after that time, a move or a restore has recreated it. The original status is then lost, so set Served.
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
