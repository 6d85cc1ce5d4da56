//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// The database's endpoint, password and CA come from a Secret. The number of replicas is even, which embedded etcd would not allow.
func TestTokenRotation_WaitsForItsImageAndWorksWithAnExternalDatastore(t *testing.T) {
	parallel(t, 4)
	c := &cluster{t: t, at: management, namespace: "e2e-rotation-database", name: "rotation-database", version: version, external: true, pods: true}
	c.createWithDatabase(startPostgres(t, 5433), 2, 0)
	c.awaitSettled(2, 0)
	c.requireNoEtcd()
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
