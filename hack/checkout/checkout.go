// Package checkout locates this repository's root directory for build tools and tests.
package checkout

import (
	"bytes"
	"os"
	"path/filepath"
)

// Root returns the root of the repository that contains the working directory. Outside the repository it returns the working directory, so
// callers fail with a file-not-found error.
func Root() string {
	here, err := os.Getwd()
	if err != nil {
		return "."
	}
	for dir := here; ; dir = filepath.Dir(dir) {
		module, err := os.ReadFile(filepath.Join(dir, "go.mod"))
		if err == nil && bytes.HasPrefix(module, []byte("module github.com/capk3s/capk3s\n")) {
			return dir
		}
		if dir == filepath.Dir(dir) {
			return here
		}
	}
}
