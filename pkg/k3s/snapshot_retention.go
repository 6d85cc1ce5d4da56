package k3s

import (
	"strconv"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// s3RetentionInherited lists the releases of March 2026, since which etcd-s3-retention defaults to etcd-snapshot-retention. In earlier
// releases that have the setting, it defaults to 5.
var s3RetentionInherited = Key{Since: []string{"v1.33.10+k3s1", "v1.34.6+k3s1", "v1.35.3+k3s1"}}

// S3Retention returns how many snapshots a server with this spec and K3s version keeps in the bucket, and how many the spec requests. The
// two differ if the spec relies on a default that the K3s release does not have.
//
// [Config.WithoutDefaults] deliberately ignores this difference, because an operator upgrade must not replace Machines.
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
