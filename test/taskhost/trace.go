package taskhost

import (
	_ "embed"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/powercut"
	"github.com/capk3s/capk3s/test/tier"
)

//go:embed trace.sh
var traceScript []byte

// PowerCuts calls run, and returns a host for each distinct state through which the given directories passed. A power cut can
// leave only these states if every change is synced before the next one, which PowerCuts asserts.
//
// In the extended tier, it adds the states of [Host.LostWrites] if a disk is available. run must therefore be repeatable.
func (h *Host) PowerCuts(run func(), dirs ...string) (hosts []*Host) {
	h.t.Helper()
	if tier.IsExtended() && powercut.Available() == nil {
		for _, cut := range h.LostWrites(run, dirs...) {
			hosts = append(hosts, cut.Host)
		}
	}
	require.NoError(h.t, os.MkdirAll(h.Path("/test/states"), 0o755))
	for _, name := range []string{"sync", "mv", "rm"} {
		h.Remove("/test/bin/" + name)
		require.NoError(h.t, os.WriteFile(h.Path("/test/bin/"+name), traceScript, 0o755))
	}
	run()
	h.assertSynced(strings.Split(strings.TrimSpace(h.Read("/test/trace")), "\n"))

	copies, err := filepath.Glob(h.Path("/test/states/*"))
	require.NoError(h.t, err)
	seen := map[string]bool{}
	for _, dir := range copies {
		state := fmt.Sprint((&Host{t: h.t, root: dir}).Files(dirs...))
		if seen[state] {
			continue
		}
		seen[state] = true
		hosts = append(hosts, h.withDisk(dir))
	}
	return hosts
}

// assertSynced checks that a temporary file is synced just before its rename, and that its directory is synced after each rename or
// removal, before any other change.
func (h *Host) assertSynced(trace []string) {
	h.t.Helper()
	syncs := func(i int, file string) bool {
		return i >= 0 && i < len(trace) && isSyncOf(trace[i], file)
	}
	for i, line := range trace {
		words := slices.DeleteFunc(strings.Split(line, "\t"), func(word string) bool { return word[0] == '-' })
		// Temporary files have no effect, so their removal need not be durable.
		isTemporary := strings.Contains(path.Base(words[1]), ".capk3s-")
		if strings.HasPrefix(words[1], "/run/") {
			continue
		}
		if words[0] == "mv" && strings.HasSuffix(words[1], ".capk3s-new") {
			assert.True(h.t, syncs(i-1, words[1]), "no sync before %q", line)
		}
		if words[0] == "mv" || words[0] == "rm" && !isTemporary {
			assert.True(h.t, syncs(i+1, path.Dir(words[1])), "no sync after %q", line)
		}
	}
}

// AssertSyncedBefore checks that PowerCuts saw a sync of each file before the first call that contains the given text.
func (h *Host) AssertSyncedBefore(text string, files ...string) {
	h.t.Helper()
	before, _, found := strings.Cut(h.Read("/test/trace"), text)
	require.True(h.t, found, "no call contains %s", text)
	for _, file := range files {
		synced := slices.ContainsFunc(strings.Split(before, "\n"), func(line string) bool { return isSyncOf(line, file) })
		assert.True(h.t, synced, "%s is not synced before %s", file, text)
	}
}

func isSyncOf(line, file string) bool {
	words := strings.Split(line, "\t")
	return words[0] == "sync" && slices.Contains(words[1:], file)
}
