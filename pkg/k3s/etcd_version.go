package k3s

import (
	"slices"

	"github.com/blang/semver/v4"
)

// etcdChange describes the K3s releases in which the embedded etcd moves to a new minor version.
type etcdChange struct {
	// possible and certain are bounds for the K3s version that first shipped the new etcd, which is not always known exactly.
	// Versions before possible have the old etcd. Versions from certain onward have the new etcd. Versions in between may have
	// either.
	possible, certain semver.Version

	// through names the intermediate K3s release for an upgrade across this change. Servers on an older K3s release must be
	// upgraded to it first, because their etcd cannot be safely upgraded to the new minor version.
	through string
}

var etcdChanges = []etcdChange{
	// A cluster must run etcd 3.5.26 or later before it is upgraded to 3.6. Otherwise removed members can reappear, and the
	// cluster can lose quorum. K3s v1.33.7+k3s3 and v1.33.8 include etcd 3.5.26, and v1.33.13 includes 3.6.12.
	{possible: semver.MustParse("1.33.9-0"), certain: semver.MustParse("1.33.13-0"), through: "v1.33.7+k3s3"},
	// etcd supports a rolling upgrade to 3.7 only from 3.6.11 or later.
	{possible: semver.MustParse("1.37.0-0"), certain: semver.MustParse("1.37.0-0"), through: "v1.36.2+k3s1"},
}

// between reports whether upgrading K3s from the first given release to the second may cross this etcd version change.
func (c etcdChange) between(from, to string) bool {
	first, err := ParseVersion(from)
	second, nextErr := ParseVersion(to)
	return err == nil && nextErr == nil && first.Compare(second) < 0 && first.Kubernetes.LT(c.certain) && second.Kubernetes.GTE(c.possible)
}

// ChangesEtcd reports whether an upgrade may change the minor version of the embedded etcd. This can happen in a patch
// release of K3s.
func ChangesEtcd(from, to string) bool {
	return slices.ContainsFunc(etcdChanges, func(c etcdChange) bool { return c.between(from, to) })
}

// UpgradeThrough returns the intermediate K3s release, if any, that servers with embedded etcd must run before they can be
// upgraded to the target version. The first result is the oldest running version. The second is the intermediate release, which
// is never older than any running version.
//
// Both results are empty if a direct upgrade is safe, or if a server already runs the target's etcd version. Running versions
// that cannot be parsed are ignored.
func UpgradeThrough(running []string, to string) (from, through string) {
	running = slices.DeleteFunc(slices.Clone(running), func(version string) bool {
		_, err := ParseVersion(version)
		return err != nil
	})
	if len(running) == 0 {
		return "", ""
	}
	oldest, newest := slices.MinFunc(running, Compare), slices.MaxFunc(running, Compare)
	for _, change := range etcdChanges {
		if change.between(newest, to) && Compare(oldest, change.through) < 0 {
			return oldest, slices.MaxFunc([]string{change.through, newest}, Compare)
		}
	}
	return "", ""
}
