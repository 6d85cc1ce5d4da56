//go:build linux

package machine

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// storage is the tmpfs that holds the disk of a machine that runs pods.
func (m *Machine) storage() string { return filepath.Join(m.dir(), "storage") }

// disk is the directory that holds the machine's persistent directories.
func (m *Machine) disk() string { return filepath.Join(m.dir(), "disk") }

// mountDisk gives the machine a file system of its own, so that it can be full while other machines have space. The data is in
// memory. An overlay hides that, because node tasks must not mistake the disk for a file system that a reboot empties.
func (m *Machine) mountDisk() error {
	for _, dir := range []string{m.storage(), m.disk()} {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return err
		}
	}
	if err := syscall.Mount("tmpfs", m.storage(), "tmpfs", 0, "mode=0755"); err != nil {
		return fmt.Errorf("mounting %s: %w", m.storage(), err)
	}
	for _, dir := range []string{"lower", "upper", "work"} {
		if err := os.Mkdir(filepath.Join(m.storage(), dir), 0o755); err != nil {
			return err
		}
	}
	options := fmt.Sprintf("lowerdir=%[1]s/lower,upperdir=%[1]s/upper,workdir=%[1]s/work", m.storage())
	if err := syscall.Mount("disk", m.disk(), "overlay", 0, options); err != nil {
		return fmt.Errorf("mounting an overlay on %s, which needs Linux 5.11 or root: %w", m.disk(), err)
	}
	return nil
}

// removeFiles removes the machine's directory and the file systems that are mounted in it.
func (m *Machine) removeFiles() error {
	for _, dir := range []string{m.disk(), m.storage()} {
		// EINVAL means that nothing is mounted there.
		err := syscall.Unmount(dir, syscall.MNT_DETACH)
		if err != nil && !errors.Is(err, syscall.EINVAL) && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("unmounting %s: %w", dir, err)
		}
	}
	return os.RemoveAll(m.dir())
}

// FillDisk shrinks the disk until the given number of bytes is free. Writes beyond that fail with ENOSPC, except in /run, /tmp and
// /var/log. The size lasts across reboots. Only a machine that runs pods has a disk of its own.
func (m *Machine) FillDisk(free int64) error {
	var err error
	// The kernel refuses a size below the current use, which can grow between the two calls.
	for range 10 {
		var usage syscall.Statfs_t
		if err = syscall.Statfs(m.storage(), &usage); err != nil {
			break
		}
		used := int64(usage.Blocks-usage.Bfree) * usage.Bsize //nolint:gosec // The disk fits into memory.
		if err = m.resizeDisk(fmt.Sprint(used + free)); !errors.Is(err, syscall.EINVAL) {
			break
		}
	}
	if err != nil {
		return fmt.Errorf("filling the disk of machine %s: %w", m, err)
	}
	return nil
}

// FreeDisk reverts FillDisk.
func (m *Machine) FreeDisk() error {
	if err := m.resizeDisk("50%"); err != nil { // the default of tmpfs
		return fmt.Errorf("freeing the disk of machine %s: %w", m, err)
	}
	return nil
}

func (m *Machine) resizeDisk(size string) error {
	return syscall.Mount("", m.storage(), "", syscall.MS_REMOUNT, "size="+size)
}
