package k3s

import (
	"slices"

	"github.com/capk3s/capk3s/internal/spec/k3srelease"
)

// changesEtcd reports whether a fact is a new minor version of etcd that an upgrade between two releases may introduce.
func changesEtcd(fact k3srelease.Fact, from, to string) bool {
	if fact.Etcd == nil {
		return false
	}
	first, err := ParseVersion(from)
	second, nextErr := ParseVersion(to)
	isUpgrade := err == nil && nextErr == nil && first.Compare(second) < 0
	mayHavePrevious := k3srelease.Range{Before: fact.Etcd.Certain}.Contains(from)
	return isUpgrade && mayHavePrevious && fact.Holds(to)
}

// ChangesEtcd reports whether an upgrade may change the minor version of the embedded etcd. This can happen in a patch
// release of K3s.
func ChangesEtcd(from, to string) bool {
	return slices.ContainsFunc(k3srelease.Facts, func(fact k3srelease.Fact) bool { return changesEtcd(fact, from, to) })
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
	for _, fact := range k3srelease.Facts {
		if changesEtcd(fact, newest, to) && Compare(oldest, fact.Etcd.Through) < 0 {
			// The intermediate release must not be a downgrade for any server.
			return oldest, slices.MaxFunc([]string{fact.Etcd.Through, newest}, Compare)
		}
	}
	return "", ""
}
