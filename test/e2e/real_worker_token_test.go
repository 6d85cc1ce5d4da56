//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// noNewNodes keeps a new worker between its certificate and its registration.
const noNewNodes = `<<'END'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: no-new-nodes}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [nodes], operations: [CREATE]}]
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: no-new-nodes}
spec: {policyName: no-new-nodes, validationActions: [Deny]}
END`

// testPerMachineTokens needs a cluster with one server and one worker that has its own token.
func testPerMachineTokens(t *testing.T, c *dockerCluster) {
	worker := c.onlyWorker()
	c.scenario(t, "a revoked token is not needed for a restart", func() {
		c.awaitJoinToken(worker, bootstrapv1.JoinTokenRevokedReason)
		c.awaitBootstrapTokenRejected(worker)
		c.onHost(worker, "systemctl", "restart", "k3s-agent")
		c.awaitHeartbeatAfter(c.hostOf(worker), time.Now())
	})
	c.scenario(t, "reopening the token recovers a worker without a Node", func() {
		c.onHost(worker, "systemctl", "stop", "k3s-agent")
		c.inWorkload("delete node " + worker.Name)
		c.awaitJoinToken(worker, bootstrapv1.WorkerLockedOutReason)
		c.onHost(worker, "systemctl", "start", "--no-block", "k3s-agent")
		c.awaitJournal(worker.Name, "Node authorization rejected")
		c.followPage("worker-tokens.md", "Recover a locked-out worker", worker.Name)
		c.awaitSettled(1, 1)
	})
	c.scenario(t, "a new worker survives restarts before it registers", func() {
		c.inWorkload("apply -f - " + noNewNodes)
		c.eventually("the admission policy", func(ctx context.Context) error {
			err := c.workload.Client.Create(ctx, &corev1.Node{Name: "probe"}, client.DryRunAll)
			if err == nil || !strings.Contains(err.Error(), "no-new-nodes") {
				return fmt.Errorf("it is not enforced: %w", err)
			}
			return nil
		})
		c.scale(1, 2)
		var added string
		c.eventually("a second worker", func(context.Context) error {
			names := slices.DeleteFunc(c.workerNames(), func(name string) bool { return name == worker.Name })
			if len(names) == 0 {
				return fmt.Errorf("only %s exists", worker.Name)
			}
			added = names[0]
			return nil
		})
		c.awaitJournal(added, "no-new-nodes")
		c.docker("exec", added, "systemctl", "restart", "--no-block", "k3s-agent")
		c.awaitJournal(added, "no-new-nodes")
		container, err := c.engine.Container(c.t.Context(), added)
		require.NoError(c.t, err)
		require.NoError(c.t, container.Kill(c.t.Context()))
		c.inWorkload("delete -f - " + noNewNodes)
		require.NoError(c.t, container.Start(c.t.Context()))
		c.awaitSettled(1, 2)
		assert.Contains(c.t, c.workerNames(), added)
	})
}

// awaitJournal waits until the current run of a worker's agent has logged a text.
func (c *dockerCluster) awaitJournal(container, text string) {
	c.t.Helper()
	c.eventually(fmt.Sprintf("%q in the log of %s", text, container), func(ctx context.Context) error {
		_, err := c.engine.Docker(ctx, "exec", container, "sh", "-c",
			`journalctl _SYSTEMD_INVOCATION_ID="$(systemctl show --value --property=InvocationID k3s-agent)" | grep -qF "$0"`, text)
		return err
	})
}
