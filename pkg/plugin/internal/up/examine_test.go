package up

import (
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/plugin/internal/up/stall"
	"github.com/capk3s/capk3s/test/taskhost"
)

func TestExamination_PassesShellcheck(t *testing.T) {
	t.Parallel()
	taskhost.Shellcheck(t, operations+examination)
}

func TestExamineHost_ReportsOnlyKnownLinesWithEachShell(t *testing.T) {
	t.Parallel()
	const exit = `time="now" level=fatal msg="Error: invalid node-ip"`
	h := taskhost.NewUnused(t)
	h.Write("/etc/init.d/k3s-agent", "")
	h.Write("/test/bin/rc-service", "#!/bin/sh\necho ' * status: started'\n")
	require.NoError(t, os.Chmod(h.Path("/test/bin/rc-service"), 0o755))
	h.Write("/run/openrc/options/k3s-agent/start_count", "7")
	h.Write("/var/log/k3s-agent.log", exit+"\n"+`time="now" level=info msg="Running kubelet"`+"\n"+
		`time="now" level=error msg="long `+strings.Repeat("secret", 1000)+"\"\n"+`time="now" level=fatal msg="context canceled"`+"\n")
	h.Write("/var/lib/cluster-api-k3s/bootstrap.log", "k3s-bootstrap: running preK3sCommands/001 secret\nsecret\x00\xff\ncurl: (6) secret\n"+
		"[INFO]  Downloading binary https://secret\n[ERROR]  Download failed\nk3s-bootstrap: attempt 1 of 10\n")
	h.Write(ownDirectory+"/images/v1.tar.gz.part", "12345")
	want := strings.Join([]string{
		"uploaded 5", "step k3s-bootstrap: running preK3sCommands/001", "step curl: (6)", "step [INFO]  Downloading", "step [ERROR]  Download failed",
		"step k3s-bootstrap: attempt 1 of", "service k3s-agent", "openrc", "state started", "restarts 7", "first-exit " + exit, "exit " + exit,
		`error time="now" level=error msg="long ...`,
	}, "\n")
	for _, h.Shell = range taskhost.Shells {
		printed := h.Run("sh", "-c", operations+examination+"examine_host")
		assert.Equal(t, want, strings.TrimSpace(strings.ReplaceAll(printed, "k3s-up: ", "")), h.Shell)
	}
}

func TestExamine_LogsInOnlyToSomeHostsWhoseUploadHasBegun(t *testing.T) {
	t.Parallel()
	x := &examiner{known: stall.Evidence{Stage: stall.Upload}, progress: newProgress(io.Discard)}
	for _, name := range strings.Fields("a b c d e f g h") {
		x.hosts = append(x.hosts, &host{name: name}) // Without a key, a login fails before it connects.
	}
	assert.Empty(t, x.examine(t.Context()).Hosts)

	for _, h := range x.hosts[1:] {
		x.progress.say(h.name, "Copying the providers' image")
	}
	found := x.examine(t.Context())
	require.Len(t, found.Hosts, maxExamined)
	assert.Equal(t, "b", found.Hosts[0].Name)
	assert.Equal(t, 2, found.Unexamined)
}

func TestProgress_CountsOnlyNewStates(t *testing.T) {
	t.Parallel()
	var printed strings.Builder
	p := newProgress(&printed)
	p.say("lab", "one")
	p.say("lab", "two")
	advanced := p.lastProgress()
	for range 3 {
		p.say("lab", "one")
		p.showActivity("lab", "two")
		p.sayFailure("lab", "Waiting", io.EOF)
		p.sayFailure("lab", "Waiting", io.ErrClosedPipe)
	}
	assert.Equal(t, advanced, p.lastProgress())
	assert.Equal(t, 2, strings.Count(printed.String(), "The last attempt failed"))
}
