// Package claim records which machine has a host.
//
// The claim on the host's disk decides. The annotation of the KThreesSSHHost follows it, and adds two requests: a reservation asks
// for the claim to be written, and a release for the host to be erased.
package claim

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

// Phase is the state of a claim.
type Phase string

const (
	// Reserved means that a machine has selected the host, and the disk may not have the claim yet.
	Reserved Phase = "Reserved"

	// Claimed means that the claim was read from the disk.
	Claimed Phase = "Claimed"

	// Released means that the host may be erased if its disk has the claim.
	Released Phase = "Released"
)

// Claim is the content of [infrav1.ClaimAnnotation]. The zero value means that there is none.
type Claim struct {
	// ID is the content of the claim on the disk, and the machine's provider ID.
	ID         string      `json:"id"`
	Machine    string      `json:"machine"`
	Phase      Phase       `json:"phase"`
	ReleasedAt metav1.Time `json:"releasedAt,omitzero"`

	// Cluster is the name of the machine's Cluster. A reservation needs it for a host with kept volumes, and a release for Volumes.
	Cluster string `json:"cluster,omitempty"`

	// Volumes applies to a release. If it is empty, the cleanup erases the machine's volumes, and leaves those that the host already keeps.
	Volumes VolumePolicy `json:"volumes,omitempty"`
}

// VolumePolicy says what the cleanup of a released claim does with the host's local volumes.
type VolumePolicy string

const (
	// KeepVolumes keeps all volumes for the cluster, whose restore replaces the machine.
	KeepVolumes VolumePolicy = "Keep"

	// EraseVolumes also erases the volumes that an earlier restore has kept, because the cluster is being deleted.
	EraseVolumes VolumePolicy = "Erase"
)

const scheme = "k3s-ssh://"

var idForm = regexp.MustCompile(`^` + scheme + `[0-9a-f]{32}$`)

// IsID reports whether a claim belongs to this provider.
func IsID(id string) bool { return idForm.MatchString(id) }

// Of returns a host's claim. It ignores a malformed annotation, which the host's controller then rebuilds from the disk.
func Of(host *infrav1.KThreesSSHHost) Claim {
	var c Claim
	if json.Unmarshal([]byte(host.Annotations[infrav1.ClaimAnnotation]), &c) != nil || !IsID(c.ID) {
		return Claim{}
	}
	return c
}

// SetOn writes or removes the annotation.
func (c Claim) SetOn(host *infrav1.KThreesSSHHost) {
	if c.ID == "" {
		delete(host.Annotations, infrav1.ClaimAnnotation)
		return
	}
	encoded, _ := json.Marshal(c) // Strings and a time can always be encoded.
	metav1.SetMetaDataAnnotation(&host.ObjectMeta, infrav1.ClaimAnnotation, string(encoded))
}

// Release returns the claim in the phase [Released].
func (c Claim) Release(now time.Time) Claim {
	return Claim{ID: c.ID, Machine: c.Machine, Phase: Released, ReleasedAt: metav1.NewTime(now)}
}

// ReleaseWith is like [Claim.Release], with a policy for the volumes of a Cluster.
func (c Claim) ReleaseWith(volumes VolumePolicy, cluster string, now time.Time) Claim {
	released := c.Release(now)
	released.Cluster = cluster
	released.Volumes = volumes
	return released
}

// IDFor returns the ID with which a machine has or would claim a host, or "" if it has a different host.
//
// A new ID is derived from the machine's UID, so that an interrupted claim can be continued, but not by a later machine of the same
// name. From then on it is stored, because a move or a restore changes the UID.
func IDFor(machine *infrav1.KThreesSSHMachine, host string) string {
	switch machine.Spec.Host {
	case "":
		return fmt.Sprintf("%s%.16x", scheme, sha256.Sum256([]byte(string(machine.UID)+"/"+host)))
	case host:
		return machine.Spec.ProviderID
	}
	return ""
}

// NodeName returns the name of a claim's Node. A reused name would collide with the provider ID of a stale or restored Node.
func NodeName(host, id string) string { return host + "-" + id[len(scheme):][:nodeSuffixLength] }

const nodeSuffixLength = 6

// IsNodeOf reports whether a Node has the name that some claim of a host would give it.
func IsNodeOf(node, host string) bool {
	suffix, found := strings.CutPrefix(node, host+"-")
	return found && len(suffix) == nodeSuffixLength
}

// VolumesInUse is the content of [infrav1.VolumesInUseAnnotation].
type VolumesInUse struct {
	// ID is the claim that uses the directories. The request lapses with that claim.
	ID          string   `json:"id"`
	Directories []string `json:"directories"`
}

// VolumesInUseOf returns the zero value if a host's annotation is missing or malformed.
func VolumesInUseOf(host *infrav1.KThreesSSHHost) VolumesInUse {
	var inUse VolumesInUse
	if json.Unmarshal([]byte(host.Annotations[infrav1.VolumesInUseAnnotation]), &inUse) != nil {
		return VolumesInUse{}
	}
	return inUse
}

// SetOn writes the annotation.
func (v VolumesInUse) SetOn(host *infrav1.KThreesSSHHost) {
	encoded, _ := json.Marshal(v) // Strings can always be encoded.
	metav1.SetMetaDataAnnotation(&host.ObjectMeta, infrav1.VolumesInUseAnnotation, string(encoded))
}

// Revision identifies the state of a host's object for which its status is valid. It includes the UID, because a restored status
// describes the past.
func Revision(host *infrav1.KThreesSSHHost) string {
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendln(nil, host.UID, host.Generation, host.Annotations[infrav1.ClaimAnnotation])))
}

// Verified reports whether the host's disk has been read since its object last changed.
func Verified(host *infrav1.KThreesSSHHost) bool {
	return host.Status.ObservedRevision == Revision(host)
}
