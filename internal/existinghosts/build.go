package existinghosts

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"
)

// Build identifies the providers' image from "make up". Its tag is VERSION-COMMITTED.HASH, or VERSION-HASH.
type Build struct {
	// Version is the providers' version in clusterctl's inventory, such as v0.10.0-dev.
	Version string

	// Committed is the time of the checkout's last commit in the layout [CommitTime], in UTC. It is empty for a build by v0.9.0, and for a
	// checkout without Git.
	Committed string

	// Hash distinguishes the builds of one commit.
	Hash string
}

// CommitTime is the layout of [Build.Committed].
const CommitTime = "20060102150405"

// ParseBuild is the inverse of [Build.Tag].
func ParseBuild(tag string) Build {
	version, source, _ := strings.CutLast(tag, "-")
	if committed, hash, found := strings.Cut(source, "."); found {
		return Build{Version: version, Committed: committed, Hash: hash}
	}
	return Build{Version: version, Hash: source}
}

// Tag returns the tag of [BuildImage].
func (b Build) Tag() string {
	if b.Committed == "" {
		return b.Version + "-" + b.Hash
	}
	return b.Version + "-" + b.Committed + "." + b.Hash
}

// Compare orders builds by their version, and then by their commit. An invalid version and a missing time come first. The builds of one
// commit compare as equal, so that a build with uncommitted changes can replace its predecessor.
func (b Build) Compare(other Build) int {
	own, others := b.semanticVersion(), other.semanticVersion()
	switch {
	case own.LessThan(others):
		return -1
	case own.GreaterThan(others):
		return 1
	}
	return cmp.Compare(b.Committed, other.Committed)
}

func (b Build) semanticVersion() *version.Version {
	if parsed, err := version.ParseSemantic(b.Version); err == nil {
		return parsed
	}
	return version.MustParseSemantic("v0.0.0")
}
