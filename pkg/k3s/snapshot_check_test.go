package k3s

import (
	"go/build"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestCheckSnapshotSettings_NamesOnlySettingsThatK3sCannotUse(t *testing.T) {
	schedule := func(text string) string { return `etcdSnapshots: {schedule: "` + text + `"}` }
	s3 := func(fields string) string { return `etcdSnapshots: {s3: {bucket: snapshots, ` + fields + `}}` }
	for _, tc := range []struct{ serverConfig, want string }{
		{`{}`, ""},
		{schedule("@every 90m"), ""},
		{schedule("0 0 29 2 *"), ""},
		{schedule("CRON_TZ=Europe/Berlin 0 3 * * SUN"), ""},
		{`etcdSnapshots: {schedule: daily, disabled: true}`, ""},
		{schedule("0 0 */6 * * *"), "schedule"},
		{schedule("0 0 30 2 *"), "matches no date"},
		{schedule("TZ=UTC"), "a time zone but no cron fields"},
		{schedule("CRON_TZ=Europe/Nowhere 0 3 * * *"), "Europe/Nowhere"},
		{`extraConfig: {etcd-snapshot-schedule-cron: ""}`, "extraConfig.etcd-snapshot-schedule-cron"},
		{s3(`folder: f`), ""},
		{s3(`endpoint: "s3.test:9000/"`), ""},
		{s3(`endpoint: "[2001:db8::1]:9000"`), ""},
		{s3(`endpoint: "https://user:password@s3.test"`), "s3.endpoint"},
		{s3(`endpoint: s3.test/snapshots`), "s3.endpoint"},
		{s3(`endpoint: "s3.test:port"`), "s3.endpoint"},
		{s3(`proxy: none`), ""},
		{s3(`proxy: "http://proxy.test:3128"`), ""},
		{s3(`proxy: "user:password@proxy.test:3128"`), "s3.proxy"},
		{`etcdSnapshots: {s3: {bucket: Old_Style.Name}}`, ""},
		{`etcdSnapshots: {s3: {bucket: snapshots/folder}}`, "s3.bucket"},
		{`extraConfig: {etcd-s3: true, etcd-s3-bucket: snapshots, etcd-s3-timeout: 0s}`, "extraConfig.etcd-s3-timeout"},
		{`extraConfig: {etcd-s3: true, etcd-s3-config-secret: s3}`, ""},
	} {
		spec := &bootstrapv1.KThreesConfigSpec{}
		require.NoError(t, yaml.UnmarshalStrict([]byte(tc.serverConfig), &spec.ServerConfig))
		problems := CheckSnapshotSettings(spec)
		if tc.want == "" {
			assert.Empty(t, problems, tc.serverConfig)
		} else if assert.Len(t, problems, 1, tc.serverConfig) {
			assert.Contains(t, problems[0], tc.want)
			assert.NotContains(t, problems[0], "password")
		}
	}
}

// Parsing a schedule cannot show this: test machines and Go installations have a zone database, but the image has none.
func TestParseSchedule_EmbedsTheTimeZoneDatabase(t *testing.T) {
	pkg, err := build.ImportDir(".", 0)
	require.NoError(t, err)
	assert.Contains(t, pkg.Imports, "time/tzdata")
}
