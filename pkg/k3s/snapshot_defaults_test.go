package k3s

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestSnapshotDefaults_KeepTheUsersSettingsAndLowerNoRetention(t *testing.T) {
	const (
		own    = "ns/c1-0a1b2c3d"
		bucket = "serverConfig: {etcdSnapshots: {s3: {bucket: b}}}\n"
		dropIn = "files: [{path: /etc/rancher/k3s/config.yaml.d/a.yaml, "
	)
	for name, tc := range map[string]struct {
		spec              string
		folder, retention string
	}{
		"a bucket":                  {bucket, own, "15"},
		"no bucket":                 {"{}", "", ""},
		"a bucket in extraConfig":   {"serverConfig: {extraConfig: {etcd-s3: true, etcd-s3-bucket: b}}", own, "15"},
		"a bucket in a drop-in":     {dropIn + `content: "etcd-s3: true\netcd-s3-bucket: b"}]`, own, "15"},
		"a folder":                  {"serverConfig: {etcdSnapshots: {s3: {bucket: b, folder: f}}}", "f", ""},
		"the default, written out":  {"serverConfig: {etcdSnapshots: {s3: {bucket: b, folder: " + own + "}}}", own, "15"},
		"the top level":             {`serverConfig: {etcdSnapshots: {s3: {bucket: b}}, extraConfig: {etcd-s3-folder: ""}}`, "", ""},
		"a folder in a drop-in":     {bucket + dropIn + `content: "etcd-s3-folder: f"}]`, "f", ""},
		"a folder from a command":   {bucket + `preK3sCommands: ["echo etcd-s3-folder: f >>/etc/rancher/k3s/config.yaml"]`, "", ""},
		"a configuration Secret":    {"serverConfig: {extraConfig: {etcd-s3: true, etcd-s3-bucket: b, etcd-s3-config-secret: s}}", "", ""},
		"a retention in the bucket": {"serverConfig: {etcdSnapshots: {s3: {bucket: b, retention: 2}}}", own, "2"},
		"more on the disks":         {"serverConfig: {etcdSnapshots: {retention: 40, s3: {bucket: b}}}", own, "40"},
		"fewer on the disks":        {"serverConfig: {etcdSnapshots: {retention: 2, s3: {bucket: b}}}", own, "15"},
		"no pruning":                {"serverConfig: {etcdSnapshots: {s3: {bucket: b}}, extraConfig: {etcd-snapshot-retention: 0}}", own, ""},
		"an unreadable drop-in":     {bucket + dropIn + "contentFrom: {secret: {name: s, key: k}}}]", own, ""},
	} {
		t.Run(name, func(t *testing.T) {
			spec := &bootstrapv1.KThreesConfigSpec{}
			require.NoError(t, yaml.UnmarshalStrict([]byte(tc.spec), spec))
			before := spec.DeepCopy()
			applied := NewSnapshotDefaults(own, "v1.36.3+k3s1", 3).Apply(spec)
			config, err := ServerConfig(Server{}, applied)
			require.NoError(t, err)
			config = config.WithDropIns(applied)
			assert.Equal(t, tc.folder, config.text("etcd-s3-folder"))
			assert.Equal(t, tc.retention, config.text("etcd-s3-retention"))
			assert.Equal(t, before, spec, "the caller's spec")
		})
	}
}

func TestNewSnapshotDefaults_KeepsFiveSnapshotsForEachServer(t *testing.T) {
	assert.EqualValues(t, 25, NewSnapshotDefaults("f", "v1.36.3+k3s1", 5).Retention)
	assert.EqualValues(t, 15, NewSnapshotDefaults("f", "v1.36.3+k3s1", 1).Retention, "the cluster may grow")
	assert.Zero(t, NewSnapshotDefaults("f", "v1.33.3+k3s1", 3).Retention, "this release has no such setting")
}
