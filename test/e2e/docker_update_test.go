//go:build e2e && docker

package e2e

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/updatetask"
	"github.com/capk3s/capk3s/test/environment"
)

// testInPlaceUpdate rolls an update back and completes a second one under real systemd, on a single K3s server.
func testInPlaceUpdate(t *testing.T, engine *environment.Engine) {
	const (
		previous, next = "v1.36.1+k3s1", "v1.36.3+k3s1"
		config         = "/etc/rancher/k3s/config.yaml"
	)
	h := startSystemdHost(t, engine)
	shell, succeeded := h.taskShell(), nodetask.Status{State: nodetask.Succeeded}
	// The second installation only provides /opt/k3s, which stands for the file of the task Pod's image.
	h.sh(`mkdir -p /etc/rancher/k3s /var/log/journal; journalctl --flush
		printf 'cluster-init: true\nnode-name: server\ntoken: secret-password\n' >` + config + `
		curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=` + previous + ` sh -s server
		curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=` + next + ` INSTALL_K3S_BIN_DIR=/opt INSTALL_K3S_SYSTEMD_DIR=/tmp \
			INSTALL_K3S_NAME=image INSTALL_K3S_SYMLINK=skip INSTALL_K3S_SKIP_ENABLE=true sh -s server`)
	h.until("k3s kubectl wait --for=condition=Ready node/server")
	h.sh("k3s kubectl create configmap written-before")

	t.Log("a host that keeps its data in memory is refused")
	h.sh("mkdir /etc/volatile; mount -t tmpfs tmpfs /etc/volatile")
	volatile := updatetask.Update{ID: "volatile", Node: "server", Version: next, Files: []updatetask.File{{Path: "/etc/volatile/file"}}}
	assert.Equal(t, nodetask.UnsupportedHostReason, h.awaitTask(updatetask.Stage(volatile)).Reason)
	// The engine keeps the containers' disks on a tmpfs, which does survive the restart of a container.
	h.sh(`printf '#!/bin/sh\n/usr/bin/findmnt "$@" | sed s/^tmpfs/ext4/\n' >/usr/local/sbin/findmnt; chmod +x /usr/local/sbin/findmnt`)

	readConfig := func() []byte {
		files, _, err := shell.Read(t.Context(), config)
		require.NoError(t, err)
		return files[config]
	}
	original := readConfig()
	stage := func(id, setting string) updatetask.Update {
		file := updatetask.File{Path: config, Content: slices.Concat(original, []byte(setting)), Previous: original}
		update := updatetask.Update{ID: id, Node: "server", Version: next, Files: []updatetask.File{file}, Rewind: true}
		require.Equal(t, succeeded, h.awaitTask(updatetask.Stage(update)))
		return update
	}
	assertRuns := func(version string, settings []byte) {
		t.Helper()
		assert.Contains(t, h.sh("k3s --version"), version)
		assert.Equal(t, version, h.sh("k3s kubectl get node server --output=jsonpath={.status.nodeInfo.kubeletVersion}"))
		assert.Equal(t, string(settings), string(readConfig()))
		h.sh("k3s kubectl get configmap written-before")
	}

	t.Log("a setting with which K3s exits is rolled back, together with the binary")
	update := stage("bad", "kube-apiserver-arg: [no-such-flag=1]\n")
	assert.Empty(t, h.sh("systemd-analyze verify --man=no k3s.service 2>&1"))
	status := h.awaitTask(updatetask.Switch(update))
	assert.Equal(t, updatetask.RolledBackReason, status.Reason)
	assert.Contains(t, status.Message, "K3s "+next+" exited 5 times in a row (exit status ")
	assertRuns(previous, original)

	t.Log("K3s cannot start while the files are half exchanged")
	update = stage("good", "tls-san: [example.com]\n")
	// The task calls restorecon after each file, and the binary is the last file.
	h.sh(`printf '#!/bin/sh\n[ "$1" != ` + config + ` ] || { rm "$0"; touch /run/paused; sleep 600; }\n' >/usr/local/sbin/restorecon
		chmod +x /usr/local/sbin/restorecon`)
	status, err := shell.Run(t.Context(), "", updatetask.Switch(update))
	require.NoError(t, err)
	require.Equal(t, nodetask.Running, status.State)
	h.until("test -e /run/paused")
	h.sh("grep -q tls-san " + config + " && k3s --version | grep -Fq " + previous + " && ! systemctl start k3s")

	t.Log("after a power cut, the host completes the update without the operator")
	h.cutPower()
	h.until("test -e /var/lib/rancher/k3s/capk3s/task/result")
	status, err = shell.Status(t.Context(), "", updatetask.SwitchID(update.ID))
	require.NoError(t, err)
	require.Equal(t, succeeded, status)
	assertRuns(next, update.Files[0].Content)

	t.Log("nothing of the updates remains, and K3s is not restarted again")
	process := h.sh("systemctl show --property=MainPID k3s")
	require.Equal(t, succeeded, h.awaitTask(updatetask.Finish(update.ID)))
	done, err := shell.Clean(t.Context(), "")
	require.NoError(t, err)
	assert.True(t, done)
	assert.Equal(t, process, h.sh("systemctl show --property=MainPID k3s"))
	assert.Empty(t, h.sh(`find /etc /run /usr/local /var/lib/rancher -name '*capk3s*'; systemctl show --value --property=DropInPaths k3s
		journalctl | grep secret-password; true`))
}
