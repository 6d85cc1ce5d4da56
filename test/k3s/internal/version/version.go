// Package version describes the K3s release that the emulator runs as.
package version

import (
	"cmp"
	"fmt"
	"os"

	"github.com/capk3s/capk3s/test/sandbox/release"
)

// fallback is the version of an emulator that was started without a launcher.
const fallback = "v1.36.3+k3s1"

// Current returns the version that the launcher passed.
func Current() string { return cmp.Or(os.Getenv(release.VersionVariable), fallback) }

// Defect returns the defect that the launcher passed.
func Defect() release.Defect { return release.Defect(os.Getenv(release.DefectVariable)) }

// Minor returns the minor version, such as 36 for v1.36.3+k3s1, or 0 if there is none.
func Minor(version string) int {
	minor, _ := parse(version)
	return minor
}

// parse returns 0 for a number that is missing.
func parse(version string) (minor, patch int) {
	_, _ = fmt.Sscanf(version, "v1.%d.%d", &minor, &patch)
	return minor, patch
}

// EtcdMinor returns the minor version of the etcd 3 that the current release contains. K3s moved to etcd 3.6 between v1.33.9
// and v1.33.13. The exact release is unknown, so the emulator uses the latest.
func EtcdMinor() int {
	etcd := 6
	switch minor, patch := parse(Current()); {
	case minor < 33, minor == 33 && patch < 13:
		etcd = 5
	case minor >= 37:
		etcd = 7
	}
	if Defect() == release.UpgradesEtcdAndExits {
		etcd++
	}
	return etcd
}
