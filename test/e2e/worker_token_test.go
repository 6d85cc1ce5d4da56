//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/sandbox/machine"
)

const (
	agentLogPath = "/var/log/k3s-agent.log"

	// fallbackFailed ends the error of an agent that has a certificate but no Node.
	fallbackFailed = "with Body length 0"
)

// TestWorkerToken_IsUselessAfterTheJoinUntilReopened follows one worker with default settings.
func TestWorkerToken_IsUselessAfterTheJoinUntilReopened(t *testing.T) {
	parallel(t, 1)
	c := newCluster(t, "worker-token", 1, 0)
	c.awaitSettled(1, 0)

	// The worker joins although it loses power between receiving its certificate and registering its Node.
	block := c.blockRegistration()
	c.scale(1, 1)
	worker, host := c.awaitWorkerHost()
	c.awaitAgentLog(host, "Unable to register node")
	require.NoError(t, host.Kill(t.Context()))
	require.NoError(t, c.workload.Client.Delete(t.Context(), block))
	require.NoError(t, host.Start(t.Context()))
	c.awaitSettled(1, 1)
	node := &corev1.Node{Name: host.Name()}
	c.awaitJoinToken(worker, bootstrapv1.JoinTokenRevokedReason)
	c.awaitBootstrapTokenRejected(worker)

	// A different machine cannot join with the worker's user data. It keeps retrying, so stop it before the token is reopened.
	copied := c.boot("worker-token-copy", c.workerData())
	c.awaitAgentLog(copied, "not authorized")
	require.NoError(t, copied.Kill(t.Context()))
	require.True(t, apierrors.IsNotFound(c.workload.Client.Get(t.Context(), client.ObjectKey{Name: copied.Name()}, &corev1.Node{})))

	// The worker itself authenticates with its certificate after a reboot.
	require.NoError(t, host.Kill(t.Context()))
	stopped := time.Now()
	require.NoError(t, host.Start(t.Context()))
	c.awaitHeartbeatAfter(host, stopped)

	// Without its Node, the worker is locked out until the token is reopened. It then removes its certificate.
	require.NoError(t, host.Kill(t.Context()))
	stopped = time.Now()
	require.NoError(t, c.workload.Client.Delete(t.Context(), node))
	c.awaitJoinToken(worker, bootstrapv1.WorkerLockedOutReason)
	require.NoError(t, os.Remove(host.Path(agentLogPath)))
	require.NoError(t, host.Start(t.Context()))
	c.awaitAgentLog(host, fallbackFailed)
	c.patch(worker, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, bootstrapv1.ReopenJoinTokenAnnotation, time.Now().Format(time.RFC3339)))
	c.awaitJoinToken(worker, bootstrapv1.JoinTokenValidReason)
	c.awaitHeartbeatAfter(host, stopped)
	c.awaitSettled(1, 1)
	c.patch(worker, fmt.Sprintf(`{"metadata":{"annotations":{%q:null}}}`, bootstrapv1.ReopenJoinTokenAnnotation))
	c.awaitJoinToken(worker, bootstrapv1.JoinTokenRevokedReason)
}

// useSharedToken gives new workers the cluster's agent token, so that their user data also joins other machines.
func (c *cluster) useSharedToken() {
	c.t.Helper()
	c.patch(get(c, &bootstrapv1.KThreesConfigTemplate{}), `{"spec":{"template":{"spec":{"joinToken":"Shared"}}}}`)
}

// blockRegistration makes the workload cluster reject new Nodes until the returned object is deleted.
func (c *cluster) blockRegistration() client.Object {
	c.t.Helper()
	block := &admissionv1.ValidatingWebhookConfiguration{
		Name: "block-nodes",
		Webhooks: []admissionv1.ValidatingWebhook{{
			Name:         "block.nodes.example",
			ClientConfig: admissionv1.WebhookClientConfig{Service: &admissionv1.ServiceReference{Namespace: "default", Name: "missing"}},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Create},
				APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"nodes"},
			}},
			SideEffects: new(admissionv1.SideEffectClassNone), AdmissionReviewVersions: []string{"v1"},
		}},
	}
	require.NoError(c.t, c.workload.Client.Create(c.t.Context(), block))
	c.eventually("new Nodes to be rejected", func(ctx context.Context) error {
		err := c.workload.Client.Create(ctx, &corev1.Node{Name: "probe"}, client.DryRunAll)
		if err == nil || !strings.Contains(err.Error(), block.Webhooks[0].Name) {
			return fmt.Errorf("the result is %v", err)
		}
		return nil
	})
	return block
}

// awaitWorkerHost waits until the only worker has a machine.
func (c *cluster) awaitWorkerHost() (worker *clusterv1.Machine, host *machine.Machine) {
	c.t.Helper()
	c.eventually("the worker's machine", func(context.Context) (err error) {
		workers := slices.DeleteFunc(c.machines(), func(m clusterv1.Machine) bool { return isServer(&m) })
		if len(workers) != 1 {
			return fmt.Errorf("there are %d workers", len(workers))
		}
		worker = &workers[0]
		host, err = c.at.Host.Open(c.namespace, worker.Spec.InfrastructureRef.Name)
		return err
	})
	return worker, host
}

// awaitJoinToken waits until the JoinTokenReady condition of a Machine has the given reason.
func (c *cluster) awaitJoinToken(worker *clusterv1.Machine, reason string) {
	c.t.Helper()
	c.eventually(reason, func(context.Context) error {
		current := getNamed(c, worker.Name, &clusterv1.Machine{})
		if conditions.GetReason(current, bootstrapv1.MachineJoinTokenReadyCondition) != reason {
			return fmt.Errorf("the condition is %v", conditions.Get(current, bootstrapv1.MachineJoinTokenReadyCondition))
		}
		return nil
	})
}

// awaitBootstrapTokenRejected waits until the workload cluster rejects a worker's token. kube-apiserver caches an accepted token
// for ten seconds.
func (c *cluster) awaitBootstrapTokenRejected(worker *clusterv1.Machine) {
	c.t.Helper()
	token := string(getNamed(c, worker.Name+"-k3s-join", &corev1.Secret{}).Data["token"])
	c.eventually("the token to be rejected", func(ctx context.Context) error {
		review := &authenticationv1.TokenReview{Spec: authenticationv1.TokenReviewSpec{Token: token}}
		if err := c.workload.Client.Create(ctx, review); err != nil || !review.Status.Authenticated {
			return err
		}
		return errors.New("the token is still accepted")
	})
}

// awaitAgentLog waits until the agent on a machine logs the given refusal.
func (c *cluster) awaitAgentLog(host *machine.Machine, refusal string) {
	c.t.Helper()
	c.eventually(host.Name()+" to be refused", func(context.Context) error {
		log, err := host.ReadFile(agentLogPath)
		if err == nil && !bytes.Contains(log, []byte(refusal)) {
			return fmt.Errorf("the log shows no refusal:\n%s", log)
		}
		return err
	})
}

// awaitHeartbeatAfter waits until the kubelet on a machine has renewed its Lease after the given time.
func (c *cluster) awaitHeartbeatAfter(host host, since time.Time) {
	c.t.Helper()
	c.eventually("a heartbeat of "+host.Name(), func(ctx context.Context) error {
		lease := &coordinationv1.Lease{}
		err := c.workload.Client.Get(ctx, client.ObjectKey{Namespace: corev1.NamespaceNodeLease, Name: host.Name()}, lease)
		if err == nil && !lease.Spec.RenewTime.After(since) {
			return fmt.Errorf("the last heartbeat was at %s", lease.Spec.RenewTime)
		}
		return err
	})
}
