package k3s

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"

	"github.com/blang/semver/v4"
)

// Version is the version of a K3s release, such as v1.36.3+k3s1 or v1.36.3-rc2+k3s1.
type Version struct {
	// Kubernetes is the part of the K3s version before +k3s: 1.36.3 for v1.36.3+k3s1, and 1.36.3-rc.2 for v1.36.3-rc2+k3s1.
	Kubernetes semver.Version

	// Build is the number after +k3s: 2 for v1.36.3+k3s2.
	Build uint64
}

// versionForm captures the pre-release name and number separately, so that rc10 sorts after rc9.
var versionForm = regexp.MustCompile(`^v(\d+\.\d+\.\d+)(?:-([a-z]+)\.?(\d+))?\+k3s(\d+)$`)

// ParseVersion parses the version of a K3s release. The leading v and the +k3sN suffix are required.
func ParseVersion(s string) (Version, error) {
	parts := versionForm.FindStringSubmatch(s)
	if parts == nil {
		return Version{}, fmt.Errorf("%q is not a valid K3s version: write it as v1.36.5+k3s1", s)
	}
	number := parts[1]
	if parts[2] != "" {
		number += "-" + parts[2] + "." + parts[3]
	}
	kubernetes, err := semver.Parse(number)
	if err != nil {
		return Version{}, fmt.Errorf("%q is not a valid K3s version: %w", s, err)
	}
	build, err := strconv.ParseUint(parts[4], 10, 32)
	if err != nil {
		return Version{}, fmt.Errorf("%q is not a valid K3s version: build number: %w", s, err)
	}
	return Version{Kubernetes: kubernetes, Build: build}, nil
}

// Compare returns a negative number if v is older than w, zero if they are the same release, and a positive number if v is newer.
func (v Version) Compare(w Version) int {
	if order := v.Kubernetes.Compare(w.Kubernetes); order != 0 {
		return order
	}
	return cmp.Compare(v.Build, w.Build)
}

// Compare returns a negative number if version a is older than b, zero if they are the same, and a positive number if a is newer.
// Unlike semantic versioning, it distinguishes v1.36.3+k3s1 from v1.36.3+k3s2. Invalid versions sort first, in lexical order.
func Compare(a, b string) int {
	first, _ := ParseVersion(a)
	second, _ := ParseVersion(b)
	return cmp.Or(first.Compare(second), cmp.Compare(a, b))
}

// SameMinor reports whether two releases have the same minor version of Kubernetes.
func SameMinor(a, b string) bool {
	first, _ := ParseVersion(a)
	second, _ := ParseVersion(b)
	return first.Kubernetes.Major == second.Kubernetes.Major && first.Kubernetes.Minor == second.Kubernetes.Minor
}

// SkipsMinor reports whether an upgrade between two releases skips a minor version, which Kubernetes does not allow.
func SkipsMinor(from, to string) bool {
	first, err := ParseVersion(from)
	second, nextErr := ParseVersion(to)
	return err == nil && nextErr == nil && (second.Kubernetes.Major != first.Kubernetes.Major || second.Kubernetes.Minor > first.Kubernetes.Minor+1)
}
