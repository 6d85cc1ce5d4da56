// Package machinename generates the names of a control plane's Machines.
package machinename

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"text/template"

	utilrand "k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/validation"
)

const (
	// defaultNameTemplate is used when spec.machineNaming is not set.
	defaultNameTemplate = "{{ .kthreesControlPlane.name }}-{{ .random }}"

	// randomLength is the length of the template variable .random.
	randomLength = 5

	// maxNameLength is the maximum length of a host name and of a label value.
	maxNameLength = 63

	// maxNameValueLength is the maximum number of bytes that a function in the Machine name template may return.
	maxNameValueLength = 4096
)

// Naming holds spec.machineNaming.template, which may be empty, and the names that it can use.
type Naming struct{ Template, Cluster, ControlPlane string }

// New generates a Machine name. If the template fails, it uses the default name pattern.
func (n Naming) New() string {
	random := utilrand.String(randomLength)
	name, err := n.renderName(random)
	if err != nil {
		// [Naming.Check] rejects broken templates, but tries only one value of .random. A template that branches on .random
		// can pass that check and still fail here.
		return truncateName(n.ControlPlane+"-"+random, random)
	}
	return name
}

// Check returns an error if spec.machineNaming.template does not produce a valid name.
func (n Naming) Check() error {
	// Use a fixed value for the template variable .random. Errors are shown in a condition, whose message must stay the same
	// between reconciles.
	if _, err := n.renderName(strings.Repeat("x", randomLength)); err != nil {
		return fmt.Errorf("spec.machineNaming.template is invalid: %w. Correct or remove it", err)
	}
	return nil
}

// repetition matches the template actions that can loop or recurse.
var repetition = regexp.MustCompile(`\{\{(range|template) `)

// renderName executes the name template. Its time and memory are bounded, because all clusters share the operator.
func (n Naming) renderName(random string) (string, error) {
	parsed, err := template.New("name").Option("missingkey=error").Funcs(boundedFunctions).
		Parse(cmp.Or(n.Template, defaultNameTemplate))
	if err != nil {
		return "", err
	}
	if repetition.MatchString(parsed.Root.String()) {
		return "", errors.New("the template actions {{range}}, {{template}} and {{block}} are not supported")
	}
	var text strings.Builder
	err = parsed.Execute(&text, map[string]any{
		"cluster":             map[string]string{"name": n.Cluster},
		"kthreesControlPlane": map[string]string{"name": n.ControlPlane},
		"random":              random,
	})
	if err != nil {
		return "", err
	}
	name := truncateName(text.String(), random)
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return "", fmt.Errorf("%q is not a host name of lower-case letters, digits, dots and dashes", name)
	}
	return name, nil
}

// truncateName shortens a name that is too long, and ends it with the random string so that it stays unique.
func truncateName(name, random string) string {
	if len(name) > maxNameLength {
		return name[:maxNameLength-randomLength] + random
	}
	return name
}

// boundedFunctions replaces the built-in template functions that can produce large strings with versions that limit their output.
// This keeps a Machine name template from exhausting the operator's memory.
var boundedFunctions = template.FuncMap{
	"print":    func(args ...any) (string, error) { return bounded(fmt.Sprint(args...)) },
	"println":  func(args ...any) (string, error) { return bounded(fmt.Sprintln(args...)) },
	"printf":   func(format string, args ...any) (string, error) { return bounded(fmt.Sprintf(format, args...)) },
	"html":     func(args ...any) (string, error) { return bounded(template.HTMLEscaper(args...)) },
	"js":       func(args ...any) (string, error) { return bounded(template.JSEscaper(args...)) },
	"urlquery": func(args ...any) (string, error) { return bounded(template.URLQueryEscaper(args...)) },
}

func bounded(value string) (string, error) {
	if len(value) > maxNameValueLength {
		return "", fmt.Errorf("the function's output is longer than %d bytes", maxNameValueLength)
	}
	return value, nil
}
