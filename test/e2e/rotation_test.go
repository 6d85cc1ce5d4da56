//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/chaos"
	"github.com/capk3s/capk3s/test/environment"
)

func TestTokenRotation_ReplacesBothTokensAndKeepsSnapshotsRestorable(t *testing.T) {
	parallel(t, 9)
	store, err := here.StartS3(t.Context(), 9001, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c := &cluster{t: t, at: management, namespace: "e2e-rotation", name: "rotation", version: version, pods: true}
	c.createWithBucket(t.Context(), store)
	t.Cleanup(c.remove)
	c.scale(3, 1)
	c.awaitSettled(3, 1)
	c.mark("old")
	oldSnapshot := c.saveSnapshot()

	stop := c.startWriter()
	previous, before := c.tokens(), c.keepsakes()
	c.rotateTokens()
	c.requireRotated(previous)
	c.requireWritten(stop())
	after := c.keepsakes()
	assert.Equal(t, before.machines, after.machines)
	assert.Equal(t, before.nodes, after.nodes)
	c.requireServersRestart(3, 1)
	c.requireMachinesJoin(3, 2)

	// One server makes the restores faster.
	c.scale(1, 0)
	c.awaitSettled(1, 0)
	c.mark("new")
	rotated := c.tokens()
	c.clusterctl("restore", c.name, "--from", c.saveSnapshot(), "--discard-current-data", "--yes")
	c.awaitSettled(1, 0)
	assert.Equal(t, []string{"new", "old"}, c.marks())
	assert.Equal(t, rotated, c.tokens())

	// The old snapshot brings back the previous server token, which the standing request then rotates again.
	c.clusterctl("restore", c.name, "--from", oldSnapshot, "--discard-current-data", "--yes")
	c.eventually("a second rotation", func(context.Context) error {
		if current := c.tokens(); current.Server == previous.Server || current.Server == rotated.Server {
			return errors.New("the Secret has an earlier token")
		}
		return c.checkRotationPhase(controlplanev1.TokenRotationCompleted)
	})
	c.awaitSettled(1, 0)
	assert.Equal(t, []string{"old"}, c.marks())
	c.requireRotated(previous, rotated)
	c.requireServersRestart(1, 0)
}

func TestTokenRotation_WaitsForItsImageAndWorksWithAnExternalDatastore(t *testing.T) {
	parallel(t, 4)
	c := &cluster{t: t, at: management, namespace: "e2e-rotation-database", name: "rotation-database", version: version, external: true, pods: true}
	c.createWithDatabase(startPostgres(t, 5433), 2, 0)
	c.awaitSettled(2, 0)
	previous := c.tokens()

	c.patch(c.controlPlane(), `{"spec":{"nodeTasks":{"imageRepository":"missing/image"}}}`)
	c.requestRotation()
	c.eventually("a report of the missing image", func(context.Context) error {
		if rotation := c.controlPlane().Status.Token.Rotation; !strings.Contains(rotation.Message, "missing/image") {
			return fmt.Errorf("phase %s: %s", rotation.Phase, rotation.Message)
		}
		return nil
	})
	assert.True(t, conditions.IsTrue(c.controlPlane(), controlplanev1.AvailableCondition))
	c.patch(c.controlPlane(), `{"spec":{"nodeTasks":null,"rollout":{"rotateTokensAfter":null}}}`)
	c.awaitRotationPhase(controlplanev1.TokenRotationCanceled)
	c.requireNoTraceOfRotation()
	assert.Equal(t, previous, c.tokens())

	c.rotateTokens()
	c.requireRotated(previous)
	c.requireServersRestart(2, 0)
	c.requireMachinesJoin(2, 1)
}

// The server has the config.yaml of cluster-api-k3s, and the worker has the server token, because there is no agent token.
func TestTokenRotation_WorksOnASingleServerFromClusterAPIK3s(t *testing.T) {
	parallel(t, 4)
	at := startManagement(t, 9, "rotation-takeover", func(o *environment.ManagementOptions) { o.ClusterAPIK3s = true })
	c := newOlderCluster(t, at, "rotation-older", withPods)
	c.takeOver(documentedCommands(t, "coming-from-cluster-api-k3s.md")[0], c.keepsakesWith("token", "ca", "cca", "etcd"))
	previous := c.tokens()
	require.Empty(t, previous.Agent)

	c.rotateTokens()
	c.requireRotated(previous)
	c.requireServersRestart(1, 1)
	c.scale(3, 2)
	c.awaitSpec(chaos.Cluster{Servers: 3, Workers: 2, Version: olderVersion})
	c.requireServersRestart(3, 2)
}

// An admission policy holds the rotation in each phase until all servers have lost power and have started again. A worker
// with its own token joins during the rotation, and is moved with the cluster.
func TestTokenRotation_SurvivesAPowerCutInEveryPhaseAMoveAndTheLossOfTheSecret(t *testing.T) {
	parallel(t, 8)
	other := startManagement(t, 10, "rotation-move")
	c := newCluster(t, "rotation-faults", 3, 0, withPods)
	require.NoError(t, other.Client.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: c.namespace}}))
	c.patch(get(c, &bootstrapv1.KThreesConfigTemplate{}), `{"spec":{"template":{"spec":{"joinToken":"PerMachine"}}}}`)
	c.awaitSettled(3, 0)
	c.installPhasePolicy(c.at)
	c.installPhasePolicy(other)
	previous, servers := c.tokens(), c.serverNames()
	c.requestRotation()

	var allowed []string
	for _, phase := range []controlplanev1.TokenRotationPhase{
		controlplanev1.TokenRotationPreparing, controlplanev1.TokenRotationStaging, controlplanev1.TokenRotationReencrypting,
		controlplanev1.TokenRotationRestarting, controlplanev1.TokenRotationCommitting, controlplanev1.TokenRotationCleaningUp,
	} {
		allowed = append(allowed, string(phase))
		c.allowPhases(allowed...)
		c.awaitRotationPhase(phase)
		switch phase {
		case controlplanev1.TokenRotationStaging:
			c.scale(3, 1)
			c.awaitSettled(3, 1)
		case controlplanev1.TokenRotationReencrypting:
			c.awaitSettled(3, 1)
			c.awaitMovable()
			c.move(other)
			c.awaitSettled(3, 1)
			worker := &slices.DeleteFunc(c.machines(), func(m clusterv1.Machine) bool { return isServer(&m) })[0]
			c.awaitJoinToken(worker, bootstrapv1.JoinTokenRevokedReason)
			c.awaitBootstrapTokenRejected(worker)
		case controlplanev1.TokenRotationRestarting:
			c.requireSecretRebuilt()
		default:
		}
		c.cutPower()
		c.awaitServersReady()
	}
	c.allowPhases(append(allowed, string(controlplanev1.TokenRotationCompleted))...)
	c.awaitRotationPhase(controlplanev1.TokenRotationCompleted)
	c.requireRotated(previous)
	assert.Equal(t, servers, c.serverNames())
	c.requireServersRestart(3, 1)
	c.requireMachinesJoin(3, 2)
	// The cluster must be deleted while its management cluster is running.
	c.remove()
}
