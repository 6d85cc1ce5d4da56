// Package compatibility compares the working tree with every release: the Go API, the CRDs, the operator's flags, the
// plugin's commands and JSON output, the release files and the make targets.
//
// The baseline is always derived from the released commit. Source and CRDs are read from Git history. Whatever needs a
// released binary is recorded in testdata/VERSION/interface.json by "make record-releases".
//
// Accepted differences are listed in testdata/VERSION/accepted-*.txt, each below a comment with the reason.
package compatibility
