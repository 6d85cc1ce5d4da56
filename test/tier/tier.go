// Package tier moves expensive tests from "make test" to .ci/run.
package tier

import (
	"os"
	"testing"
)

// representativeVariable is set by "make test" and "make test-quick", unless EXTENDED=1.
const representativeVariable = "CAPK3S_REPRESENTATIVE"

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
