package initialization

import (
	"encoding/json"
	"errors"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/legacy"
)

// Record is the persistent initialization state of a cluster. It is stored in a control plane annotation, because backups and
// clusterctl move drop the status. It never contains anything derived from the token.
type Record struct {
	// Time is when a Machine was chosen to initialize the cluster.
	Time metav1.Time `json:"time"`

	// Machine is the name of the Machine that initializes the cluster. It is empty for a cluster adopted from cluster-api-k3s.
	Machine string `json:"machine,omitempty"`

	// Served reports that the control plane has responded at least once, so the cluster has data to lose.
	Served bool `json:"served,omitempty"`

	// Abandoned reports that the operator decided to replace Machine before the control plane first responded. After that
	// Machine is deleted, a new Machine may initialize the cluster.
	Abandoned bool `json:"abandoned,omitempty"`

	// Reinit reports that this record replaced the record of an earlier initialization.
	Reinit bool `json:"reinit,omitempty"`

	// ClusterUID is the UID of the workload cluster's kube-system Namespace. A different UID means that the cluster has lost its
	// data.
	ClusterUID types.UID `json:"clusterUID,omitempty"`

	// Network holds the values of the Cluster's spec.clusterNetwork that the first server was created with. Later changes to the
	// Cluster do not affect the servers. It is empty if the cluster was created by a release that ignored spec.clusterNetwork.
	Network controlplanev1.InheritedNetwork `json:"network,omitzero"`

	// Certificates holds the fingerprints of the CAs' public keys, keyed by purpose, and the servers' CA hash.
	Certificates map[string]string `json:"certificates,omitempty"`

	// FormerCAs lists the Machines that started before the last CA rotation. They still use the previous CAs and must be
	// replaced.
	FormerCAs []string `json:"formerCAs,omitempty"`

	// Restore is the last snapshot restore request that was accepted or refused, or nil if there was none.
	Restore *Restore `json:"restore,omitempty"`

	// Verified is the validated restore request for which running servers are being deleted, or nil. It is written before the
	// first deletion, because the remaining servers may then be unable to list the snapshot.
	Verified *Restore `json:"verified,omitempty"`
}

var errInvalidRecord = errors.New("annotation " + controlplanev1.InitializedAnnotation + " is not a valid initialization record")

// GaveUp reports whether the first server was abandoned and its Machine is deleted (nil) or being deleted. A late response from
// that server then does not count as initialization. An abandoned Machine that is not being deleted can still initialize the
// cluster, which happens if the operator stopped before deleting it.
func (r *Record) GaveUp(machine *clusterv1.Machine) bool {
	return r.Abandoned && !r.Served && (machine == nil || !machine.DeletionTimestamp.IsZero())
}

// RecordOf returns a control plane's initialization record, or nil if the annotation is not set.
func RecordOf(controlPlane *controlplanev1.KThreesControlPlane) (*Record, error) {
	value := controlPlane.Annotations[controlplanev1.InitializedAnnotation]
	if value == "" {
		return nil, nil
	}
	record := &Record{}
	if err := json.Unmarshal([]byte(value), record); err != nil {
		return nil, errInvalidRecord
	}
	old := legacy.RecordOf(controlPlane)
	record.Reinit, record.Served, record.Abandoned = record.Reinit || old.Reinit, record.Served || old.Served, record.Abandoned || old.Abandoned
	return record, nil
}

// Annotation encodes the record as the value of [controlplanev1.InitializedAnnotation].
func (r *Record) Annotation() (string, error) {
	value, err := json.Marshal(r)
	if err != nil {
		return "", fmt.Errorf("encoding the initialization record: %w", err)
	}
	return string(value), nil
}
