//go:build linux

package machine

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/capk3s/capk3s/test/sandbox/release"
)

// Publish lets the machines of a namespace pull the upgrade image of a K3s release, including machines that already run.
func (h *Host) Publish(namespace, version string, defect release.Defect) error {
	if err := h.writeRelease(filepath.Join(h.releasesDir(namespace), version), version, defect); err != nil {
		return fmt.Errorf("publishing release %s: %w", version, err)
	}
	return nil
}

// InstallK3s replaces the machine's /usr/local/bin/k3s. It does not restart K3s.
func (m *Machine) InstallK3s(version string, defect release.Defect) error {
	if err := m.host.writeRelease(m.Path("/usr/local/bin/k3s"), version, defect); err != nil {
		return fmt.Errorf("installing release %s on machine %s: %w", version, m, err)
	}
	return nil
}

func (h *Host) releasesDir(namespace string) string {
	return filepath.Join(h.Dir, "releases", namespace)
}

// writeRelease replaces a file atomically, because a machine may be reading it.
func (h *Host) writeRelease(path, version string, defect release.Defect) error {
	binary, err := release.Binary(h.program("k3s-launcher"), version, defect)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(path+".new", binary, 0o755); err != nil { //nolint:gosec // It is executed.
		return err
	}
	return os.Rename(path+".new", path)
}
