// Package powercut provides an ext4 disk whose power can be cut, so that it loses the writes that were not synced.
//
// The disk is a loop device. Its backing file has only the blocks that the kernel has written, so a copy of that file is the disk after a
// power cut.
package powercut

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/programs"
)

// Moment is the time of a cut, relative to the journal.
type Moment string

const (
	// AtOnce loses all changes since the last sync.
	AtOnce Moment = "at once"

	// AfterCommit keeps the names that were created, changed and removed, but new files are empty. ext4 is in this state from 5 to about 30
	// seconds after a write.
	AfterCommit Moment = "after a journal commit"
)

// Moments lists all moments. Use a new disk for each, because a commit makes earlier changes durable.
var Moments = []Moment{AtOnce, AfterCommit}

// size is small, because each cut copies the disk.
const size = "12M"

// Disk is a file system that is mounted in a private namespace until the test ends.
//
// A sync of all file systems by any process also flushes it. That can hide a missing sync from one run, but never fails a correct script.
type Disk struct {
	t       *testing.T
	workDir string
	holder  int

	// previous is the backing file at the last cut, and state is the directory with its files.
	previous []byte
	state    string
}

// Available returns the reason why this process cannot use loop devices, or nil.
var Available = sync.OnceValue(func() error {
	if os.Geteuid() != 0 {
		return errors.New("power cuts that lose writes need root, to mount a loop device")
	}
	if err := programs.Installed("mkfs.ext4", "losetup", "unshare", "nsenter"); err != nil {
		return err
	}
	if err := run("unshare", "--mount", "losetup", "--find"); err != nil {
		return fmt.Errorf("power cuts that lose writes need a loop device and a mount namespace: %w", err)
	}
	return nil
})

// New returns a disk with a copy of the given files and directories, all synced. It skips the test unless a disk is [Available].
func New(t *testing.T, content ...string) *Disk {
	t.Helper()
	if err := Available(); err != nil {
		t.Skip(err)
	}
	d := &Disk{t: t, workDir: t.TempDir()}
	require.NoError(t, os.Mkdir(d.mountPoint(), 0o755))
	// Without fast commits, a sync of one file commits all metadata. The journal and the inode tables must not be written later.
	require.NoError(t, run("mkfs.ext4", "-q", "-b1024", "-N4096", "-Jsize=4", "-O^fast_commit", "-Elazy_itable_init=0,lazy_journal_init=0", d.image(), size))

	// The namespace ends with the standard input of its process, also if the test is killed. The loop device ends with its mount.
	holder := exec.Command("unshare", "--mount", "sh", "-c", `mount -o loop,noatime,commit=600 "$0" "$1" && echo mounted && exec cat`, d.image(), d.mountPoint())
	var problem bytes.Buffer
	holder.Stderr = &problem
	stdin, err := holder.StdinPipe()
	require.NoError(t, err)
	stdout, err := holder.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, holder.Start())
	end := func() error { return errors.Join(stdin.Close(), holder.Wait()) }
	if !bufio.NewScanner(stdout).Scan() {
		require.FailNow(t, "the disk could not be mounted", "%v: %s", end(), &problem)
	}
	t.Cleanup(func() { require.NoError(t, end()) })
	d.holder = holder.Process.Pid

	require.NoError(t, os.Mkdir(d.Dir(), 0o755))
	for _, path := range content {
		require.NoError(t, run("cp", "-a", path, d.Dir()))
	}
	require.NoError(t, run("sync", "--file-system", d.Dir()))
	return d
}

func (d *Disk) image() string      { return filepath.Join(d.workDir, "image") }
func (d *Disk) mountPoint() string { return filepath.Join(d.workDir, "mount") }

// Dir returns the directory through which any process can use the disk's files.
func (d *Disk) Dir() string { return fmt.Sprintf("/proc/%d/root%s", d.holder, d.Source()) }

// Source returns the same directory for a bind mount, which only a command that begins with [Disk.Enter] can create.
func (d *Disk) Source() string { return filepath.Join(d.mountPoint(), "files") }

// Enter returns the words that run a command in the disk's namespace.
func (d *Disk) Enter() []string {
	return []string{"nsenter", "--mount", "--target", strconv.Itoa(d.holder), "--"}
}

// Cut returns an ordinary directory with the files that a power cut would leave now. The disk itself keeps running. If no block was written
// since the previous cut, the directory is the same.
func (d *Disk) Cut(moment Moment) (string, error) {
	if moment == AfterCommit {
		if err := d.commit(); err != nil {
			return "", err
		}
	}
	blocks, err := d.readAtRest()
	if err != nil || bytes.Equal(blocks, d.previous) {
		return d.state, err
	}
	d.previous = blocks
	if d.state, err = os.MkdirTemp(d.workDir, "cut"); err != nil {
		return "", err
	}
	copied := filepath.Join(d.workDir, "copy")
	if err := os.WriteFile(copied, blocks, 0o600); err != nil {
		return "", err
	}
	// The mount replays the journal, as a boot does.
	replay := `mount -o loop "$0" "$1" && cp -a "$1/files/." "$2"`
	return d.state, errors.Join(run("unshare", "--mount", "sh", "-c", replay, copied, d.mountPoint(), d.state), os.Remove(copied))
}

// commit syncs a new file. That commits the journal, but writes the data of no other file.
func (d *Disk) commit() error {
	file, err := os.CreateTemp(filepath.Dir(d.Dir()), "commit")
	if err != nil {
		return err
	}
	return errors.Join(file.Sync(), file.Close(), os.Remove(file.Name()))
}

// readAtRest reads the backing file until two reads agree, because the kernel can write a block at any time.
func (d *Disk) readAtRest() ([]byte, error) {
	var last []byte
	for {
		blocks, err := os.ReadFile(d.image())
		if err != nil || bytes.Equal(blocks, last) {
			return blocks, err
		}
		last = blocks
	}
}

func run(command ...string) error {
	// Debian has mkfs.ext4 and losetup only in the PATH of root's login.
	cmd := exec.Command("sh", append([]string{"-c", `PATH=$PATH:/usr/sbin:/sbin exec "$@"`, "sh"}, command...)...)
	if printed, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%v: %w: %s", command, err, bytes.TrimSpace(printed))
	}
	return nil
}
