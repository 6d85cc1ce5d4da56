package controllers

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"text/template"

	utilrand "k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/validation"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

const (
	// defaultNameTemplate names Machines when spec.machineNaming is not set.
	defaultNameTemplate = "{{ .kthreesControlPlane.name }}-{{ .random }}"

	// randomLength is the length of .random.
	randomLength = 5

	// maxNameLength is the longest host name and label value.
	maxNameLength = 63

	// maxNameValueLength limits the result of a function in a name template.
	maxNameValueLength = 4096
)

// machineName returns a name for a new Machine. A template that fails is reported by [checkNaming], which prevents new
// Machines. The default is for one that fails only with some random values.
func machineName(cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane) string {
	random := utilrand.String(randomLength)
	name, err := renderName(cluster, controlPlane, random)
	if err != nil {
		return truncateName(controlPlane.Name+"-"+random, random)
	}
	return name
}

// checkNaming returns an error if spec.machineNaming.template does not produce a valid name.
func checkNaming(cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane) error {
	// The name is part of a condition's message, so it must not be random.
	if _, err := renderName(cluster, controlPlane, strings.Repeat("x", randomLength)); err != nil {
		return fmt.Errorf("spec.machineNaming.template is invalid: %w. Correct or remove it", err)
	}
	return nil
}

// repetition matches the actions of a parsed template that can run without end.
var repetition = regexp.MustCompile(`\{\{(range|template) `)

// renderName runs the name template. Its time and memory are bounded, because all clusters share the operator.
func renderName(cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane, random string) (string, error) {
	parsed, err := template.New("name").Option("missingkey=error").Funcs(boundedFunctions).
		Parse(cmp.Or(controlPlane.Spec.MachineNaming.Template, defaultNameTemplate))
	if err != nil {
		return "", err
	}
	if repetition.MatchString(parsed.Root.String()) {
		return "", errors.New("the actions range, template and block are not supported")
	}
	var text strings.Builder
	err = parsed.Execute(&text, map[string]any{
		"cluster":             map[string]string{"name": cluster.Name},
		"kthreesControlPlane": map[string]string{"name": controlPlane.Name},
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

// truncateName keeps the beginning of a name that is too long, and gives it a random end.
func truncateName(name, random string) string {
	if len(name) > maxNameLength {
		return name[:maxNameLength-randomLength] + random
	}
	return name
}

// boundedFunctions replace the built-in template functions that can return a longer string than they get.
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
		return "", fmt.Errorf("the result is longer than %d bytes", maxNameValueLength)
	}
	return value, nil
}
