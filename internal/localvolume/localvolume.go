// Package localvolume finds the PersistentVolumes that are lost with a Machine, and decides whether its deletion must wait for the
// user's consent.
package localvolume

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	provisionerAnnotation = "pv.kubernetes.io/provisioned-by"
	nodeAnnotation        = "local.path.provisioner/selected-node"
	localPathProvisioner  = "rancher.io/local-path"

	volumesPerPage = 200

	// maxName limits the strings that are kept from a response. Valid names are shorter.
	maxName = 320

	// maxNamed limits the size of a message.
	maxNamed = 5
)

// Volume is a bound volume on the disk of one Node.
type Volume struct {
	// Claim is the namespace and the name of the PersistentVolumeClaim, joined by a slash.
	Name, Claim, Node string
}

// Of returns false unless a volume is bound, and its data is on one Node.
func Of(volume *corev1.PersistentVolume) (Volume, bool) {
	spec := &volume.Spec
	onDisk := spec.Local != nil || spec.HostPath != nil || volume.Annotations[provisionerAnnotation] == localPathProvisioner
	node := nodeOf(volume)
	if !onDisk || node == "" || spec.ClaimRef == nil || volume.Status.Phase != corev1.VolumeBound {
		return Volume{}, false
	}
	claim := spec.ClaimRef.Namespace + "/" + spec.ClaimRef.Name
	return Volume{Name: text.Truncate(volume.Name, maxName), Claim: text.Truncate(claim, maxName), Node: text.Truncate(node, maxName)}, true
}

// nodeOf returns the Node to which a volume is restricted. It returns "" for a volume on a shared file system.
func nodeOf(volume *corev1.PersistentVolume) string {
	affinity := volume.Spec.NodeAffinity
	if affinity == nil || affinity.Required == nil {
		return ""
	}
	if node := volume.Annotations[nodeAnnotation]; node != "" {
		return node
	}
	// Older versions of the provisioner set only the affinity.
	for _, term := range affinity.Required.NodeSelectorTerms {
		for _, requirement := range slices.Concat(term.MatchExpressions, term.MatchFields) {
			namesNode := requirement.Key == corev1.LabelHostname || requirement.Key == metav1.ObjectNameField
			if namesNode && len(requirement.Values) == 1 {
				return requirement.Values[0]
			}
		}
	}
	return ""
}

// volumeFields lists the fields that [Of] reads. It omits the capacity, because parsing a hostile quantity can take minutes.
type volumeFields struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
	Spec     struct {
		ClaimRef     *corev1.ObjectReference      `json:"claimRef"`
		NodeAffinity *corev1.VolumeNodeAffinity   `json:"nodeAffinity"`
		Local        *corev1.LocalVolumeSource    `json:"local"`
		HostPath     *corev1.HostPathVolumeSource `json:"hostPath"`
	} `json:"spec"`
	Status corev1.PersistentVolumeStatus `json:"status"`
}

// List returns the local volumes of a workload cluster.
func List(ctx context.Context, reader client.Reader) (volumes []Volume, _ error) {
	err := isolation.EachItem(ctx, reader, corev1.SchemeGroupVersion.WithKind("PersistentVolume"), volumesPerPage, func(item *volumeFields) error {
		spec := corev1.PersistentVolumeSpec{ClaimRef: item.Spec.ClaimRef, NodeAffinity: item.Spec.NodeAffinity}
		spec.Local, spec.HostPath = item.Spec.Local, item.Spec.HostPath
		if volume, isLocal := Of(&corev1.PersistentVolume{ObjectMeta: item.Metadata, Spec: spec, Status: item.Status}); isLocal {
			volumes = append(volumes, volume)
		}
		return nil
	})
	return volumes, err
}

// Protects reports whether the annotations of a Machine or its template request the protection.
func Protects(annotations map[string]string) bool {
	return annotations[controlplanev1.ProtectLocalVolumesAnnotation] == "true"
}

// HasConsent reports whether the user allows the deletion of a Machine's local volumes.
func HasConsent(machine *clusterv1.Machine) bool {
	return machine.Annotations[controlplanev1.DeleteLocalVolumesAnnotation] == "true"
}

// OnExistingHost reports whether a Machine belongs to this project's infrastructure provider for existing hosts.
func OnExistingHost(machine *clusterv1.Machine) bool {
	return machine.Spec.InfrastructureRef.Kind == infrav1.MachineKind
}

// Recoverable reports whether waiting can save the volumes of a Machine. node is nil if the Machine's Node does not exist.
//
// An existing host returns with its disk after a reboot or a stop of K3s, and a deletion would erase it then. With other infrastructure
// providers, a machine whose kubelet does not report counts as lost.
func Recoverable(machine *clusterv1.Machine, node *corev1.Node) bool {
	if node == nil {
		return false
	}
	kubeletReports := slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status != corev1.ConditionUnknown
	})
	return kubeletReports || OnExistingHost(machine)
}

// ConsentCommand returns the command that allows the deletion of a Machine's local volumes.
func ConsentCommand(machine *clusterv1.Machine) string {
	return fmt.Sprintf("kubectl annotate machine %s -n %s %s=true", machine.Name, machine.Namespace, controlplanev1.DeleteLocalVolumesAnnotation)
}

// Hold returns why the deletion of a protected Machine must wait, or nil. volumes and listErr are the results of [List].
func Hold(machine *clusterv1.Machine, node string, volumes []Volume, listErr error) *refusal.Error {
	if listErr != nil {
		return refusal.Wait(controlplanev1.LocalVolumesUnknownReason, "Waiting for the workload cluster to list the local volumes of Machine %s. "+
			"To delete them without that check, run: %s", machine.Name, ConsentCommand(machine))
	}
	var claims []string
	for _, volume := range volumes {
		if volume.Node == node {
			claims = append(claims, volume.Claim)
		}
	}
	if len(claims) == 0 {
		return nil
	}
	if slices.Sort(claims); len(claims) > maxNamed {
		claims = append(claims[:maxNamed], fmt.Sprintf("and %d more", len(claims)-maxNamed))
	}
	return refusal.New(controlplanev1.LocalVolumesReason, "Deleting Machine %s would lose the local volumes of the claims %s. "+
		"Move their data and delete the claims, or accept the loss with: %s", machine.Name, strings.Join(claims, ", "), ConsentCommand(machine))
}
