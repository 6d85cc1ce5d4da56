// Package programs finds the binaries that tests run, and decides what happens to a test when one is missing.
//
// With a plain "go test", such a test is skipped. Under make and in CI it fails, because a skipped suite would look
// like a passing one.
package programs

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// noSkipVariable is set by the Makefile.
const noSkipVariable = "CAPK3S_NO_SKIP"

// CacheDir returns the directory in which make keeps binaries and manifests: $CAPK3S_CACHE, by default capk3s in the
// user's cache directory.
func CacheDir() (string, error) {
	if dir := os.Getenv("CAPK3S_CACHE"); dir != "" {
		return dir, nil
	}
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("finding the cache directory: %w", err)
	}
	return filepath.Join(dir, "capk3s"), nil
}

// Find returns the path of a binary in $KUBEBUILDER_ASSETS, or else in the cache.
func Find(name string) (string, error) {
	// Go's test cache ignores files outside the module, but it records the variables that a test reads. The Makefile
	// sets this one, so that a cached result does not survive a change of the binaries.
	_ = os.Getenv("PROGRAMS_CHECKSUM")

	cache, err := CacheDir()
	if err != nil {
		return "", err
	}
	for _, dir := range []string{os.Getenv("KUBEBUILDER_ASSETS"), filepath.Join(cache, "bin")} {
		path := filepath.Join(dir, name)
		if _, err := os.Stat(path); dir != "" && err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf(`%s is not in the cache: run "make test", or "make test-binaries" for the binaries of all suites`, name)
}

// Require returns the path of a binary as [Find] does. If the binary is missing, Require skips or fails the test.
func Require(t testing.TB, name string) string {
	t.Helper()
	path, err := Find(name)
	Skip(t, err)
	return path
}

// Installed returns an error unless all the system programs are on PATH, or in /usr/sbin, which Debian puts only on root's PATH.
func Installed(names ...string) error {
	for _, name := range names {
		_, notOnPath := exec.LookPath(name)
		_, notInSbin := exec.LookPath(filepath.Join("/usr/sbin", name))
		if notOnPath != nil && notInSbin != nil {
			return fmt.Errorf(`%s is not installed: "make test" installs it, or names its package`, name)
		}
	}
	return nil
}

// Skip ends a test that lacks a program, with a skip or a failure. It does nothing if missing is nil.
func Skip(t testing.TB, missing error) {
	t.Helper()
	switch {
	case missing == nil:
	case maySkip():
		t.Skip(missing)
	default:
		t.Fatal(missing)
	}
}

// SkipAll is [Skip] for a TestMain: it ends the process.
func SkipAll(missing error) {
	switch {
	case missing == nil:
	case maySkip():
		fmt.Println("SKIP:", missing)
		os.Exit(0)
	default:
		fmt.Println("FAIL:", missing)
		os.Exit(1)
	}
}

func maySkip() bool { return os.Getenv(noSkipVariable) == "" && os.Getenv("CI") == "" }
