package k3s

import (
	"slices"

	"github.com/blang/semver/v4"
)

// etcdChange is the point in K3s' releases at which the embedded etcd gets a new minor version.
type etcdChange struct {
	// possible is the first K3s version that may include the new etcd version, and certain is the first one known to include it.
	// A version between the two is treated as if it could include the old or the new etcd version.
	possible, certain semver.Version

	// through is the earliest K3s release from which it is safe to upgrade to the new etcd version. All servers must run this
	// release or a later one before the upgrade.
	through string
}

var etcdChanges = []etcdChange{
	// A cluster must run etcd 3.5.26 or later before it is upgraded to 3.6. Otherwise removed members can reappear, and the
	// cluster can lose quorum. K3s v1.33.7+k3s3 and v1.33.8 include etcd 3.5.26, and v1.33.13 includes 3.6.12.
	{possible: semver.MustParse("1.33.9-0"), certain: semver.MustParse("1.33.13-0"), through: "v1.33.7+k3s3"},
	// etcd supports a rolling upgrade to 3.7 only from 3.6.11 or later.
	{possible: semver.MustParse("1.37.0-0"), certain: semver.MustParse("1.37.0-0"), through: "v1.36.2+k3s1"},
}

// between reports whether an upgrade between the two K3s releases may include this change of the etcd version.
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

// UpgradeThrough checks whether servers with embedded etcd can be upgraded directly from the running versions to the target
// version. If they cannot, from is the oldest running version, and through is the intermediate release that all servers must run
// first. through is never older than any running version, because servers cannot be downgraded.
//
// Both results are empty if the direct upgrade is safe, or if a server with the new etcd version has already joined. Running
// versions that cannot be parsed are ignored.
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
