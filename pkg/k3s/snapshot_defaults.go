package k3s

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// minRetainedServers is the smallest number of servers for which the default retention is computed. Each server prunes the whole
// folder with its own setting, so the first server of a cluster that has grown would otherwise prune the snapshots of the others.
const minRetainedServers = 3

// SnapshotDefaults are the settings for the bucket that a server gets if its spec names no folder. They are stored beside the spec,
// in [bootstrapv1.SnapshotDefaultsAnnotation], so that a different default does not outdate a Machine. The zero value changes nothing.
type SnapshotDefaults struct {
	// Folder is the cluster's own folder.
	Folder string `json:"folder,omitempty"`

	// Retention is the least number of snapshots to keep in the folder. It is zero if K3s has no separate setting for the bucket.
	Retention int32 `json:"retention,omitempty"`
}

// NewSnapshotDefaults returns the defaults for a server of the given version, in a cluster with that number of servers.
func NewSnapshotDefaults(folder, version string, servers int32) SnapshotDefaults {
	defaults := SnapshotDefaults{Folder: folder}
	if key, _ := lookupKey("etcd-s3-retention"); key.existsIn(version) {
		defaults.Retention = snapshotRetention * max(servers, minRetainedServers)
	}
	return defaults
}

// SnapshotDefaultsOf returns the defaults that a server runs with. They are zero if its KThreesConfig has none.
func SnapshotDefaultsOf(config *bootstrapv1.KThreesConfig) (SnapshotDefaults, error) {
	var defaults SnapshotDefaults
	if value := config.Annotations[bootstrapv1.SnapshotDefaultsAnnotation]; value != "" && json.Unmarshal([]byte(value), &defaults) != nil {
		return SnapshotDefaults{}, fmt.Errorf("annotation %s is malformed: "+
			"it must be a JSON object with a folder and a retention", bootstrapv1.SnapshotDefaultsAnnotation)
	}
	return defaults, nil
}

// Annotate stores the defaults in a server's KThreesConfig.
func (d SnapshotDefaults) Annotate(config *bootstrapv1.KThreesConfig) {
	if d == (SnapshotDefaults{}) {
		delete(config.Annotations, bootstrapv1.SnapshotDefaultsAnnotation)
		return
	}
	// Marshaling a string and a number cannot fail.
	value, _ := json.Marshal(d)
	metav1.SetMetaDataAnnotation(&config.ObjectMeta, bootstrapv1.SnapshotDefaultsAnnotation, string(value))
}

// NeedsSnapshotFolder reports whether a spec has a bucket, and leaves the choice of the folder to the operator.
func NeedsSnapshotFolder(spec *bootstrapv1.KThreesConfigSpec) bool {
	settings := declaredSnapshotConfig(spec)
	return settings["etcd-s3-folder"] == nil && acceptsSnapshotDefaults(settings, spec)
}

// AppliesTo reports whether servers with this spec use the defaults. That includes a spec that only writes out their folder.
func (d SnapshotDefaults) AppliesTo(spec *bootstrapv1.KThreesConfigSpec) bool {
	if d.Folder == "" {
		return false
	}
	settings := declaredSnapshotConfig(spec)
	folder := settings["etcd-s3-folder"]
	return (folder == nil || folder == d.Folder) && acceptsSnapshotDefaults(settings, spec)
}

// Apply returns the spec with the defaults, as a shallow copy if they change it. It never lowers the number of snapshots in the bucket.
func (d SnapshotDefaults) Apply(spec *bootstrapv1.KThreesConfigSpec) *bootstrapv1.KThreesConfigSpec {
	if !d.AppliesTo(spec) {
		return spec
	}
	settings := declaredSnapshotConfig(spec)
	applied := *spec
	server := &applied.ServerConfig
	// The typed fields would enable S3 a second time if the bucket is configured in a different way.
	typed := server.EtcdSnapshots.S3.Bucket != ""
	switch {
	case settings["etcd-s3-folder"] != nil:
	case typed:
		server.EtcdSnapshots.S3.Folder = d.Folder
	default:
		server.ExtraConfig = withExtra(server.ExtraConfig, "etcd-s3-folder", d.Folder)
	}
	switch retention := d.retentionFor(settings, spec); {
	case retention == 0:
	case typed:
		server.EtcdSnapshots.S3.Retention = retention
	default:
		server.ExtraConfig = withExtra(server.ExtraConfig, "etcd-s3-retention", retention)
	}
	return &applied
}

// retentionFor returns the value for etcd-s3-retention, or zero to leave the setting alone.
func (d SnapshotDefaults) retentionFor(settings Config, spec *bootstrapv1.KThreesConfigSpec) int32 {
	setByUser := settings["etcd-s3-retention"] != nil || MaySetElsewhere(spec, "etcd-s3-retention")
	// The bucket inherits the retention of the disks, and K3s prunes nothing if that is less than one.
	inherited, err := strconv.ParseInt(settings.Effective("etcd-snapshot-retention"), 10, 32)
	mayBeHigher := err != nil || inherited < 1 || MaySetElsewhere(spec, "etcd-snapshot-retention")
	if d.Retention == 0 || setByUser || mayBeHigher {
		return 0
	}
	return max(d.Retention, int32(inherited))
}

// declaredSnapshotConfig returns the snapshot settings of a spec with those of every readable drop-in file.
func declaredSnapshotConfig(spec *bootstrapv1.KThreesConfigSpec) Config {
	return snapshotConfig(spec, S3Credentials{}).WithDropIns(spec)
}

// acceptsSnapshotDefaults reports whether the settings have a bucket whose location comes from no Secret, command or script.
func acceptsSnapshotDefaults(settings Config, spec *bootstrapv1.KThreesConfigSpec) bool {
	if !settings.HasSnapshotBucket() || settings.text("etcd-s3-config-secret") != "" {
		return false
	}
	// An unreadable drop-in file does not count, because a folder in it overrides the default.
	scripts := *spec
	scripts.Files = slices.DeleteFunc(slices.Clone(spec.Files), func(file bootstrapv1.File) bool { return IsDropIn(file.Path) })
	return !MaySetElsewhere(&scripts, "etcd-s3-folder") && !MaySetElsewhere(&scripts, "etcd-s3-config-secret")
}

// withExtra returns a copy of extra with one more setting.
func withExtra[T string | int32](extra bootstrapv1.ExtraConfig, name string, value T) bootstrapv1.ExtraConfig {
	// Marshaling a string or a number cannot fail.
	raw, _ := json.Marshal(value)
	extended := bootstrapv1.ExtraConfig{}
	maps.Copy(extended, extra)
	extended[name] = apiextensionsv1.JSON{Raw: raw}
	return extended
}
