// Package releases gives tests the released versions of this project: their source, their binaries and release files,
// and the objects that they stored.
package releases

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/version"
)

// Release is a released version of this project.
type Release struct {
	// Version is the version that clusterctl installs, for example v0.6.0.
	Version string
	// Commit is the full hash of the released commit.
	Commit string
	// APIVersion is the version in which the release stores its kinds, for example v1beta4.
	APIVersion string
}

// All returns every release, oldest first. Add each new release here.
func All() []Release {
	return []Release{
		{Version: "v0.1.0", Commit: "0c1b13d0bd0ba7aafc0da2f2792eba03ddf725fa", APIVersion: "v1beta3"},
		{Version: "v0.6.0", Commit: "7623560401f4ecd1dea2d5e6f053fc34921c9fff", APIVersion: "v1beta4"},
		{Version: "v0.6.1", Commit: "b49a01661a2cc7e581c7ac3ec279a7cbd3cf2c6f", APIVersion: "v1beta4"},
		{Version: "v0.7.0", Commit: "9f579475662ff55e11494c5b4b7b6c0fbdc1e883", APIVersion: "v1beta4"},
		{Version: "v0.8.0", Commit: "d2801b492eca9b81100d82ea1268d583ba8fd382", APIVersion: "v1beta4"},
		{Version: "v0.9.0", Commit: "f3d6773c45865e6feaaa50715bcb3fd29cd4c67e", APIVersion: "v1beta4"},
		{Version: "v0.10.0", Commit: "a8e18ed9688e6474df87a7aebe5be8d2efb12663", APIVersion: "v1beta4"},
	}
}

// Latest returns the newest release.
func Latest() Release {
	all := All()
	return all[len(all)-1]
}

// Get returns the release with the given version, and whether there is one.
func Get(version string) (Release, bool) {
	for _, r := range All() {
		if r.Version == version {
			return r, true
		}
	}
	return Release{}, false
}

// AtLeast reports whether the release has the given version or a higher one.
func (r Release) AtLeast(minimum string) bool {
	return version.MustParseSemantic(r.Version).AtLeast(version.MustParseSemantic(minimum))
}

// Select returns the release with the given version, or every release if the version is empty.
func Select(version string) ([]Release, error) {
	if version == "" {
		return All(), nil
	}
	r, found := Get(version)
	if !found {
		return nil, fmt.Errorf("release %s is not listed in test/releases/releases.go", version)
	}
	return []Release{r}, nil
}
