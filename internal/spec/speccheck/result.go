package speccheck

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// Result holds the validation messages for the user.
type Result struct {
	// Errors lists the problems with which a new node is certain to fail. They prevent new servers from being created.
	Errors []string

	// Warnings lists the problems that do not block any operation, such as a setting that K3s ignores.
	Warnings []string
}

// All returns the errors, followed by the warnings.
func (r Result) All() []string { return slices.Concat(r.Errors, r.Warnings) }

func (r *Result) add(message string, fatal bool) {
	if fatal {
		r.Errors = append(r.Errors, message)
	} else {
		r.Warnings = append(r.Warnings, message)
	}
}

// fileIndex matches the index in files[N], which may differ between two specs with the same file.
var fileIndex = regexp.MustCompile(`files\[\d+\]`)

// checksum identifies a problem across specs.
func checksum(problem k3s.Problem) string {
	return fmt.Sprintf("%.6x", sha256.Sum256([]byte(fileIndex.ReplaceAllString(problem.Message, ""))))
}

func hasProblem(problems []k3s.Problem, problem k3s.Problem) bool {
	wanted := checksum(problem)
	return slices.ContainsFunc(problems, func(other k3s.Problem) bool { return checksum(other) == wanted })
}

// Upgrade returns the problems that check finds in the version to, but not in the version from.
func Upgrade(from, to string, check func(version string) Result) Result {
	before, after := check(from).All(), check(to)
	existed := func(message string) bool { return slices.Contains(before, strings.ReplaceAll(message, to, from)) }
	return Result{Errors: slices.DeleteFunc(after.Errors, existed), Warnings: slices.DeleteFunc(after.Warnings, existed)}
}
