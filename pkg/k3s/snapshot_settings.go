package k3s

import (
	"encoding/base64"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// SnapshotSettings are the effective settings with which a server saves etcd snapshots.
type SnapshotSettings struct {
	// Disabled is true if scheduled snapshots are turned off.
	Disabled bool

	// Schedule is the cron expression of scheduled snapshots.
	Schedule string

	// Dir is the snapshot directory on the server; empty for K3s' default.
	Dir string

	// Timeout limits each S3 operation.
	Timeout time.Duration

	// Bucket holds the S3 settings. It is nil if S3 is disabled, or if the settings are only in the workload cluster Secret that
	// etcd-s3-config-secret references.
	Bucket *SnapshotBucket
}

// SnapshotSettingsOf returns a server's effective snapshot settings, combining the spec's typed fields, extraConfig, drop-in
// files and K3s' defaults. The credentials may be empty if you only need the bucket's location.
//
// Invalid extraConfig entries are skipped, so that an unrelated mistake does not prevent snapshots. [ServerConfig] reports them.
func SnapshotSettingsOf(spec *bootstrapv1.KThreesConfigSpec, credentials S3Credentials) SnapshotSettings {
	return snapshotConfig(spec, credentials).snapshotSettings()
}

// snapshotConfig returns the part of a server's config.yaml that concerns snapshots.
func snapshotConfig(spec *bootstrapv1.KThreesConfigSpec, credentials S3Credentials) Config {
	c := Config{}
	c.addFields("serverConfig", &bootstrapv1.KThreesConfigSpec{
		ServerConfig: bootstrapv1.ServerConfig{EtcdSnapshots: spec.ServerConfig.EtcdSnapshots},
	})
	maps.Copy(c, credentials.Settings)
	// K3s accepts the CA bundle as a file path or as base64. Use base64, because a server that was created before the CA was
	// configured does not have the file.
	c.setString("etcd-s3-endpoint-ca", base64.StdEncoding.EncodeToString(credentials.EndpointCA))
	for name, value := range spec.ServerConfig.ExtraConfig {
		if strings.HasPrefix(name, "etcd-") {
			_ = c.addExtra("", bootstrapv1.ExtraConfig{name: value}, c, checkServerKey)
		}
	}
	return c.merge(snapshotDropIns(spec))
}

// snapshotDropIns returns the drop-in files from which to read the snapshot settings. It returns nil if the operator cannot
// determine all of these settings: a command mentions config.yaml, a drop-in file cannot be read or parsed, or an etcd-* value
// contains a template expression.
func snapshotDropIns(spec *bootstrapv1.KThreesConfigSpec) []dropIn {
	files := dropInsOf(spec)
	computed := func(s dropInSetting) bool {
		text, _ := s.value.(string)
		return strings.HasPrefix(s.name, "etcd-") && hasExpression(text)
	}
	if commandsEditConfig(spec) || slices.ContainsFunc(files, func(d dropIn) bool { return d.opaque || slices.ContainsFunc(d.settings, computed) }) {
		// Some settings are unknown, so ignore all drop-in files, even those that could be parsed. Partial settings, such as a
		// bucket without its access keys, would make snapshots fail. K3s does not fill in the missing values of a snapshot
		// request from the server's own S3 settings.
		return nil
	}
	return files
}

func (c Config) snapshotSettings() SnapshotSettings {
	// K3s uses the default only if a setting is absent. An empty value stays empty.
	value := func(name string) string {
		if _, set := c[name]; set {
			return c.text(name)
		}
		return c.defaultOf(name)
	}
	settings := SnapshotSettings{
		Disabled: c["etcd-disable-snapshots"] == true, Schedule: value("etcd-snapshot-schedule-cron"), Dir: value("etcd-snapshot-dir"),
	}
	// Parsing cannot fail, because addExtra has validated the duration.
	settings.Timeout, _ = time.ParseDuration(value("etcd-s3-timeout"))
	if c.HasSnapshotBucket() {
		settings.Bucket = &SnapshotBucket{
			Endpoint:      value("etcd-s3-endpoint"),
			Region:        value("etcd-s3-region"),
			Bucket:        c.text("etcd-s3-bucket"),
			Folder:        c.text("etcd-s3-folder"),
			BucketLookup:  c.text("etcd-s3-bucket-lookup-type"),
			Proxy:         c.text("etcd-s3-proxy"),
			Insecure:      c["etcd-s3-insecure"] == true,
			SkipSSLVerify: c["etcd-s3-skip-ssl-verify"] == true,
			AccessKey:     c.text("etcd-s3-access-key"),
			SecretKey:     c.text("etcd-s3-secret-key"),
			SessionToken:  c.text("etcd-s3-session-token"),
			EndpointCA:    c.text("etcd-s3-endpoint-ca"),
		}
	}
	return settings
}

// Location returns the URL under which K3s lists the named snapshot in this bucket and folder.
func (b *SnapshotBucket) Location(name string) string {
	return "s3://" + b.Bucket + "/" + path.Join(b.Folder, name)
}
