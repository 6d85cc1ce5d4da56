// Package release builds the k3s binaries of the test environment.
//
// A real k3s binary is a launcher that unpacks the actual program and executes it. Here, it is the small program k3s-launcher,
// which executes the K3s emulator. A line with the version is appended to the launcher, so replacing the file upgrades K3s.
package release

import (
	"bytes"
	"fmt"
	"os"
	"strings"
)

const (
	// Dir holds the binaries of a cluster's published releases, on machines that run pods. Each file has the name of its version.
	Dir = "/var/lib/sandbox/releases"

	// VersionVariable passes the version from the launcher to the emulator.
	VersionVariable = "K3S_VERSION"
	// DefectVariable passes the defect from the launcher to the emulator.
	DefectVariable = "K3S_EMULATOR_DEFECT"

	// Launcher is the path of k3s-launcher on a machine.
	Launcher = "/var/lib/sandbox/bin/k3s-launcher"
	// Emulator is the path of the K3s emulator on a machine.
	Emulator = "/var/lib/sandbox/bin/k3s-emulator"
)

// Defect is the way in which a release is broken. Except with NotExecutable, "k3s --version" and "k3s kubectl" work.
type Defect string

const (
	// Good is a release without a defect.
	Good Defect = ""
	// NotExecutable is a file that the kernel refuses to execute, like a binary for a different architecture.
	NotExecutable Defect = "not-executable"
	// ExitsAtStart exits with code 1 before it reads its configuration or data.
	ExitsAtStart Defect = "exits-at-start"
	// KubeletExits starts normally until the kubelet fails, which ends K3s. On a server, the API is ready before that.
	KubeletExits Defect = "kubelet-exits"
	// UpgradesEtcdAndExits has an etcd that is one minor version newer than that of the good release. It exits with code 1 once
	// etcd runs. By then, a sole member has raised the cluster version, so the previous release refuses the data. An agent
	// exits at once.
	UpgradesEtcdAndExits Defect = "upgrades-etcd-and-exits"
)

// Binary returns the k3s binary of a release, given the path of k3s-launcher. The sandbox's install script writes the same bytes.
func Binary(launcher, version string, defect Defect) ([]byte, error) {
	content, err := os.ReadFile(launcher)
	if err != nil {
		return nil, err
	}
	if defect == NotExecutable {
		// Bytes 18 and 19 of an ELF header name the architecture, and zero is none.
		clear(content[18:20])
	}
	return fmt.Appendf(content, "\n%s\n", strings.TrimSpace(version+" "+string(defect))), nil
}

// Read returns the version and the defect of a k3s binary.
func Read(path string) (version string, defect Defect, err error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return "", Good, err
	}
	content, complete := bytes.CutSuffix(content, []byte("\n"))
	line := string(content[bytes.LastIndexByte(content, '\n')+1:])
	if !complete || !strings.HasPrefix(line, "v") {
		return "", Good, fmt.Errorf("%s does not end with a version", path)
	}
	version, name, _ := strings.Cut(line, " ")
	return version, Defect(name), nil
}
