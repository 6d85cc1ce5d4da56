package plugin

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/text"
)

// seenMessages is the set of condition message lines that were already printed.
type seenMessages map[string]bool

// next splits a condition message into its bullet points and returns the ones that have not been seen before, marking them as
// seen.
func (m seenMessages) next(message string) []string {
	var lines []string
	for _, line := range strings.Split("\n"+message, "\n* ") {
		if line = oneLine(line); line != "" && !m[line] {
			m[line] = true
			lines = append(lines, line)
		}
	}
	return lines
}

// row prints a table row. Empty cells are printed as a dash.
func row(w io.Writer, cells ...string) {
	for i, cell := range cells {
		cells[i] = cmp.Or(oneLine(cell), "-")
	}
	fmt.Fprintln(w, strings.Join(cells, "\t"))
}

// oneLine collapses white space to fit s into a table cell, and removes control characters, which a workload cluster could inject.
func oneLine(s string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, strings.Join(strings.Fields(s), " "))
}

// yesNo formats a boolean for a table.
func yesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

// timeText formats a time in UTC.
func timeText(t metav1.Time) string { return text.Time(t.Time) }
