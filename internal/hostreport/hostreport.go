// Package hostreport defines the format in which scripts on a host report their results, over SSH and through the Pod of a node task.
//
// A report consists of lines such as "k3s-report: claim ID", each with a key and an optional value. Every request brings its own script,
// and no report is stored on a host, so the keys may change between releases. The files that those scripts read on a host may not.
package hostreport

import (
	_ "embed" // For the script.
	"strings"
)

// Prefix precedes each entry of a report.
const Prefix = "k3s-report: "

// Functions defines the shell functions "report KEY [VALUE]..." and "report_each KEY".
//
//go:embed report.sh
var Functions string

// Cut returns the entry in a line. It ignores text before the prefix, because a login script may print a greeting without a newline.
func Cut(line string) (key, value string, found bool) {
	_, entry, found := strings.Cut(line, Prefix)
	key, value, _ = strings.Cut(strings.TrimSpace(entry), " ")
	return key, value, found
}

// Entries maps the keys of a report to their values, in the order of the lines. A host can report any text as a value.
type Entries map[string][]string

// Parse returns the entries in a script's output, and ignores all other lines.
func Parse(output string) Entries {
	entries := Entries{}
	for line := range strings.Lines(output) {
		if key, value, found := Cut(line); found {
			entries[key] = append(entries[key], value)
		}
	}
	return entries
}

// Has reports whether the key has an entry, even one without a value.
func (e Entries) Has(key string) bool { return len(e[key]) > 0 }

// Last returns the last value of the key, or "" if it has none.
func (e Entries) Last(key string) string {
	if !e.Has(key) {
		return ""
	}
	return e[key][len(e[key])-1]
}
