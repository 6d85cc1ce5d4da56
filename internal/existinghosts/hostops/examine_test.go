package hostops

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/hostreport"
	"github.com/capk3s/capk3s/test/taskhost"
)

func TestExamine_ReportsOnlyKnownLinesWithEachShell(t *testing.T) {
	t.Parallel()
	const exit = `time="now" level=fatal msg="Error: invalid node-ip"`
	h := taskhost.NewUnused(t)
	h.Write("/etc/init.d/k3s-agent", "")
	h.Tool("rc-service", "echo ' * status: started'")
	h.Write("/run/openrc/options/k3s-agent/start_count", "7")
	h.Write("/var/log/k3s-agent.log", exit+"\n"+`time="now" level=info msg="Running kubelet"`+"\n"+
		`time="now" level=error msg="long `+strings.Repeat("secret", 1000)+"\"\n"+`time="now" level=fatal msg="context canceled"`+"\n")
	h.Write("/var/lib/cluster-api-k3s/bootstrap.log", "k3s-bootstrap: running preK3sCommands/001 secret\nsecret\x00\xff\ncurl: (6) secret\n"+
		"[INFO]  Downloading binary https://secret\n[ERROR]  Download failed\nk3s-bootstrap: attempt 1 of 10\n")
	h.Write(PartialFile(ImageFile("v1")), "12345")
	want := Examination{
		Steps:   []string{"k3s-bootstrap: running preK3sCommands/001", "curl: (6)", "[INFO]  Downloading", "[ERROR]  Download failed", "k3s-bootstrap: attempt 1 of"},
		Service: "k3s-agent", OpenRC: true, State: "started", Restarts: 7, Uploaded: 5,
		FirstExit: exit, Exits: []string{exit}, LastError: `time="now" level=error msg="long ...`,
	}
	shell := Shell(func(ctx context.Context, script string) (string, error) {
		printed, err := shellOf(h)(ctx, script)
		assert.NotContains(t, printed, "secret", h.Shell)
		assert.Equal(t, 14, strings.Count(printed, "\n"), "%s: %s", h.Shell, printed)
		assert.Equal(t, 14, strings.Count(printed, hostreport.Prefix), "%s: %s", h.Shell, printed)
		return printed, err
	})
	for _, h.Shell = range taskhost.Shells {
		found, err := shell.Examine(t.Context())
		require.NoError(t, err)
		assert.Equal(t, want, found, h.Shell)
	}
}

func TestReadLog_LeavesNoCacheOnTheHost(t *testing.T) {
	t.Parallel()
	h := taskhost.NewUnused(t)
	// Like kubectl, the stand-in caches the API's discovery documents, and continues if it cannot write them.
	h.Tool("k3s", `cache=/var/root/.kube/cache
for argument; do case $argument in --cache-dir=?*) cache=${argument#*=} ;; esac; done
mkdir -p "$cache/discovery" && touch "$cache/discovery/servergroups.json"
echo crashed`)
	before := h.Files("/etc", "/var")
	lines, err := shellOf(h).ReadLog(t.Context(), "kube-system", "kube-vip", "kube-vip", false)
	require.NoError(t, err)
	assert.Equal(t, []string{"crashed"}, lines)
	assert.Equal(t, before, h.Files("/etc", "/var"))
}
