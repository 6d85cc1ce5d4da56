package snapshot

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"regexp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// FolderOf returns the folder in the bucket to which a control plane's new servers upload: the one in the spec, or else the cluster's
// own. It is empty if there is no bucket, or if snapshots go to its top level.
func FolderOf(controlPlane *controlplanev1.KThreesControlPlane) string {
	return ptr.Deref(SettingsOf(controlPlane).Bucket, k3s.SnapshotBucket{}).Folder
}

// HasOwnFolder reports whether a control plane uses the folder that the operator chose. Its servers may then have uploaded earlier
// snapshots to the top level of the bucket.
func HasOwnFolder(controlPlane *controlplanev1.KThreesControlPlane) bool {
	return ownFolder(controlPlane).AppliesTo(&controlPlane.Spec.KThreesConfigSpec)
}

func ownFolder(controlPlane *controlplanev1.KThreesControlPlane) k3s.SnapshotDefaults {
	return k3s.SnapshotDefaults{Folder: controlPlane.Annotations[controlplanev1.SnapshotFolderAnnotation]}
}

// NewFolder returns a folder with a random suffix. The name alone is not unique: a recreated cluster or a second site can share it.
func NewFolder(cluster client.ObjectKey) string { return folderFor(cluster, rand.Text()) }

// DerivedFolder returns the folder for a cluster that ran without one, or "" if the cluster has not run. The suffix comes from the
// random identity in the initialization record, so a backup that predates the folder leads to the same one.
func DerivedFolder(cluster client.ObjectKey, record *initialization.Record) string {
	if record == nil || record.ClusterUID == "" {
		return ""
	}
	// The time distinguishes a cluster that was created from a snapshot of a different one.
	return folderFor(cluster, fmt.Sprint(record.ClusterUID, " ", record.FirstTime.Unix()))
}

// folderFor gives each suffix the same length, because K3s lists a folder by its prefix.
func folderFor(cluster client.ObjectKey, seed string) string {
	digest := sha256.Sum256([]byte(seed))
	return folderPrefix(cluster) + hex.EncodeToString(digest[:4])
}

// folderPrefix is the start of the own folder of every cluster with this name, and folderSuffix matches the rest.
func folderPrefix(cluster client.ObjectKey) string {
	return cluster.Namespace + "/" + cluster.Name + "-"
}

var folderSuffix = regexp.MustCompile(`^[0-9a-f]{8}$`)

// SetFolder records a cluster's own folder in the object, unless the folder is empty or one is already recorded. It does not modify the
// previous map of annotations.
func SetFolder(controlPlane *controlplanev1.KThreesControlPlane, folder string) {
	if folder != "" && ownFolder(controlPlane).Folder == "" {
		controlPlane.Annotations = maps.Clone(controlPlane.Annotations)
		metav1.SetMetaDataAnnotation(&controlPlane.ObjectMeta, controlplanev1.SnapshotFolderAnnotation, folder)
	}
}

// DefaultsOf returns the defaults for a server that is created or updated now. spec is the control plane's, if possible with the
// content of its drop-in files. The retention is at least that of each existing server, so a scale-down prunes nothing.
func DefaultsOf(
	controlPlane *controlplanev1.KThreesControlPlane, spec *bootstrapv1.KThreesConfigSpec, servers map[string]*bootstrapv1.KThreesConfig,
) k3s.SnapshotDefaults {
	own := ownFolder(controlPlane)
	if !own.AppliesTo(spec) {
		return k3s.SnapshotDefaults{}
	}
	defaults := k3s.NewSnapshotDefaults(own.Folder, controlPlane.Spec.Version, ptr.Deref(controlPlane.Spec.Replicas, 1))
	for _, config := range servers {
		if config == nil || defaults.Retention == 0 {
			continue
		}
		// A malformed annotation counts as none.
		existing, _ := k3s.SnapshotDefaultsOf(config)
		defaults.Retention = max(defaults.Retention, existing.Retention)
	}
	return defaults
}
