package updatetask

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/nodetask/k3sunit"
	"github.com/capk3s/capk3s/test/taskhost"
)

// These begin the lines with which K3s ends. After a shutdown request, it exits with 0.
const (
	logTime  = `time="2026-01-01T00:00:00Z" `
	shutdown = logTime + `level=error msg="Shutdown request received: `
	fatal    = logTime + `level=fatal msg="`
)

func TestSwitch_RollsBackASlowCrashLoopBeforeTheTimeout(t *testing.T) {
	t.Parallel()
	h := newServer(t, "exits-slowly")
	h.update.Timeout = 5 * time.Minute
	h.update.Files[0].Content = []byte("setting: next\nkube-apiserver-arg: [no-such-flag=1]\n")
	h.Write(taskhost.LastWords, shutdown+`\"apiserver exited: unknown flag: --no-such-flag\""`+"\n")
	want := "K3s " + nextVersion + ` exited 5 times in a row (exit status 0). Its last error was "apiserver exited: unknown flag: --no-such-flag". ` +
		"The host runs K3s " + previousVersion + " again." + journalHint
	assert.Equal(t, failed(RolledBackReason, want), h.apply())
	assert.Equal(t, 6, strings.Count(h.Read(taskhost.Starts), nextStart), "the sixth start is stopped")
}

func TestSwitch_ReportsTheLastErrorAfterTheTimeout(t *testing.T) {
	t.Parallel()
	h := newServer(t, "exits")
	h.Write(taskhost.LastWords, fatal+`Error: invalid node-ip"`+"\n")
	assert.Contains(t, h.apply().Message, exits+`Its last error was "invalid node-ip". The host runs`)
}

func TestLastError_QuotesNoSecret(t *testing.T) {
	t.Parallel()
	h := taskhost.NewNode(t, "server", previousRelease)
	h.Write(taskhost.Config, "# The token is invalid elsewhere.\ntoken: K10abc::server:hunter\n\"etcd-s3-secret-key\": \"correct horse\"\n"+
		"datastore-endpoint: postgres://user:battery-staple@db/k\nkubelet-arg: [\"--max-pods=many\"]")
	h.Write(taskhost.Config+".d/drop-in.yaml", "agent-token: --dashed\n")
	h.Write("/etc/rancher/k3s/registries.yaml", "configs:\n  mirror:\n    auth:\n      password: sesame\n")
	h.Write("/etc/systemd/system/k3s.service.env", "HTTPS_PROXY='http://user:swordfish@proxy'\n")
	h.Write(taskhost.Properties+"Environment", "K3S_TOKEN=letmein\n")
	h.Write(serverDir+"cred/passwd", "rotated,node,node,k3s:agent\n")
	script := "set -eu; export LC_ALL=C; TASK_DATA_DIR=" + taskhost.DataDir + " unit=k3s.service\n" + k3sunit.Functions + logFunctions + "last_error 100"
	for name, tc := range map[string]struct{ log, want string }{
		"no error":      {logTime + `level=error msg="Failed to connect"`, ""},
		"earlier error": {"\n99 " + fatal + `before the update"`, ""},
		"last error":    {fatal + "first\"\n100 " + fatal + `second"`, "second"},
		"later fallout": {shutdown + "\\\"kubelet exited\\\"\"\n100 " + fatal + `failed to start controllers: context canceled"`, "kubelet exited"},
		"tokens": {
			fatal + `Error: invalid token hunter, --dashed, rotated or K10abc::server:hunter for server"`,
			"invalid token ..., ..., ... or ... for server",
		},
		"settings": {fatal + `key correct horse and Battery-staple or sesame"`, "key ... and ... or ..."},
		"unit":     {fatal + `secret and swordfish and letmein"`, "... and ... and ..."},
		"unknown values": {
			fatal + `open /a/b: 0123abcd or https://u:p@host or \"quoted\" or a=b or MixedCase or $(reboot) *"`,
			"open ...: ... or ... or ... or ... or ... or ...",
		},
		"flag": {
			shutdown + `\"kubelet exited: invalid argument \\\"many\\\" for \\\"--max-pods\\\" flag\""`,
			"kubelet exited: invalid argument ... for --max-pods flag",
		},
		"recovered": {fatal + `apiserver panic: bad key" stack="goroutine 1 [running]"`, "apiserver panic: bad key"},
		"panic":     {"panic: cannot open database", "panic: cannot open database"},
		"klog":      {"F0101 00:00:00.000000    1 hooks.go:204] hook failed", "hook failed"},
		"long":      {fatal + strings.Repeat("very ", 40) + `long"`, strings.Repeat("very ", 11) + "... " + strings.Repeat("very ", 15) + "long"},
		"full disk": {
			fatal + strings.Repeat("failed to start: ", 100) + `mkdir /var/lib/rancher/k3s/data: no space left on device"`,
			strings.Repeat("failed to start: ", 3) + "... to start: " + strings.Repeat("failed to start: ", 2) + "mkdir ...: no space left on device",
		},
	} {
		t.Run(name, func(t *testing.T) {
			h.Write(taskhost.Log, "100 "+tc.log+"\n")
			for _, h.Shell = range taskhost.Shells {
				require.Equal(t, tc.want, h.Run("sh", "-c", script), h.Shell)
			}
		})
	}
}
