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

	// FirstTime is when the cluster was created. Unlike Time, it is kept through a restore and another initialization. It is zero
	// if an earlier release wrote the record.
	FirstTime metav1.Time `json:"firstTime,omitzero"`

	// Machine is the name of the Machine that initializes the cluster. It is empty for a hosted control plane, and for a
	// cluster adopted from cluster-api-k3s.
	Machine string `json:"machine,omitempty"`

	// Served is true once the control plane has responded to a request. From then on, the cluster may hold data that must not be
	// lost.
	Served bool `json:"served,omitempty"`

	// Abandoned is true if the operator decided to replace the first control plane Machine because its API server never
	// responded. After that Machine is deleted, a new Machine may initialize the cluster.
	Abandoned bool `json:"abandoned,omitempty"`

	// Reinit is true if the cluster is being initialized again, with no data, after it lost all of its servers.
	Reinit bool `json:"reinit,omitempty"`

	// ClusterUID is the UID of the workload cluster's kube-system Namespace. If the Namespace later has a different UID, the
	// cluster has lost its data.
	ClusterUID types.UID `json:"clusterUID,omitempty"`

	// Network is a copy of the Cluster's spec.clusterNetwork, taken when the first server was created. Servers are configured
	// from this copy, so later changes to the Cluster do not affect them. It is empty if the cluster was created by a release
	// that ignored spec.clusterNetwork.
	Network controlplanev1.InheritedNetwork `json:"network,omitzero"`

	// Certificates identifies the CAs that the servers use. It maps each CA, such as "etcd", to the fingerprint of its public
	// key. The extra entry "ca-hash" holds the server CA hash, which joining machines use to verify the servers.
	Certificates map[string]string `json:"certificates,omitempty"`

	// FormerCAs lists the names of the Machines that were created before the last CA rotation, or of the Pods of a hosted
	// control plane. These servers still use the old CAs and must be replaced.
	FormerCAs []string `json:"formerCAs,omitempty"`

	// Restore is the last snapshot restore request that was accepted or refused, or nil if there was none.
	Restore *Restore `json:"restore,omitempty"`

	// Verified holds a restore request that has passed its checks, while the running servers are being deleted. It is nil if
	// there is no such request. Saving the request avoids repeating the checks: once a server is deleted, the remaining servers
	// may be unable to list the snapshot.
	Verified *Restore `json:"verified,omitempty"`

	// Tolerated holds checksums of the spec's problems with which the servers ran before a restore. They stay warnings until the
	// restore has completed.
	Tolerated []string `json:"tolerated,omitempty"`
}

var errInvalidRecord = errors.New("annotation " + controlplanev1.InitializedAnnotation + " is not a valid initialization record")

// GaveUp reports whether the operator has given up waiting for the first control plane Machine to respond, and is replacing it.
// The Machine's API server may still come up during the deletion, but that does not mark the cluster as initialized. Pass the
// Machine, or nil if it no longer exists.
func (r *Record) GaveUp(machine *clusterv1.Machine) bool {
	// Abandoned records only the decision to replace the Machine, so also check that the deletion has started. If the operator
	// stopped between that decision and the deletion, the Machine can still initialize the cluster.
	deletionStarted := machine == nil || !machine.DeletionTimestamp.IsZero()
	return r.Abandoned && !r.Served && deletionStarted
}

// Decode returns the initialization record of a control plane of any kind, or nil if the annotation is not set. For a
// KThreesControlPlane use [RecordOf], which also reads the records of earlier releases.
func Decode(controlPlane metav1.Object) (*Record, error) {
	value := controlPlane.GetAnnotations()[controlplanev1.InitializedAnnotation]
	if value == "" {
		return nil, nil
	}
	record := &Record{}
	if err := json.Unmarshal([]byte(value), record); err != nil {
		return nil, errInvalidRecord
	}
	return record, nil
}

// RecordOf returns a control plane's initialization record, or nil if the annotation is not set.
func RecordOf(controlPlane *controlplanev1.KThreesControlPlane) (*Record, error) {
	record, err := Decode(controlPlane)
	if record == nil {
		return nil, err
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
