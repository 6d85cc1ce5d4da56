// Package output formats the results that several commands print.
package output

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/text"
)

// SeenMessages is the set of condition message lines that were already printed.
type SeenMessages map[string]bool

// Next splits a condition message into its bullet points and returns the ones that have not been seen before, marking them as
// seen.
func (m SeenMessages) Next(message string) []string {
	var lines []string
	for line := range strings.SplitSeq("\n"+message, "\n* ") {
		if line = OneLine(line); line != "" && !m[line] {
			m[line] = true
			lines = append(lines, line)
		}
	}
	return lines
}

// Row prints a table row. Empty cells are printed as a dash.
func Row(w io.Writer, cells ...string) {
	for i, cell := range cells {
		cells[i] = cellText(cell)
	}
	fmt.Fprintln(w, strings.Join(cells, "\t"))
}

func cellText(s string) string { return cmp.Or(OneLine(s), "-") }

// OneLine collapses white space to fit s into a table cell, and removes control characters, which a workload cluster could inject.
func OneLine(s string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, strings.Join(strings.Fields(s), " "))
}

// YesNo formats a boolean for a table.
func YesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

// TimeText formats a time in UTC.
func TimeText(t metav1.Time) string { return text.Time(t.Time) }
