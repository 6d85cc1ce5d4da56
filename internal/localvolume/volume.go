// Package localvolume finds the PersistentVolumes that are lost with a Machine, and decides whether its deletion must wait for the
// user's consent. After a restore, [Inspect] matches the volumes without a Node to the directories that existing hosts have kept.
package localvolume

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/text"
)

// NodeAnnotation names the Node of a volume that K3s' provisioner has created.
const NodeAnnotation = "local.path.provisioner/selected-node"

const (
	provisionerAnnotation = "pv.kubernetes.io/provisioned-by"
	localPathProvisioner  = "rancher.io/local-path"

	volumesPerPage = 200

	// maxName limits the strings that are kept from a response. Valid names are shorter.
	maxName = 320

	// maxNamed limits the size of a message.
	maxNamed = 5
)

// Volume is a volume with data on the disk of one Node.
type Volume struct {
	// Claim is the namespace and the name of the PersistentVolumeClaim, joined by a slash. It is empty if the volume has none.
	Name, Claim, Node string

	// Retained is true if the volume has outlived its claim.
	Retained bool
}

// String names the volume as a user finds it.
func (v Volume) String() string {
	switch {
	case v.Claim == "":
		return "volume " + v.Name
	case v.Retained:
		return fmt.Sprintf("%s (retained in volume %s)", v.Claim, v.Name)
	}
	return v.Claim
}

// Of returns false unless a volume has data that the user keeps, and that data is on one Node.
func Of(volume *corev1.PersistentVolume) (Volume, bool) {
	spec := &volume.Spec
	provisioned := volume.Annotations[provisionerAnnotation] == localPathProvisioner
	onDisk := spec.Local != nil || spec.HostPath != nil || provisioned
	// A static volume without a claim is a spare. The provisioner creates a volume only for a claim.
	wasUsed := spec.ClaimRef != nil || provisioned
	released := volume.Status.Phase == corev1.VolumeReleased || volume.Status.Phase == corev1.VolumeFailed
	givenUp := released && spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain
	node := nodeOf(volume)
	if !onDisk || node == "" || !wasUsed || givenUp {
		return Volume{}, false
	}
	local := Volume{Name: text.Truncate(volume.Name, maxName), Node: text.Truncate(node, maxName), Retained: released}
	if claim := spec.ClaimRef; claim != nil {
		local.Claim = text.Truncate(claim.Namespace+"/"+claim.Name, maxName)
	}
	return local, true
}

// Claims maps the name of a Node to the names of its volumes, as one text of limited size. A Node without volumes has no entry.
type Claims map[string]string

// ClaimsByNode groups volumes by their Node.
func ClaimsByNode(volumes []Volume) Claims {
	names := map[string][]string{}
	for _, volume := range volumes {
		names[volume.Node] = append(names[volume.Node], volume.String())
	}
	claims := make(Claims, len(names))
	for node, all := range names {
		if slices.Sort(all); len(all) > maxNamed {
			all = append(all[:maxNamed], fmt.Sprintf("and %d more", len(all)-maxNamed))
		}
		claims[node] = strings.Join(all, ", ")
	}
	return claims
}

// nodeOf returns the Node to which a volume is restricted. It returns "" for a volume on a shared file system.
func nodeOf(volume *corev1.PersistentVolume) string {
	affinity := volume.Spec.NodeAffinity
	if affinity == nil || affinity.Required == nil {
		return ""
	}
	if node := volume.Annotations[NodeAnnotation]; node != "" {
		return node
	}
	// Older versions of the provisioner set only the affinity.
	return pinnedNode(affinity)
}

// pinnedNode returns the Node that an affinity names, or "". affinity may be nil.
func pinnedNode(affinity *corev1.VolumeNodeAffinity) string {
	if names := nodeNamesIn(affinity); len(names) > 0 {
		return *names[0]
	}
	return ""
}

// Pin replaces the Node that an affinity names, and keeps its other requirements.
func Pin(affinity *corev1.VolumeNodeAffinity, node string) {
	for _, name := range nodeNamesIn(affinity) {
		*name = node
	}
}

// nodeNamesIn returns pointers to the values of the requirements that select one Node by its name.
func nodeNamesIn(affinity *corev1.VolumeNodeAffinity) (names []*string) {
	if affinity == nil || affinity.Required == nil {
		return nil
	}
	for _, term := range affinity.Required.NodeSelectorTerms {
		for _, requirement := range slices.Concat(term.MatchExpressions, term.MatchFields) {
			namesNode := requirement.Key == corev1.LabelHostname || requirement.Key == metav1.ObjectNameField
			if namesNode && requirement.Operator != corev1.NodeSelectorOpNotIn && len(requirement.Values) == 1 {
				names = append(names, &requirement.Values[0])
			}
		}
	}
	return names
}

// volumeFields lists the fields that [Of] reads. It omits the capacity, because parsing a hostile quantity can take minutes.
type volumeFields struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
	Spec     struct {
		ClaimRef     *corev1.ObjectReference      `json:"claimRef"`
		NodeAffinity *corev1.VolumeNodeAffinity   `json:"nodeAffinity"`
		Local        *corev1.LocalVolumeSource    `json:"local"`
		HostPath     *corev1.HostPathVolumeSource `json:"hostPath"`

		ReclaimPolicy corev1.PersistentVolumeReclaimPolicy `json:"persistentVolumeReclaimPolicy"`
	} `json:"spec"`
	Status corev1.PersistentVolumeStatus `json:"status"`
}

func (f *volumeFields) volume() *corev1.PersistentVolume {
	spec := corev1.PersistentVolumeSpec{
		ClaimRef: f.Spec.ClaimRef, NodeAffinity: f.Spec.NodeAffinity, PersistentVolumeReclaimPolicy: f.Spec.ReclaimPolicy,
		Local: f.Spec.Local, HostPath: f.Spec.HostPath,
	}
	return &corev1.PersistentVolume{ObjectMeta: f.Metadata, Spec: spec, Status: f.Status}
}

// Kind is the kind of a PersistentVolume.
var Kind = corev1.SchemeGroupVersion.WithKind("PersistentVolume")

// List returns the local volumes of a workload cluster.
func List(ctx context.Context, reader client.Reader) (volumes []Volume, _ error) {
	err := isolation.EachItem(ctx, reader, Kind, volumesPerPage, func(item *volumeFields) error {
		if volume, isLocal := Of(item.volume()); isLocal {
			volumes = append(volumes, volume)
		}
		return nil
	})
	return volumes, err
}
