package taskhost

import (
	"bufio"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/powercut"
)

//go:embed step.sh
var stepScript []byte

// steps are the programs around which the power is cut. The shell's own writes are between two of them.
var steps = strings.Fields("cat chmod chown cp dd ln mkdir mv rm rmdir sync touch")

// diskDirs are the directories of a host that outlast its power.
var diskDirs = []string{"/etc", "/var"}

// Cut is a host whose power was cut. It has not booted again.
type Cut struct {
	*Host

	// Step says when that happened. IsLast is true if the scripts had ended, so their callers have seen their results.
	Step   string
	IsLast bool
}

// LostWrites returns a host for each distinct state of the given directories that a power cut during run leaves on a real ext4. It skips
// the test if that needs more privileges.
//
// It calls run once for each [powercut.Moment], each time from the current state of the host. It then restores that state.
func (h *Host) LostWrites(run func(), dirs ...string) []Cut {
	h.t.Helper()
	saved := h.t.TempDir()
	copyInto(h.t, saved, h.Path("/run"), h.Path("/test"))
	var cuts []Cut
	type key struct {
		files  string
		isLast bool
	}
	seen := map[key]bool{}
	for _, moment := range powercut.Moments {
		for _, state := range h.runOnDisk(run, moment) {
			files := (&Host{t: h.t, root: state.dir}).Files(dirs...)
			if k := (key{fmt.Sprint(files), state.isLast}); !seen[k] {
				seen[k] = true
				cuts = append(cuts, Cut{Host: h.withDisk(state.dir), Step: "power cut " + string(moment) + ", " + state.step, IsLast: state.isLast})
			}
		}
		h.Remove("/run")
		h.Remove("/test")
		copyInto(h.t, h.root, saved+"/run", saved+"/test")
	}
	return cuts
}

// diskState is a directory with the files that one cut has left.
type diskState struct {
	dir, step string
	isLast    bool
}

// runOnDisk calls run while the host has a copy of its files on a disk.
func (h *Host) runOnDisk(run func(), moment powercut.Moment) (states []diskState) {
	h.t.Helper()
	disk := powercut.New(h.t, h.Path("/etc"), h.Path("/var"))
	for _, name := range steps {
		h.Remove("/test/bin/" + name)
		require.NoError(h.t, os.WriteFile(h.Path("/test/bin/"+name), stepScript, 0o755))
	}
	// The disk is smaller than the free space that an update requires.
	h.Tool("stat", `[ "$1" != -f ] || set -- -f -c "$3" /test; exec /usr/bin/stat "$@"`)
	cut := func(step string, isLast bool) error {
		dir, err := disk.Cut(moment)
		states = append(states, diskState{dir: dir, step: step, isLast: isLast})
		return err
	}
	stop := h.serveSteps(func(step string) error { return cut(step, false) })
	h.disk = disk
	defer func() { h.disk = nil }()
	run()
	require.NoError(h.t, stop())
	require.NoError(h.t, cut("after the end", true))
	return slices.CompactFunc(states, func(a, b diskState) bool { return a.dir == b.dir && a.isLast == b.isLast })
}

// serveSteps calls a function at each pause of step.sh, until stop is called. stop returns the errors of that function.
func (h *Host) serveSteps(atStep func(step string) error) (stop func() error) {
	h.t.Helper()
	require.NoError(h.t, os.Mkdir(h.Path("/test/steps"), 0o755))
	openPipe := func(path string) *os.File {
		require.NoError(h.t, syscall.Mkfifo(h.Path(path), 0o600))
		pipe, err := os.OpenFile(h.Path(path), os.O_RDWR, 0)
		require.NoError(h.t, err)
		h.t.Cleanup(func() { _ = pipe.Close() })
		return pipe
	}
	paused, resumed := openPipe("/test/steps/paused"), openPipe("/test/steps/resumed")
	result := make(chan error, 1)
	go func() {
		var errs []error
		for reader := bufio.NewReader(paused); ; {
			step, err := reader.ReadString(0)
			if err != nil {
				result <- errors.Join(errs...)
				return
			}
			errs = append(errs, atStep(strings.TrimSuffix(step, "\x00")))
			_, err = io.WriteString(resumed, "\n")
			errs = append(errs, err)
		}
	}()
	return func() error { return errors.Join(paused.Close(), <-result) }
}

// withDisk returns a new host of the same kind, with a copy of the files in a directory.
func (h *Host) withDisk(dir string) *Host {
	h.t.Helper()
	host := h.create()
	host.Write(Datastore, h.Read(Datastore))
	for _, path := range diskDirs {
		host.Remove(path)
		copyInto(h.t, host.root, dir+path)
	}
	return host
}

func copyInto(t require.TestingT, dir string, paths ...string) {
	printed, err := exec.Command("cp", slices.Concat([]string{"-a"}, paths, []string{dir})...).CombinedOutput()
	require.NoError(t, err, "%s", printed)
}
