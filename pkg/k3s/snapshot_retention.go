package k3s

import (
	"strconv"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// s3RetentionInherited lists the first K3s releases (March 2026) in which etcd-s3-retention defaults to the value of
// etcd-snapshot-retention. In earlier releases that have etcd-s3-retention, it defaults to 5.
var s3RetentionInherited = Key{Since: []string{"v1.33.10+k3s1", "v1.34.6+k3s1", "v1.35.3+k3s1"}}

// S3Retention returns how many snapshots the given K3s version keeps in the S3 bucket, and how many the spec requests. The two
// can differ if etcd-s3-retention is unset: newer K3s versions default it to etcd-snapshot-retention, but older ones default it
// to 5.
//
// [Config.WithoutDefaults], which is used to compare configurations, deliberately ignores this difference and assumes the newer
// default for all K3s versions. Otherwise an operator upgrade could make existing Machines appear out of date and roll them out.
func S3Retention(spec *bootstrapv1.KThreesConfigSpec, version string) (kept, requested int) {
	const name = "etcd-s3-retention"
	c := snapshotConfig(spec, S3Credentials{})
	key, _ := lookupKey(name)
	if !key.existsIn(version) {
		delete(c, name)
	}
	// Parsing cannot fail, because snapshotConfig has validated the number.
	requested, _ = strconv.Atoi(c.Effective(name))
	if _, set := c[name]; !set && key.existsIn(version) && !s3RetentionInherited.existsIn(version) {
		return snapshotRetention, requested
	}
	return requested, requested
}
