// Package taskhost runs the real scripts of node tasks in a bubblewrap sandbox, with a small stand-in for systemd and K3s.
//
// It is for tests that need many hosts or many states of a host. "make test-docker" runs the same scripts under real systemd.
package taskhost

import (
	"bytes"
	"context"
	_ "embed"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/powercut"
	"github.com/capk3s/capk3s/test/programs"
)

// These are paths on a Host.
const (
	DataDir = "/var/lib/rancher/k3s"
	Config  = "/etc/rancher/k3s/config.yaml"
	// Datastore holds the password with which K3s becomes ready.
	Datastore = "/test/datastore"
	// Starts lists the password of each start of K3s.
	Starts = "/test/starts"
	// Journal holds the output of the units.
	Journal = "/test/journal"
	// Hold keeps the task unit from running for as long as the file exists.
	Hold = "/test/hold"
	// Properties has a file for each property of k3s.service, "manager" for systemd's environment and "system" for its state.
	Properties = "/test/properties/"
)

// Shells lists the programs that distributions use as /bin/sh. BusyBox also replaces the utilities, and only those if it is
// the build of busybox-static.
var Shells = []string{"dash", "bash", "busybox"}

// busyboxUtilities are the programs that the shell "busybox" replaces.
const busyboxUtilities = "base64 cat chmod chown cp cut du find grep head ln ls mkdir mv readlink rm rmdir sed sha256sum sort stat tail timeout touch tr wc"

// timeout ends a script that waits forever.
const timeout = 2 * time.Minute

// timeoutWithCuts applies during LostWrites, which pauses the script for hundreds of copies of its disk.
const timeoutWithCuts = 15 * time.Minute

//go:embed systemctl.sh
var systemctl string

// Host is a set of directories that stand for the file systems of a K3s server.
type Host struct {
	// Shell is one of Shells, or empty for the system's /bin/sh.
	Shell string
	// Mounts are further arguments for bwrap.
	Mounts []string

	t    *testing.T
	root string
	// create returns a new host of the same kind.
	create func() *Host
	// disk has the directories in diskDirs during LostWrites, and is otherwise nil.
	disk *powercut.Disk
}

// New returns a server on which K3s runs with the password "old".
func New(t *testing.T) *Host {
	t.Helper()
	programs.Skip(t, programs.Installed("bwrap", "dash", "bash", "busybox", "systemd-analyze"))
	h := &Host{t: t, root: t.TempDir(), create: func() *Host { return New(t) }}
	for path, content := range map[string]string{
		Config:                          "token: old\n",
		DataDir + "/server/token":       "K10abc::server:old\n",
		DataDir + "/server/cred/passwd": "",
		Datastore:                       "old",
		Starts:                          "",
		Journal:                         "",
		"/run/k3s.state":                "active",
		"/run/k3s.service":              "",
		"/run/systemd/system/.keep":     "",
		"/test/bin/systemctl":           systemctl,
		Properties + "LoadState":        "loaded\n",
		Properties + "Type":             "notify\n",
		Properties + "ExecStart":        ExecStart("server"),
		Properties + "Environment":      "\n",
		Properties + "EnvironmentFiles": "/etc/default/k3s (ignore_errors=yes)\n/etc/systemd/system/k3s.service.env (ignore_errors=yes)\n",
		Properties + "manager":          "LANG=C\n",
		Properties + "system":           "running\n",

		"/etc/systemd/system/k3s.service":                     "[Service]\nType=notify\nExecStart=/bin/true\n",
		"/etc/systemd/system/k3s.service.d/10-no-rejoin.conf": "[Service]\n",
	} {
		h.Write(path, content)
	}
	require.NoError(t, os.Chmod(h.Path("/test/bin/systemctl"), 0o755))
	for _, name := range []string{"sync", "sleep"} {
		require.NoError(t, os.Symlink("/bin/true", h.Path("/test/bin/"+name)))
	}
	return h
}

// ExecStart returns that property of k3s.service for the given arguments of K3s.
func ExecStart(arguments string) string {
	return "{ path=/usr/local/bin/k3s ; argv[]=/usr/local/bin/k3s " + arguments + " ; ignore_errors=no }\n"
}

