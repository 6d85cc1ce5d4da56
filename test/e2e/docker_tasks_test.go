//go:build e2e && docker

package e2e

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/tokentask"
	"github.com/capk3s/capk3s/test/environment"
)

// taskShell returns a Shell that reaches the host with "docker exec", because the containers run no Pods.
func (h *systemdHost) taskShell() nodetask.Shell {
	return func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
		return h.engine.Exec(ctx, h.container, command, stdin, stdout, stderr)
	}
}

// awaitTask runs a task, and returns its result.
func (h *systemdHost) awaitTask(task nodetask.Task) nodetask.Status {
	h.t.Helper()
	for range 200 { // Each call waits for three seconds.
		status, err := h.taskShell().Run(h.t.Context(), "", task)
		require.NoError(h.t, err)
		if status.State != nodetask.Running {
			return status
		}
	}
	require.FailNow(h.t, "the task does not finish", task)
	return nodetask.Status{}
}

// testNodeTasks runs the task unit and the token selector under real systemd, on a single K3s server.
func testNodeTasks(t *testing.T, engine *environment.Engine) {
	h := startSystemdHost(t, engine)
	shell, await := h.taskShell(), h.awaitTask
	succeeded := nodetask.Status{State: nodetask.Succeeded}
	// selected returns the candidates that the selector has chosen since the last call.
	seen := 0
	selected := func() []string {
		all := strings.Fields(h.sh(`journalctl --sync; journalctl --unit=k3s | sed -n 's/.*starting K3s with token candidate //p'`))
		defer func() { seen = len(all) }()
		return all[seen:]
	}
	previous, next := tokenPair("first-password", ""), tokenPair("second-password", "second-agent-password")

	h.sh(`mkdir -p /etc/rancher/k3s /var/log/journal; journalctl --flush
		printf 'cluster-init: true\ntoken: first-password\n' >/etc/rancher/k3s/config.yaml
		curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.36.1+k3s1 sh -s server`)

	t.Log("a flag that would override the selector is refused")
	h.sh(`mkdir /etc/systemd/system/k3s.service.d; cd /etc/systemd/system/k3s.service.d
		printf '[Service]\nExecStart=\nExecStart=/usr/local/bin/k3s server \\\n "--token" first-password\n' >override.conf`)
	assert.Equal(t, tokentask.UnsupportedConfigReason, await(tokentask.Stage("refused", previous, next)).Reason)

	t.Log("the selector overrides settings that would end the retries")
	h.sh(`printf '[Unit]\nStartLimitBurst=1\n[Service]\nRestart=no\nRestartSec=1\n' >/etc/systemd/system/k3s.service.d/override.conf`)
	require.Equal(t, succeeded, await(tokentask.Stage("stage", previous, next)))
	assert.Empty(t, h.sh("systemd-analyze verify --man=no k3s.service capk3s-task.service 2>&1"))
	assert.Equal(t, tokentask.FellBackReason, await(tokentask.Restart("too-early", next)).Reason)
	assert.Equal(t, []string{next.Hash, previous.Hash}, selected())

	t.Log("after the re-encryption and a power cut, the task resumes and K3s finds the new token")
	h.sh(`curl -sSf --cacert /var/lib/rancher/k3s/server/tls/server-ca.crt --user server:first-password \
		-X PUT --data '{"newToken":"second-password"}' https://127.0.0.1:6443/v1-k3s/token`)
	assert.Equal(t, tokentask.InUseReason, await(tokentask.Unstage("too-late", previous, next)).Reason)
	status, err := shell.Run(t.Context(), "", resumableTask)
	require.NoError(t, err)
	require.Equal(t, nodetask.Running, status.State)
	h.until("test -e /etc/interrupted")
	h.cutPower()
	h.until("test -e /etc/resumed && systemctl is-active --quiet k3s")
	assert.Equal(t, "from the input", h.sh("cat /etc/resumed"))
	assert.Equal(t, succeeded, await(resumableTask))
	assert.Equal(t, succeeded, await(tokentask.Restart("restart", next)))
	assert.Equal(t, []string{previous.Hash, next.Hash}, selected())

	t.Log("K3s starts from config.yaml, and only the backdating remains")
	require.Equal(t, succeeded, await(tokentask.Finish("finish", next)))
	done, err := shell.Clean(t.Context(), "")
	require.NoError(t, err)
	assert.True(t, done)
	h.sh("rm /etc/systemd/system/k3s.service.d/override.conf; systemctl daemon-reload; systemctl restart k3s")
	assert.Empty(t, selected())
	assert.Equal(t, "/etc/systemd/system/k3s.service.d/zz-20-backdate-passwd.conf", h.sh("systemctl show --value --property=DropInPaths k3s"))
	assert.Empty(t, h.sh(`find /etc /var/lib/rancher -name 'capk3s*' -o -name token-rotation -o -name '95-*'; grep -rl first-password /etc/rancher
		systemctl list-units --all --no-legend 'capk3s*'; journalctl | grep -e first-password -e second-password; true`))
}
