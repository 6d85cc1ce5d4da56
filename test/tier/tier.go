// Package tier moves expensive tests from "make test" to .ci/run, and from there to "make test-all".
package tier

import (
	"os"
	"testing"
)

// representativeVariable is set by "make test" and "make test-quick", unless EXTENDED=1.
const representativeVariable = "CAPK3S_REPRESENTATIVE"

// pinnedVariable is set by "make test-all".
const pinnedVariable = "CAPK3S_PINNED_KUBERNETES"

// Extended skips a test in "make test". Use it if the test repeats a scenario for many inputs or faults, or if it needs its own API
// server or binary. A cheaper test must cover the main path.
func Extended(t *testing.T) {
	t.Helper()
	if !IsExtended() {
		t.Skip(`"make test EXTENDED=1" runs it`)
	}
}

// IsExtended reports whether the tests of [Extended] run.
func IsExtended() bool { return os.Getenv(representativeVariable) == "" }

// NeedsPinnedKubernetes ends a test whose API server lacks a feature, as conda-forge's older version may. It skips the test, except in
// "make test-all": that provides the pinned version, so the test fails.
func NeedsPinnedKubernetes(t *testing.T, feature string) {
	t.Helper()
	if os.Getenv(pinnedVariable) != "" {
		t.Fatalf("the API server lacks %s, although it should have the pinned version", feature)
	}
	t.Skipf(`the API server lacks %s; "make test-all" runs the test`, feature)
}
