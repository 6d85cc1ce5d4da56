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

// Record is what is written down about the initialization of a cluster: the value of an annotation of its
// KThreesControlPlane, which survives backups and moves that drop every status. It never holds a trace of the token.
type Record struct {
	// Time at which the role to initialize the cluster was assigned.
	Time metav1.Time `json:"time"`

	// Machine is the name of the Machine that has the role. It is empty for a cluster that was taken over.
	Machine string `json:"machine,omitempty"`

	// Served reports that the control plane answered once. From then on the cluster has data to lose.
	Served bool `json:"served,omitempty"`

	// Abandoned reports that the Machine was given up before it served: once it is gone, another one may initialize
	// the cluster.
	Abandoned bool `json:"abandoned,omitempty"`

	// Reinit reports that there was a record before this one.
	Reinit bool `json:"reinit,omitempty"`

	// ClusterUID is that of the Namespace kube-system. A cluster that answers with another one has lost its data.
	ClusterUID types.UID `json:"clusterUID,omitempty"`

	// Network has the values of the Cluster's spec.clusterNetwork that the first server got. Later changes of the Cluster do
	// not reach the servers. It is empty for clusters from before the operator used that field.
	Network controlplanev1.InheritedNetwork `json:"network,omitzero"`

	// Certificates are the fingerprints of the CAs' public keys, by the purpose of the CA, and the servers' CA hash.
	Certificates map[string]string `json:"certificates,omitempty"`

	// FormerCAs are the Machines whose servers were started before the cluster was given the CAs in Certificates by a
	// rotation. They use the former ones, and are to be replaced.
	FormerCAs []string `json:"formerCAs,omitempty"`

	// Restore is the last restore from a snapshot that was asked for and decided on; nil if there was none.
	Restore *Restore `json:"restore,omitempty"`

	// Verified is the request and the snapshot for which running servers are being deleted; nil otherwise. It is written before
	// the first deletion, after which the servers may be unable to list the snapshot again.
	Verified *Restore `json:"verified,omitempty"`
}

var errBroken = errors.New("annotation " + controlplanev1.InitializedAnnotation + " is not a valid initialization record")

// GaveUp reports whether a Machine is on its way out before it served. Nothing can keep it, so that it proves nothing any
// more should it answer late. Nil is a Machine that is gone. One that was given up may serve nevertheless, if the operator
// was stopped before it deleted it.
func (r *Record) GaveUp(machine *clusterv1.Machine) bool {
	return r.Abandoned && !r.Served && (machine == nil || !machine.DeletionTimestamp.IsZero())
}

// RecordOf returns the record on a control plane, or nil if it has none.
func RecordOf(controlPlane *controlplanev1.KThreesControlPlane) (*Record, error) {
	value := controlPlane.Annotations[controlplanev1.InitializedAnnotation]
	if value == "" {
		return nil, nil
	}
	record := &Record{}
	if err := json.Unmarshal([]byte(value), record); err != nil {
		return nil, errBroken
	}
	old := legacy.RecordOf(controlPlane)
	record.Reinit, record.Served, record.Abandoned = record.Reinit || old.Reinit, record.Served || old.Served, record.Abandoned || old.Abandoned
	return record, nil
}

// Annotation returns the record as the value of the annotation.
func (r *Record) Annotation() (string, error) {
	value, err := json.Marshal(r)
	if err != nil {
		return "", fmt.Errorf("encoding the initialization record: %w", err)
	}
	return string(value), nil
}
