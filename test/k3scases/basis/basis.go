// Package basis records the evidence for each K3s conformance case: an observation of a real K3s, or K3s' source.
//
// Every case runs through [Run], which requires a [Mark]. The tests of this package read the source of the cases. They fail
// for a subtest or an assertion outside a marked case, and when test/k3scases/README.md does not list the derived cases.
package basis

import (
	"strings"
	"testing"
)

// Observation identifies a real K3s and the way in which it was observed.
type Observation string

const (
	// Probe is a series of single requests, joins and restores.
	Probe Observation = "a build of K3s 1.36 with --disable-agent, probed with single commands"

	// SuiteRun is a run of the conformance suite, on the build that test/README.md describes. Use it only if every assertion
	// of the case ran, and none depends on the emulator or on a part that the build replaces.
	SuiteRun Observation = "a build of K3s 1.36 with --disable-agent, in a run of this case"
)

// Mark is the evidence for a case. The zero value is invalid.
type Mark struct {
	evidence string
}

// Observed marks a case whose assertions were all observed on a real K3s. The fact summarizes the observation.
func Observed(on Observation, fact string) Mark {
	return Mark{"observed on " + string(on) + ": " + fact}
}

// Derived marks a case with at least one assertion that was only read from source. The feature is the part of the product
// that depends on the case. Files are paths in k3s-io/k3s, unless they begin with the name of a different repository:
// kubernetes, etcd or dynamiclistener.
func Derived(feature string, files ...string) Mark {
	return Mark{"derived from " + strings.Join(files, ", ") + "; needed for: " + feature}
}

// EmulatorOnly marks a case that makes no claim about K3s, because it tests something that only the emulator has.
func EmulatorOnly(what string) Mark {
	return Mark{"not K3s behavior: " + what}
}

// Run runs a case as a subtest and reports whether it passed. It logs the mark, so a failure shows its evidence.
func Run(t *testing.T, name string, mark Mark, test func(*testing.T)) bool {
	t.Helper()
	return t.Run(name, func(t *testing.T) {
		if mark.evidence == "" {
			t.Fatal("the case has no mark")
		}
		t.Log(mark.evidence)
		test(t)
	})
}

// Row runs one row of a table as a subtest of a case. The mark of that case must hold for the row.
func Row(t *testing.T, name string, test func(*testing.T)) {
	t.Helper()
	t.Run(name, test)
}
