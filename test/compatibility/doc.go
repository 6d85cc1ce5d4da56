// Package compatibility compares the working tree's CRDs with those of every release, because they hold stored data. It compares
// the operator's flags, the plugins' commands and JSON output, and the release files with those of the latest release.
//
// The baseline is always derived from the released commit. Source and CRDs are read from Git history. Whatever needs a
// released binary is recorded in testdata/interface.json by "make record-release".
//
// Accepted differences are listed in testdata/VERSION/accepted-*.txt, each below a comment with the reason.
package compatibility
