//go:build e2e && docker

package e2e

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/faults"
)

// play runs a round. The operation and the fault proceed independently.
func (c *faultCluster) play(round faults.Round) {
	c.t.Logf("the fault begins after %s and lasts %s", round.After, round.Lasts)
	var end func()
	if round.Mistake != "" {
		// Without a spare machine, a rollout deletes a server first. The API allows that only with three replicas, and a
		// scaling round goes down to one.
		if round.Servers > 1 && round.Operation != faults.Scaling {
			c.setMaxSurge(round.Server % 2)
			defer c.setMaxSurge(1)
		}
		end = c.makeMistake(round.Mistake, c.affectedServer(round))
	}
	advance := c.begin(round.Operation)
	continueFor := func(what string, d time.Duration) {
		end := time.Now().Add(d)
		c.eventually(what, func(ctx context.Context) error {
			ctx, cancel := context.WithDeadline(ctx, end)
			defer cancel()
			if _ = advance(ctx); time.Now().Before(end) {
				return errors.New("it is not due")
			}
			return nil
		})
	}
	if round.Fault != "" {
		continueFor("the fault", round.After)
		end = c.inject(round.Fault, c.affectedServer(round))
	}
	continueFor("the end of the fault or the mistake", round.Lasts)
	end()
	c.converge(advance)
}

// affectedServer returns the Node of a provisioned server. The docker provider gives up a Machine whose K3s fails during the bootstrap.
func (c *faultCluster) affectedServer(round faults.Round) string {
	var servers []string
	for _, machine := range c.machines() {
		if node := machine.Status.NodeRef.Name; c.etcd.latest().Voters[node] {
			servers = append(servers, node)
		}
	}
	if len(servers) == 0 {
		servers = c.serverNodes()
	}
	return servers[round.Server%len(servers)]
}

// begin requests an operation. The returned function takes the user's next step, if any, and returns nil once all are done.
func (c *faultCluster) begin(operation faults.Operation) (advance func(context.Context) error) {
	c.t.Helper()
	previous, now := c.serverNames(), time.Now().UTC().Format(time.RFC3339)
	c.patchSpec(`{rollout: {strategy: {type: RollingUpdate}}}`)
	switch operation {
	case faults.Rollout:
		c.requestRollout()
		return func(context.Context) error { return c.checkReplaced(previous...) }
	case faults.Remediation:
		c.patch(&c.servers()[0], `{"metadata":{"annotations":{"`+clusterv1.RemediateMachineAnnotation+`":""}}}`)
		return func(context.Context) error { return c.checkReplaced(previous[0]) }
	case faults.Scaling:
		from, to := c.want.Servers, 4-c.want.Servers
		c.setReplicas(to)
		return func(context.Context) error {
			if len(c.machines()) == to && len(c.serverNodes()) == to {
				c.setReplicas(from)
			}
			if c.want.Servers != from {
				return errors.New("the control plane is scaling")
			}
			return nil
		}
	case faults.TokenRotation:
		before := c.tokens()
		c.requestRotation()
		return func(context.Context) error {
			if c.tokens().Server == before.Server {
				return errors.New("the Secret has the previous token")
			}
			return c.checkRotationPhase(controlplanev1.TokenRotationCompleted)
		}
	case faults.CARotation:
		c.patchSpec(`{rollout: {rotateCAsAfter: "` + now + `"}}`)
		return func(ctx context.Context) error {
			if reason := conditions.GetReason(c.controlPlane(), controlplanev1.CertificatesAvailableCondition); reason != clusterv1.AvailableReason {
				return errors.New("CertificatesAvailable has the reason " + reason)
			}
			if err := c.checkReplaced(previous...); err != nil {
				return err
			}
			return c.checkOnServers(ctx, "/var/lib/rancher/k3s/server/tls/server-ca.crt", c.secret(c.name + "-ca").Data[corev1.TLSCertKey])
		}
	case faults.InPlaceUpdate:
		name := fmt.Sprintf("update-%d.test", time.Now().Unix())
		c.patchSpec(`{rollout: {strategy: {type: InPlace}}, kthreesConfigSpec: {serverConfig: {tlsSan: [` + name + `]}}}`)
		return func(ctx context.Context) error {
			if reason := conditions.GetReason(c.controlPlane(), controlplanev1.UpdatingInPlaceCondition); reason != controlplanev1.NotUpdatingReason {
				return errors.New("UpdatingInPlace has the reason " + reason)
			}
			return c.checkOnServers(ctx, k3s.ConfigPath, []byte(name))
		}
	}
	c.t.Fatalf("unknown operation %s", operation)
	return nil
}

