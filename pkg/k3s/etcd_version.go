package k3s

import (
	"slices"

	"github.com/blang/semver/v4"
)

// etcdChange describes the K3s releases in which the embedded etcd moves to a new minor version.
type etcdChange struct {
	// possible is the first K3s version that may have the new etcd. certain is the first K3s version from which all releases are
	// known to have it. The two differ if the exact K3s version that introduced the new etcd is unknown.
	possible, certain semver.Version

	// through is the oldest K3s release whose etcd can be safely upgraded to the new etcd minor version. Servers on an older K3s
	// release must first be upgraded to this intermediate release.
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

// UpgradeThrough checks whether servers with embedded etcd need an intermediate K3s release to upgrade safely to a target
// version. If they do, it returns the oldest running version, followed by the intermediate release.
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
			// The intermediate release must not be a downgrade for any server.
			return oldest, slices.MaxFunc([]string{change.through, newest}, Compare)
		}
	}
	return "", ""
}
