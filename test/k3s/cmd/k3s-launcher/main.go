// Command k3s-launcher is the k3s binary of the test environment, once package release has appended a version to it.
//
// Like K3s' cmd/k3s, it prints its version itself, and executes the actual program for everything else.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"syscall"

	"github.com/capk3s/capk3s/test/sandbox/release"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "k3s-launcher:", err)
		os.Exit(1)
	}
}

func run() error {
	version, defect, err := release.Read("/proc/self/exe")
	if err != nil {
		return err
	}
	if len(os.Args) > 1 && (os.Args[1] == "--version" || os.Args[1] == "-v") {
		// K3s prints the name that it was called by, and its commit.
		fmt.Printf("%s version %s (00000000)\ngo version %s\n", filepath.Base(os.Args[0]), version, runtime.Version())
		return nil
	}
	for name, value := range map[string]string{release.VersionVariable: version, release.DefectVariable: string(defect)} {
		if err := os.Setenv(name, value); err != nil {
			return err
		}
	}
	return syscall.Exec(release.Emulator, os.Args, os.Environ()) //nolint:gosec // a fixed binary
}
