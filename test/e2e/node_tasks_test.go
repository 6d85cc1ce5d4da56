//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/tokentask"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// resumableTask waits until the host has rebooted, and then copies its input to /etc/resumed.
var resumableTask = nodetask.Task{
	ID: "resumable",
	Script: []byte(`[ -e /etc/interrupted ] || { write /etc/interrupted ""; sleep 600; }
write /etc/resumed "$(cat "$TASK_INPUTS/text")"`),
	Inputs: map[string][]byte{"text": []byte("from the input")},
}

// tokenPair returns a pair whose tokens are in the short form.
func tokenPair(password, agentPassword string) tokentask.Pair {
	return tokentask.Pair{Hash: k3s.TokenHash(password), Server: password, Agent: agentPassword}
}

func TestNodeTasks_RunThroughAPodAndSurviveAPowerCut(t *testing.T) {
	parallel(t, 1)
	c := newClusterAt(t, management, "tasks", olderVersion, 1, 0, withPods)
	c.awaitSettled(1, 0)
	server := c.servers()[0]
	machine, err := c.at.Host.Open(c.namespace, server.Spec.InfrastructureRef.Name)
	require.NoError(t, err)
	runner := nodetask.NewRunner(c.workload.Config, c.workload.Client)
	key := nodetask.NewKey(getNamed(c, c.name+"-ca", &corev1.Secret{}).Data[corev1.TLSPrivateKeyKey])
	host := nodetask.Host{Node: server.Status.NodeRef.Name, Image: nodetask.Image(controlplanev1.NodeTasksSpec{}, nil, c.version), Keys: []nodetask.Key{key}}
	await := func(task nodetask.Task, want nodetask.State) (status nodetask.Status) {
		t.Helper()
		start := time.Now()
		c.await("task "+task.ID, 100*time.Millisecond, func(ctx context.Context) (err error) {
			status, err = runner.Run(ctx, host, task)
			stillRunning := status.State == nodetask.Running && want != nodetask.Running
			if err == nil && (status.State == nodetask.Pending || stillRunning) {
				return fmt.Errorf("its status is %v", status)
			}
			return err
		})
		require.Equal(t, want, status.State, status)
		t.Logf("task %s took %s", task.ID, time.Since(start))
		return status
	}
	requireNoPods := func() {
		t.Helper()
		var pods corev1.PodList
		require.NoError(t, c.workload.Client.List(t.Context(), &pods))
		require.Empty(t, pods.Items)
	}

	c.eventually("an error for a missing image", func(ctx context.Context) error {
		var status nodetask.Status
		if status, err = runner.Run(ctx, nodetask.Host{Node: host.Node, Image: "example.invalid/missing:v1", Keys: host.Keys}, resumableTask); err == nil {
			return fmt.Errorf("the status is %v", status)
		}
		return nil
	})
	require.ErrorContains(t, err, "image example.invalid/missing:v1 cannot be pulled")
	requireNoPods()

	// The datastore is not re-encrypted, so the restart falls back to the current token.
	previous, next := tokenPair(string(c.tokenSecret().Data["value"]), string(c.tokenSecret().Data["agent-token"])), tokenPair("unused", "")
	await(tokentask.Stage("stage", previous, next), nodetask.Succeeded)
	assert.Equal(t, tokentask.FellBackReason, await(tokentask.Restart("restart", next), nodetask.Failed).Reason)
	await(tokentask.Unstage("unstage", previous, next), nodetask.Succeeded)

	await(resumableTask, nodetask.Running)
	c.eventually("the start of the script", func(context.Context) error {
		_, err := machine.ReadFile("/etc/interrupted")
		return err
	})
	require.NoError(t, machine.Kill(t.Context()))
	require.NoError(t, machine.Start(t.Context()))
	await(resumableTask, nodetask.Succeeded)
	resumed, err := machine.ReadFile("/etc/resumed")
	require.NoError(t, err)
	assert.Equal(t, "from the input\n", string(resumed))

	c.eventually("the cleanup", func(ctx context.Context) error {
		done, err := runner.Clean(ctx, host)
		if err == nil && !done {
			return errors.New("it is not done")
		}
		return err
	})
	requireNoPods()
	assert.NoDirExists(t, machine.Path("/var/lib/rancher/k3s/capk3s"))
	assert.NoFileExists(t, machine.Path("/etc/systemd/system/capk3s-task.service"))
	assert.NoError(t, runner.DeletePods(t.Context()))
}
