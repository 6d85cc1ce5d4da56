package localvolume

import (
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/text"
)

// MoveRecord is the Secret in a workload cluster that has a PersistentVolume while it is deleted and created again. It is stored beside
// that volume, so that every snapshot has at least one of them.
var MoveRecord = client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: "k3s-volume-move"}

// MoveRecordKey is the key of the new PersistentVolume in [MoveRecord]. Its metadata has the UID of its predecessor.
const MoveRecordKey = "volume"

// maxPath limits the paths that are kept from a response. No host reports a longer one.
const maxPath = 512

// Placement is a local volume with the place of its data.
type Placement struct {
	Volume

	// Path is the volume's directory.
	Path string

	// Pinned is true if the volume's affinity names its Node, so that no different Node can use it.
	Pinned bool

	// Recreated is true while the volume has [controlplanev1.ReclaimPolicyAnnotation].
	Recreated bool

	// Emptied is true if the volume has [controlplanev1.VolumeEmptiedAnnotation].
	Emptied bool
}

// PlacementOf returns false unless the volume is local, and has valid names. Advice quotes those names in commands.
func PlacementOf(volume *corev1.PersistentVolume) (Placement, bool) {
	local, isLocal := Of(volume)
	p := Placement{Volume: local, Recreated: metav1.HasAnnotation(volume.ObjectMeta, controlplanev1.ReclaimPolicyAnnotation)}
	p.Emptied = metav1.HasAnnotation(volume.ObjectMeta, controlplanev1.VolumeEmptiedAnnotation)
	if source := volume.Spec.Local; source != nil {
		p.Path = source.Path
	} else if source := volume.Spec.HostPath; source != nil {
		p.Path = source.Path
	}
	p.Path = path.Clean(text.Truncate(p.Path, maxPath))
	if node := pinnedNode(volume.Spec.NodeAffinity); node != "" {
		p.Node = text.Truncate(node, maxName)
		p.Pinned = true
	}
	names := []string{p.Name, p.Node}
	if p.Claim != "" {
		names = append(names, strings.SplitN(p.Claim, "/", 2)...)
	}
	isInvalid := func(name string) bool { return len(validation.IsDNS1123Subdomain(name)) > 0 }
	return p, isLocal && path.IsAbs(p.Path) && !slices.ContainsFunc(names, isInvalid)
}

// Survey has the facts from which [Survey.Assess] decides where each local volume of a cluster is.
type Survey struct {
	Cluster  *clusterv1.Cluster
	Machines []clusterv1.Machine

	// Replicas is the desired number of servers.
	Replicas int

	// Hosts are those of the Cluster's namespace. It is empty unless the cluster uses KThreesSSHHosts.
	Hosts []infrav1.KThreesSSHHost

	Volumes []Placement

	// Nodes is empty if the Machines name the Nodes of all volumes, and no host keeps a directory.
	Nodes []corev1.Node

	// Moving is the volume in [MoveRecord], or nil if that Secret does not exist. It has no name if the record is invalid.
	Moving *Placement
}

// Inspect returns the state of a cluster's local volumes after a restore, or after the loss of a Node. It only reads. management needs
// the kinds of Cluster API and of all K3s providers.
func Inspect(ctx context.Context, management, workload client.Reader, cluster *clusterv1.Cluster) (Assessment, error) {
	s := &Survey{Cluster: cluster}
	machines := &clusterv1.MachineList{}
	if err := management.List(ctx, machines, client.InNamespace(cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: cluster.Name}); err != nil {
		return Assessment{}, fmt.Errorf("listing the Machines of Cluster %s: %w", cluster.Name, err)
	}
	s.Machines = machines.Items
	if ref := cluster.Spec.ControlPlaneRef; controlplanev1.IsKThreesControlPlane(ref) {
		controlPlane := &controlplanev1.KThreesControlPlane{}
		if err := management.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: ref.Name}, controlPlane); err != nil {
			return Assessment{}, fmt.Errorf("reading KThreesControlPlane %s: %w", ref.Name, err)
		}
		s.Replicas = int(ptr.Deref(controlPlane.Spec.Replicas, 1))
	}
	if err := s.ReadHosts(ctx, management); err != nil {
		return Assessment{}, err
	}
	if err := s.ReadWorkload(ctx, workload); err != nil {
		return Assessment{}, err
	}
	return s.Assess(), nil
}

// ReadHosts sets Hosts, if one of the Machines has that provider. Other installations may lack its CRDs.
func (s *Survey) ReadHosts(ctx context.Context, management client.Reader) error {
	if !slices.ContainsFunc(s.Machines, func(machine clusterv1.Machine) bool { return SurviveRestore(&machine) }) {
		return nil
	}
	hosts := &infrav1.KThreesSSHHostList{}
	if err := management.List(ctx, hosts, client.InNamespace(s.Cluster.Namespace)); err != nil {
		return fmt.Errorf("listing the KThreesSSHHosts: %w", err)
	}
	s.Hosts = hosts.Items
	return nil
}

// ReadWorkload sets Volumes, Moving and Nodes. It needs Machines and Hosts.
func (s *Survey) ReadWorkload(ctx context.Context, workload client.Reader) error {
	if err := s.addVolumes(ctx, workload); err != nil {
		return err
	}
	if len(s.Hosts) > 0 {
		if err := s.readMoveRecord(ctx, workload); err != nil {
			return err
		}
	}
	keepsDirectories := len(s.keepers()) > 0
	if keepsDirectories {
		// The first list misses a volume whose move has ended before the record was read. Its directory would look unused.
		if err := s.addVolumes(ctx, workload); err != nil {
			return err
		}
	}
	if !keepsDirectories && len(s.stranded()) == 0 {
		return nil
	}
	nodes := &corev1.NodeList{}
	if err := workload.List(ctx, nodes); err != nil {
		return fmt.Errorf("listing the Nodes of Cluster %s: %w", s.Cluster.Name, err)
	}
	s.Nodes = nodes.Items
	return nil
}

// addVolumes lists the volumes, and keeps those of an earlier list that are missing now.
func (s *Survey) addVolumes(ctx context.Context, workload client.Reader) error {
	var listed []Placement
	err := isolation.EachItem(ctx, workload, Kind, volumesPerPage, func(item *volumeFields) error {
		if placement, isLocal := PlacementOf(item.volume()); isLocal {
			listed = append(listed, placement)
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("listing the PersistentVolumes of Cluster %s: %w", s.Cluster.Name, err)
	}
	listed = append(listed, s.Volumes...)
	slices.SortStableFunc(listed, func(a, b Placement) int { return strings.Compare(a.Name, b.Name) })
	s.Volumes = slices.CompactFunc(listed, func(a, b Placement) bool { return a.Name == b.Name })
	return nil
}

func (s *Survey) readMoveRecord(ctx context.Context, workload client.Reader) error {
	record := &corev1.Secret{}
	if err := workload.Get(ctx, MoveRecord, record); err != nil {
		if client.IgnoreNotFound(err) == nil {
			return nil
		}
		return fmt.Errorf("reading Secret %s of Cluster %s: %w", MoveRecord, s.Cluster.Name, err)
	}
	s.Moving = &Placement{}
	if fields := (&volumeFields{}); json.Unmarshal(record.Data[MoveRecordKey], fields) == nil {
		if placement, isLocal := PlacementOf(fields.volume()); isLocal {
			s.Moving = &placement
		}
	}
	return nil
}
