package k3srelease

import "github.com/blang/semver/v4"

// Range is a series of consecutive releases. Its bounds are Kubernetes versions, such as 1.36.5. A release candidate counts as its
// release, and the K3s build number is ignored.
type Range struct {
	// From is the first release, and Before is the first release after the range. An empty bound is open.
	From, Before string

	// Fixed is true if the range ends because Before has a fix.
	Fixed bool
}

func from(first string) Range            { return Range{From: first} }
func between(first, before string) Range { return Range{From: first, Before: before} }
func fixed(first, fix string) Range      { return Range{From: first, Before: fix, Fixed: true} }

// outside returns the releases between and after ranges that have an end.
func outside(ranges []Range) []Range {
	gaps := make([]Range, len(ranges))
	for i, r := range ranges {
		gaps[i].From = r.Before
		if i > 0 {
			gaps[i-1].Before = r.From
		}
	}
	return gaps
}

// Contains reports whether a K3s version, such as v1.36.5+k3s1, is in the range. It is false for an invalid version.
func (r Range) Contains(version string) bool {
	parsed, err := semver.ParseTolerant(version)
	if err != nil {
		return false
	}
	parsed.Pre = nil
	started := r.From == "" || parsed.GTE(semver.MustParse(r.From))
	ended := r.Before != "" && parsed.GTE(semver.MustParse(r.Before))
	return started && !ended
}
