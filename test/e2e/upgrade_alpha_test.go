//go:build e2e && upgrade

package e2e

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/releases"
	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
)

// The two clusters share one upgrade, which takes most of the time.
func TestUpgradeFromRelease_KeepsAHostedClusterAndFinishesATokenRotation(t *testing.T) {
	for _, release := range releases.All() {
		if !release.HasHosted() {
			continue
		}
		t.Run(release.Version, func(t *testing.T) {
			c := installRelease(t, 4, release, "e2e-upgrade-rotation-"+strings.ReplaceAll(release.Version, ".", "-"))
			h := c.startHostedAndRotation()
			h.mark("released")
			keys, uid, volume, pods := h.keys(), h.clusterUID(), h.volumeDir(), h.podUIDs()
			previous, machines := c.tokens(), c.machineUIDs()
			if release.Version == "v0.6.1" {
				c.awaitHungRotation()
			}

			for _, pod := range c.at.Operator() {
				pod.Stop()
			}
			h.kubectl("delete", "validatingadmissionpolicybinding", c.namespace)
			started := c.upgrade(byProvider)

			c.awaitRotationPhase(controlplanev1.TokenRotationCompleted)
			c.requireRotated(previous)
			c.restartServers()
			assert.Equal(t, machines, c.machineUIDs())

			c.awaitReconcileOf("kthreeshostedcontrolplane", c.at.ControlPlane)
			h.awaitSettled(1, 0)
			assert.Equal(t, pods, h.podUIDs(), "the upgrade restarts no hosted server")

			// The new operator's Pod must find the data on the release's volume.
			h.rollout("restart", h.name)
			h.rollout("status --timeout 15m", h.name)
			assert.NotEqual(t, pods, h.podUIDs())
			assert.Equal(t, uid, h.clusterUID())
			assert.Equal(t, []string{"released"}, h.marks())
			assert.Equal(t, volume, h.volumeDir())
			h.awaitKeys(keys)
			c.requireNoRefusedRequest(started)
		})
	}
}

// startHostedAndRotation creates a hosted cluster, and the release's sample with one server. It returns when the hosted cluster
// has settled, and the sample's token rotation is past its point of no return. phasePolicy holds the rotation there.
func (c *releasedCluster) startHostedAndRotation() *hostedCluster {
	c.t.Helper()
	withPods(c.cluster)
	objects := c.sample(1, 0)
	for _, object := range objects {
		switch object.GetKind() {
		case "Cluster":
			object.SetAnnotations(map[string]string{infrav1.PodsAnnotation: "true"})
		case "KThreesControlPlane": // As in the quick start's template.
			c.set(object, []any{"anonymous-auth=true"}, "spec.kthreesConfigSpec.serverConfig.kubeAPIServerArg")
		}
	}
	c.apply(objects)
	h := prepareHosted(c.t, c.at, releases.FixtureHostedCluster).start(0)
	h.awaitSettled(1, 0)
	c.awaitAtRest(1, 0)

	c.installPhasePolicy(c.at)
	c.allowPhases(string(controlplanev1.TokenRotationPreparing), string(controlplanev1.TokenRotationStaging), string(controlplanev1.TokenRotationReencrypting))
	c.requestRotation()
	c.awaitRotationPhase(controlplanev1.TokenRotationReencrypting)
	next := c.tokenSecret().Data["next-value"]
	require.NotEmpty(c.t, next)
	c.eventually("the re-encryption", func(context.Context) error {
		content, err := os.ReadFile(c.serverHosts()[0].Path(datastoreTokenFile))
		if err == nil && !bytes.Contains(content, next) {
			return errors.New("K3s has the previous token")
		}
		return err
	})
	return h
}

// awaitHungRotation lets the rotation of v0.6.1 restart the server. That release then waits forever, because it does not recognize
// the status with which the server rejects the previous token.
func (c *releasedCluster) awaitHungRotation() {
	c.t.Helper()
	c.allowPhases(string(controlplanev1.TokenRotationReencrypting), string(controlplanev1.TokenRotationRestarting))
	c.eventually("a hung rotation", func(context.Context) error {
		if rotation := c.controlPlane().Status.Token.Rotation; !regexp.MustCompile(`\b403\b`).MatchString(rotation.Message) {
			return fmt.Errorf("phase %s: %s", rotation.Phase, rotation.Message)
		}
		return nil
	})
}

// datastoreTokenFile is where K3s writes the token with which it has encrypted the datastore's keys.
const datastoreTokenFile = "/var/lib/rancher/k3s/server/token"
