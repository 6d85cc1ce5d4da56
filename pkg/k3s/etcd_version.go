package k3s

import (
	"slices"

	"github.com/blang/semver/v4"
)

// etcdChange is the point in K3s' releases at which the embedded etcd gets a new minor version.
type etcdChange struct {
	// Releases before possible have the old etcd version, and releases from certain onward have the new one. Releases in between are
	// treated as if they could have either.
	possible, certain semver.Version

	// through is the first release whose old etcd version can be upgraded safely. All servers must run it, or a later one, first.
	through string
}

var etcdChanges = []etcdChange{
	// Unless the cluster first ran etcd 3.5.26 or a later 3.5, etcd 3.6 can revive removed members, and the cluster can lose quorum.
	// v1.33.7+k3s3 and v1.33.8 have 3.5.26; v1.33.13 has 3.6.12.
	{possible: semver.MustParse("1.33.9-0"), certain: semver.MustParse("1.33.13-0"), through: "v1.33.7+k3s3"},
	// etcd supports no rolling upgrade to 3.7 from a release before 3.6.11.
	{possible: semver.MustParse("1.37.0-0"), certain: semver.MustParse("1.37.0-0"), through: "v1.36.2+k3s1"},
}

// between reports whether etcd's minor version may change in an upgrade from one release to a later one.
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

// UpgradeThrough checks an upgrade of servers with embedded etcd from the running versions to the version to. If the upgrade
// is unsafe, it returns the oldest running version, and the release that all servers must run first. That release is never
// older than a running one, because servers cannot be downgraded.
//
// Both results are empty if the upgrade is safe, or if a server with the new etcd has already joined. Running versions that
// cannot be parsed are skipped.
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
