//go:build e2e

package quickstart

import "strings"

// The K3s versions with which the quick start creates and upgrades its cluster.
const (
	FirstK3s  = "v1.35.9+k3s1"
	SecondK3s = "v1.36.5+k3s1"
)

// WithK3s returns the step with different K3s versions in its commands and its output.
func (s Step) WithK3s(first, second string) Step {
	versions := strings.NewReplacer(FirstK3s, first, SecondK3s, second)
	return Step{Commands: versions.Replace(s.Commands), output: versions.Replace(s.output)}
}
