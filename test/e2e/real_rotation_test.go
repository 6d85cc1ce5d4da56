//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// testRotations rotates the tokens and the CAs of three servers.
func (s *dockerSuite) testRotations(t *testing.T) {
	c, want := s.prepare(t, "rotations"), clusterSpec{Servers: 3, Workers: 1, Version: s.current}
	c.applyTemplate("docker", want)
	c.withoutAdvice(func() { c.awaitSpec(want) })
	first := c.tokens()

	c.scenario(t, "token rotation", func() {
		stop := c.startWriter()
		c.requireRevokes("after a token rotation", c.requireTokenRotation)
		c.requireWritten(stop())
	})
	c.scenario(t, "a token rotation that repeats after its cleanup", func() {
		tokens, before := c.tokens(), c.machineUIDs()
		c.rewindRotation()
		c.awaitRotationPhase(controlplanev1.TokenRotationRestarting)
		c.awaitRotationPhase(controlplanev1.TokenRotationCompleted)
		c.requireRotated(first)
		assert.True(c.t, tokens == c.tokens(), "the tokens must not change")
		assert.Equal(c.t, before, c.machineUIDs())
	})
	c.scenario(t, "power cuts during a token rotation", func() {
		previous, before := c.tokens(), c.machineUIDs()
		c.requestRotation()
		for _, phase := range []controlplanev1.TokenRotationPhase{controlplanev1.TokenRotationReencrypting, controlplanev1.TokenRotationRestarting} {
			c.awaitRotationPhase(phase)
			c.cutPower()
		}
		c.awaitRotationPhase(controlplanev1.TokenRotationCompleted)
		c.requireRotated(first, previous)
		assert.Equal(c.t, before, c.machineUIDs())
	})
	var expelled leakedCredentials
	c.scenario(t, "new client CA", func() { expelled = c.requireWorkerExpelled(want) })
	c.scenario(t, "restarts and joins after the rotations", func() {
		c.requireServersRestart(3, 1)
		want.Workers++
		c.scale(3, 2)
		c.awaitSpec(want)
	})
	// The new servers also show that servers join with the rotated token, and that the new client CA can be rotated.
	c.scenario(t, "CA rotation", func() {
		clientCA := c.awaitClientCARotatable()
		c.requireRevokes("after a [CA rotation]", func() { c.withDNS(func() { c.requireCARotation(want) }) })
		assert.NotEqual(c.t, string(clientCA), string(c.secret(c.name + "-cca").Data[corev1.TLSCertKey]))
		if authenticates := expelled[workerCertificate]; authenticates != nil {
			assert.False(c.t, authenticates(), "the rotation must not trust the replaced client CA again")
		}
		c.restartServers()
	})
}

// testOneServerRotations continues with the ClusterClass's cluster, which has a bucket and secrets encryption.
func testOneServerRotations(t *testing.T, c *dockerCluster) {
	want := clusterSpec{Servers: 1, Workers: 1, Version: c.version}
	c.scenario(t, "token rotation, and a restore from before it", func() {
		c.inWorkload("create secret generic encrypted --from-literal=key=text")
		c.mark("old")
		snapshot, first := c.saveSnapshot(), c.tokens()
		c.requireTokenRotation()
		c.mark("new")
		second := c.tokens()

		// The snapshot brings back the first token, which the standing request then rotates again.
		c.clusterctl("restore", c.name, "--from", snapshot, "--discard-current-data", "--yes")
		c.eventually("a second rotation", func(context.Context) error {
			if current := c.tokens(); current.Server == first.Server || current.Server == second.Server {
				return errors.New("the Secret has an earlier token")
			}
			return c.checkRotationPhase(controlplanev1.TokenRotationCompleted)
		})
		c.awaitSpec(want)
		c.requireRotated(first, second)
		assert.Equal(c.t, []string{"old"}, c.marks())
		assert.Equal(c.t, "text", c.inWorkload(`get secret encrypted --template='{{.data.key | base64decode}}'`))
		c.requireServersRestart(1, 1)
	})
	c.scenario(t, "CA rotation", func() {
		// The documented step after a restore.
		c.onHost(c.onlyWorker(), "systemctl", "restart", "k3s-agent")
		c.requireCARotation(want)
	})
}

// requireTokenRotation rotates the tokens with the commands of docs/token-rotation.md, which must replace no Machine or Node.
func (c *dockerCluster) requireTokenRotation() {
	c.t.Helper()
	previous, before := c.tokens(), c.keepsakesWith()
	c.clusterctl("token", "rotate", c.name, "--dry-run")
	c.withoutAdvice(c.rotateTokens)
	c.requireRotated(previous)
	c.clusterctl("token", "verify", c.name)
	after := c.keepsakesWith()
	assert.Equal(c.t, before.machines, after.machines)
	assert.Equal(c.t, before.nodes, after.nodes)
}

// rewindRotation sets the record of a completed rotation back to Reencrypting, and changes no Secret or server.
// The serial increases, because the operator would otherwise prefer its own copy of the record.
func (c *cluster) rewindRotation() {
	c.t.Helper()
	completed, record := regexp.MustCompile(`"serial":\d+,"phase":"Completed"`), c.controlPlane().Annotations[controlplanev1.TokenRotationAnnotation]
	require.Regexp(c.t, completed, record)
	record = completed.ReplaceAllString(record, fmt.Sprintf(`"serial":%d,"phase":"Reencrypting"`, time.Now().Add(time.Minute).Unix()))
	c.patch(c.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, controlplanev1.TokenRotationAnnotation, record))
}

// requireCARotation rotates the CAs while a Pod on a worker has a service account. The Pod's credentials must stay valid.
func (c *dockerCluster) requireCARotation(want clusterSpec) {
	c.t.Helper()
	pod := c.greetingPod("account", c.workerNames()[0])
	c.runPod(pod)
	const account = "/var/run/secrets/kubernetes.io/serviceaccount/"
	c.requireLogsAndExec(pod)
	token, ca := c.inWorkload("exec account -- cat "+account+"token"), c.inWorkload("exec account -- cat "+account+"ca.crt")

	c.withoutAdvice(func() {
		c.rotateCAs()
		c.reconnect()
		c.awaitSpec(want)
	})

	podConfig := &rest.Config{Host: c.workload.Config.Host, BearerToken: token, CAData: []byte(ca)}
	asPod, err := kubernetes.NewForConfig(podConfig)
	require.NoError(c.t, err)
	review, err := asPod.AuthenticationV1().SelfSubjectReviews().Create(c.t.Context(), &authenticationv1.SelfSubjectReview{}, metav1.CreateOptions{})
	require.NoError(c.t, err)
	assert.Equal(c.t, "system:serviceaccount:default:default", review.Status.UserInfo.Username)
	c.requireLogsAndExec(pod)
	require.NoError(c.t, c.checkPodReady(c.t.Context(), pod))
	assert.Zero(c.t, pod.Status.ContainerStatuses[0].RestartCount)
}

// workerNames returns the sorted names of the workers' Machines.
func (c *cluster) workerNames() []string { return slices.Sorted(maps.Keys(c.workers())) }
