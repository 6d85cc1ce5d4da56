package supervisor

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// faultFile is the name of a file in the server directory with which a test makes the next token request fail. It contains the
// name of a step, optionally followed by "exit". K3s has no such file.
const faultFile = "fail-token-request"

// step is one part of a token request.
type step struct {
	name string
	run  func() error
}

// fault is a failure that a test has injected. The zero value is no failure.
type fault struct {
	// after is the name of the last step that runs.
	after string
	// exit is true if the process is killed instead of responding.
	exit bool
}

// takeFault reads and removes the fault file. It returns an error if the file does not name one of the steps.
func takeFault(serverDir string, steps []step) (fault, error) {
	path := filepath.Join(serverDir, faultFile)
	content, err := os.ReadFile(path)
	if os.IsNotExist(err) {
		return fault{}, nil
	}
	if err != nil {
		return fault{}, err
	}
	name, exit := strings.CutSuffix(strings.TrimSpace(string(content)), " exit")
	if !slices.ContainsFunc(steps, func(s step) bool { return s.name == name }) {
		// The file stays, so every request fails and the test cannot pass by mistake.
		return fault{}, fmt.Errorf("%s: there is no step %q", path, name)
	}
	return fault{after: name, exit: exit}, os.Remove(path)
}

// runSteps runs the steps in order, until one fails or the injected fault occurs.
func runSteps(serverDir string, steps []step) error {
	injected, err := takeFault(serverDir, steps)
	if err != nil {
		return err
	}
	for _, s := range steps {
		if err := s.run(); err != nil {
			return err
		}
		if s.name != injected.after {
			continue
		}
		if injected.exit {
			_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
		}
		return fmt.Errorf("injected failure after step %s", s.name)
	}
	return nil
}
