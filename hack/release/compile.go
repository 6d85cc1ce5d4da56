package release

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"strings"

	"github.com/capk3s/capk3s/hack/checkout"
)

// compile builds a main package of the checkout for a platform. The binary contains neither the directory of the checkout
// nor its Git state. ldflags are added to the linker's flags.
func compile(platform, pkg, binary string, ldflags ...string) error {
	linking := strings.Join(append([]string{"-ldflags=-s", "-w"}, ldflags...), " ")
	if _, err := goCommand(platform, "build", "-trimpath", "-buildvcs=false", linking, "-o", binary, pkg); err != nil {
		return fmt.Errorf("compiling %s for %s: %w", pkg, platform, err)
	}
	return nil
}

// goCommand runs the go command for a platform, with the same environment as the image build, and returns its standard output.
func goCommand(platform string, args ...string) (string, error) {
	system, architecture, found := strings.Cut(platform, "/")
	if !found {
		return "", fmt.Errorf("%q is not a valid platform: write it like linux/amd64", platform)
	}
	cmd := exec.Command("go", args...)
	cmd.Dir = checkout.Root()
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS="+system, "GOARCH="+architecture)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, bytes.TrimSpace(stderr.Bytes()))
	}
	return string(out), nil
}