// patchSpec merges YAML into the spec of the control plane.
func (c *faultCluster) patchSpec(spec string) {
	c.t.Helper()
	patch, err := yaml.YAMLToJSON([]byte("spec: " + spec))
	require.NoError(c.t, err)
	c.patch(c.controlPlane(), string(patch))
}

// checkOnServers returns nil if a file has the given content on every server.
func (c *faultCluster) checkOnServers(ctx context.Context, path string, part []byte) error {
	for _, server := range c.servers() {
		name := c.containerOf(&server)
		host, err := c.engine.Container(ctx, name)
		if err != nil {
			return err
		}
		if content, err := os.ReadFile(host.Path(path)); !bytes.Contains(content, part) {
			return errors.Join(fmt.Errorf("%s on %s is outdated", path, name), err)
		}
	}
	return nil
}

// converge waits until check passes. Meanwhile, it acts only as the status advises.
func (c *faultCluster) converge(check func(context.Context) error) {
	c.t.Helper()
	c.eventually("convergence", func(ctx context.Context) error {
		err := check(ctx)
		if err != nil {
			c.followAdvice()
		}
		return err
	})
}

const (
	fullDatabaseHeading = "Recover from a full database"

	// runbookPatience is how long the user lets the servers restart before following the runbook again.
	runbookPatience = 3 * time.Minute
)

func (c *faultCluster) followAdvice() {
	c.t.Helper()
	switch status := summary(c.controlPlane()); {
	case time.Since(c.followedRunbook) < runbookPatience:
	case strings.Contains(status, "#recover-from-a-full-database"),
		strings.Contains(status, "#diagnose-an-unreachable-cluster") && c.diagnosesFullDatabase():
		c.recoverFromFullDatabase()
	case deleteMachineAdvice.MatchString(status):
		c.runAsUser(deleteMachineAdvice.FindStringSubmatch(status)[1] + " --wait=false --ignore-not-found")
	case strings.Contains(status, controlplanev1.RetryInPlaceUpdateAnnotation):
		c.t.Log("retrying the in-place update:", conditions.GetMessage(c.controlPlane(), controlplanev1.UpdatingInPlaceCondition))
		c.patch(c.controlPlane(), `{"metadata":{"annotations":{"`+controlplanev1.RetryInPlaceUpdateAnnotation+`":"true"}}}`)
	}
}

func (c *faultCluster) diagnosesFullDatabase() bool {
	return strings.Contains(c.runOnServers(readSection(c.t, "etcd.md", "Diagnose an unreachable cluster").sh[0]), "database space exceeded")
}

// recoverFromFullDatabase follows the runbook with a smaller quota, because a later round fills the database again.
func (c *faultCluster) recoverFromFullDatabase() {
	c.t.Helper()
	c.t.Log("following the runbook for a full database")
	if c.followedRunbook.IsZero() {
		c.quota += 24 << 20
	}
	withQuota := strings.NewReplacer("4294967296", strconv.Itoa(c.quota)).Replace
	c.patchSpec(withQuota(strings.TrimPrefix(strings.TrimSpace(readSection(c.t, "etcd.md", "Raise the quota").yaml[0]), "spec:")))
	c.etcd.excuseStops()
	c.runOnServers(withQuota(readSection(c.t, "etcd.md", fullDatabaseHeading).sh[0]))
	c.followedRunbook = time.Now()
}

// runOnServers runs commands of the docs on every server, and returns their output. A Machine may not have a host yet, or no longer.
func (c *faultCluster) runOnServers(commands string) (output string) {
	for _, machine := range c.machines() {
		out, err := c.engine.Docker(c.t.Context(), "exec", c.containerOf(&machine), "sh", "-ec", strings.ReplaceAll(commands, "sudo ", ""))
		if err != nil {
			c.t.Log(err)
		}
		output += out
	}
	return output
}