// Exec runs a command as root on the host. It is a nodetask.Shell.
func (h *Host) Exec(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
	args := strings.Fields("bwrap --unshare-user --uid 0 --gid 0 --unshare-pid --unshare-net --die-with-parent --dev /dev --proc /proc --tmpfs /tmp")
	if h.disk != nil {
		args = append(h.disk.Enter(), args...)
	}
	for _, dir := range []string{"/usr", "/bin", "/sbin", "/lib", "/lib64"} {
		args = append(args, "--ro-bind-try", dir, dir)
	}
	for _, dir := range []string{"/etc", "/var", "/run", "/test"} {
		source := h.Path(dir)
		if h.isOnDisk(dir) {
			source = h.disk.Source() + dir
		}
		args = append(args, "--bind", source, dir)
	}
	args = append(args, "--symlink", "null", "/dev/kmsg")
	// The stand-ins come first in the PATH that the scripts set.
	args = append(args, "--tmpfs", "/usr/local", "--symlink", "/test/bin", "/usr/local/sbin")
	if h.Shell != "" {
		mounts, err := shellMounts(h.Shell)
		if err != nil {
			return err
		}
		args = append(args, mounts...)
	}
	limit := timeout
	if h.disk != nil {
		limit = timeoutWithCuts
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, args[0], slices.Concat(args[1:], h.Mounts, []string{"--chdir", "/", "--"}, command)...)
	cmd.Env = []string{"PATH=/usr/local/sbin:/usr/local/bin:/usr/bin:/bin"}
	cmd.Stdin, cmd.Stdout, cmd.Stderr = stdin, stdout, stderr
	return cmd.Run()
}

func shellMounts(name string) ([]string, error) {
	program, err := exec.LookPath(name)
	if err != nil {
		return nil, err
	}
	shell, err := filepath.EvalSymlinks("/bin/sh")
	if err != nil {
		return nil, err
	}
	if name != "busybox" {
		return []string{"--ro-bind", program, shell}, nil
	}
	var mounts []string
	utilities := strings.Fields(busyboxUtilities)
	if prefersOwnApplets(program) {
		// Its shell would bypass the stand-ins, and so would its utilities that run commands.
		utilities = slices.DeleteFunc(utilities, func(utility string) bool { return utility == "find" || utility == "timeout" })
	} else {
		mounts = []string{"--ro-bind", program, shell}
	}
	for _, utility := range utilities {
		mounts = append(mounts, "--symlink", program, "/usr/local/bin/"+utility)
	}
	return mounts, nil
}

// prefersOwnApplets reports whether a BusyBox ignores PATH for its own programs, as that of the package busybox-static does.
func prefersOwnApplets(busybox string) bool {
	return exec.Command(busybox, "sh", "-c", "PATH=/nonexistent; date").Run() == nil
}

// Run runs a command that must succeed, and returns its output.
func (h *Host) Run(command ...string) string {
	h.t.Helper()
	var out bytes.Buffer
	require.NoError(h.t, h.Exec(h.t.Context(), command, nil, &out, &out), "%v: %s\n%s", command, &out, h.Read(Journal))
	return out.String()
}

// Reboot starts K3s until it is ready, and then resumes the task. It returns the passwords with which K3s was started.
func (h *Host) Reboot() []string {
	h.t.Helper()
	h.Write(Starts, "")
	h.Run("systemctl", "reboot")
	return strings.Fields(h.Read(Starts))
}

// Path returns the location of a path of the host outside the sandbox.
func (h *Host) Path(path string) string {
	if h.isOnDisk(path) {
		return filepath.Join(h.disk.Dir(), path)
	}
	return filepath.Join(h.root, path)
}

func (h *Host) isOnDisk(path string) bool {
	return h.disk != nil && slices.ContainsFunc(diskDirs, func(dir string) bool { return strings.HasPrefix(path+"/", dir+"/") })
}

// Write writes a file and creates its directory.
func (h *Host) Write(path, content string) {
	h.t.Helper()
	require.NoError(h.t, os.MkdirAll(filepath.Dir(h.Path(path)), 0o755))
	require.NoError(h.t, os.WriteFile(h.Path(path), []byte(content), 0o644))
}

// Tool adds a shell script that takes the place of a program.
func (h *Host) Tool(name, script string) {
	h.t.Helper()
	h.Write("/test/bin/"+name, "#!/bin/sh\n"+script+"\n")
	require.NoError(h.t, os.Chmod(h.Path("/test/bin/"+name), 0o755))
}

// Read returns the content of a file that must exist.
func (h *Host) Read(path string) string {
	h.t.Helper()
	content, err := os.ReadFile(h.Path(path))
	require.NoError(h.t, err)
	return string(content)
}

// Remove removes a file or a directory.
func (h *Host) Remove(path string) {
	h.t.Helper()
	require.NoError(h.t, os.RemoveAll(h.Path(path)))
}

// Files returns the content of each file, and the target of each link, below the given directories.
func (h *Host) Files(dirs ...string) map[string]string {
	h.t.Helper()
	files := map[string]string{}
	for _, dir := range dirs {
		require.NoError(h.t, filepath.WalkDir(h.Path(dir), func(at string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			path := filepath.Join(dir, strings.TrimPrefix(at, h.Path(dir)))
			if entry.Type() == fs.ModeSymlink {
				files[path], err = os.Readlink(at)
			} else {
				files[path] = h.Read(path)
			}
			return err
		}))
	}
	return files
}
