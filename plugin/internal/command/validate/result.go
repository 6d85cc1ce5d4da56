package validate

import (
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"unicode"
)

type severity string

const (
	invalid severity = "Error"
	warning severity = "Warning"
	skipped severity = "Skipped"
)

// result is the output of the command.
type result struct {
	// Valid is true if no finding is an error.
	Valid bool `json:"valid"`

	// Checked is the number of this provider's objects in the input.
	Checked  int       `json:"checked"`
	Findings []finding `json:"findings"`

	// These count the skipped files: those that are not Kubernetes objects, and kustomizations and their patches.
	OtherFiles     int `json:"otherFiles,omitempty"`
	KustomizeFiles int `json:"kustomizeFiles,omitempty"`
}

// finding is a problem or a skipped check. Line is where the object begins.
type finding struct {
	Severity  severity `json:"severity"`
	File      string   `json:"file"`
	Line      int      `json:"line,omitempty"`
	Kind      string   `json:"kind,omitempty"`
	Namespace string   `json:"namespace,omitempty"`
	Name      string   `json:"name,omitempty"`
	Field     string   `json:"field,omitempty"`
	Message   string   `json:"message"`
}

// String returns the finding as one line.
func (f finding) String() string {
	parts := []string{f.File, string(f.Severity)}
	if f.Kind != "" {
		parts = []string{fmt.Sprintf("%s:%d", f.File, f.Line), string(f.Severity), f.Kind + " " + path.Join(f.Namespace, f.Name)}
	}
	if f.File == "" {
		parts = parts[1:] // The object comes from a built-in template.
	}
	if !strings.HasPrefix(f.Message, f.Field) {
		parts = append(parts, f.Field)
	}
	// Names in a manifest must not add lines or terminal commands to the output.
	return strings.Join(strings.FieldsFunc(strings.Join(append(parts, f.Message), ": "), unicode.IsControl), " ")
}

func (r *result) add(f finding) {
	if r.Valid = r.Valid && f.Severity != invalid; !slices.Contains(r.Findings, f) {
		r.Findings = append(r.Findings, f)
	}
}

// Text implements [cli.TextPrinter].
func (r *result) Text(w io.Writer) error {
	count := map[severity]int{}
	for _, f := range r.Findings {
		count[f.Severity]++
		fmt.Fprintln(w, f)
	}
	if r.OtherFiles > 0 {
		fmt.Fprintf(w, "Skipped files that are not Kubernetes objects: %d\n", r.OtherFiles)
	}
	if r.KustomizeFiles > 0 {
		fmt.Fprintf(w, "Skipped files of Kustomize: %d. To check them, validate the output of kubectl kustomize\n", r.KustomizeFiles)
	}
	_, err := fmt.Fprintf(w, "Objects: %d, errors: %d, warnings: %d, skipped checks: %d\n", r.Checked, count[invalid], count[warning], count[skipped])
	return err
}
