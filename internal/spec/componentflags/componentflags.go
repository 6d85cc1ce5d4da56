// Package componentflags reports which flags, feature gates and admission plugins each supported Kubernetes version has. Its table
// is generated from the real components by hack/componentflags.
package componentflags

import (
	_ "embed"
	"strconv"
	"strings"
	"sync"
)

// These are the groups of the table, besides one for the flags of each component, such as "kubelet".
const (
	FeatureGates     = "feature-gate"
	AdmissionPlugins = "admission-plugin"
)

// State is the state of a name in one minor version.
type State byte

// These are the states. Only a feature gate can be locked.
const (
	Absent      State = '-'
	Present     State = '+'
	LockedTrue  State = 't'
	LockedFalse State = 'f'
)

// Name identifies a flag, a feature gate or an admission plugin.
type Name struct{ Group, Name string }

// Table holds the states of all names that any version has had.
type Table struct {
	// Oldest and Newest are the minor versions of the first and the last column, such as 33 for Kubernetes 1.33.
	Oldest, Newest int

	// Rows has one [State] for each minor version.
	Rows map[Name]string
}

//go:embed table.txt
var embedded string

// Embedded returns the generated table, which callers must not change.
var Embedded = sync.OnceValue(func() *Table {
	t := &Table{Rows: map[Name]string{}}
	for line := range strings.Lines(embedded) {
		switch fields := strings.Fields(line); {
		case len(fields) != 3:
		case fields[0] == "minors":
			// A test compares these numbers with the supported versions.
			t.Oldest, _ = strconv.Atoi(fields[1])
			t.Newest, _ = strconv.Atoi(fields[2])
		default:
			t.Rows[Name{fields[1], fields[2]}] = fields[0]
		}
	}
	return t
})

// Support describes a name in one minor version. The zero value means that the name works, or that the table cannot tell.
type Support struct {
	// Unknown is true if no version has the name.
	Unknown bool

	// AddedIn is the first minor version with the name, if that is a later one.
	AddedIn int

	// RemovedIn is the first minor version of the table that no longer has the name.
	RemovedIn int

	// Locked is the only value that a feature gate accepts, or nil if it accepts both.
	Locked *bool
}

// Lookup returns the support for a name in Kubernetes 1.minor. For a version after the table, it reports only the names that were
// already removed or locked. For a version before the table, it reports nothing.
func (t *Table) Lookup(name Name, minor int) Support {
	row, known := t.Rows[name]
	if !known || minor < t.Oldest {
		return Support{Unknown: minor >= t.Oldest && minor <= t.Newest}
	}
	column := min(minor, t.Newest) - t.Oldest
	if state := State(row[column]); state == Present {
		return Support{}
	} else if state != Absent {
		return Support{Locked: new(state == LockedTrue)}
	}
	if later := strings.TrimLeft(row[column:], string(Absent)); later != "" {
		return Support{AddedIn: t.Newest + 1 - len(later)}
	}
	return Support{RemovedIn: t.Oldest + len(strings.TrimRight(row, string(Absent)))}
}
