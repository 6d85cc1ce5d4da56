package encrypt

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func (c *cluster) requireEncrypted() {
	t := c.t
	for _, s := range c.servers {
		assert.Equal(t, sharedKey, s.file, s.name)
		assert.False(t, s.hasClearHistory, s.name)
	}
	assert.Empty(t, c.warnings)
	controlPlane := c.controlPlane()
	assert.NotContains(t, controlPlane.Annotations, controlplanev1.EncryptionStepAnnotation)
	assert.NotContains(t, controlPlane.Annotations, clusterv1.PausedAnnotation)
	assert.Equal(t, new(true), controlPlane.Spec.KThreesConfigSpec.ServerConfig.SecretsEncryption)
	assert.Equal(t, []bootstrapv1.File{{Path: "/etc/own"}}, controlPlane.Spec.KThreesConfigSpec.Files)
	configs := &bootstrapv1.KThreesConfigList{}
	require.NoError(t, c.api.List(t.Context(), configs))
	for _, config := range configs.Items {
		assert.Equal(t, config.Name != "worker", config.Spec.ServerConfig.SecretsEncryption != nil, config.Name)
	}
}

func TestRun_FinishesAfterAnInterruptionAtEachChange(t *testing.T) {
	t.Parallel()
	for _, servers := range []int{1, 3} {
		whole := newCluster(t, servers)
		require.NoError(t, whole.procedure().Check(t.Context()))
		require.NoError(t, whole.runUntil(0))
		whole.requireEncrypted()
		for _, s := range whole.servers {
			assert.Equal(t, 2, s.run, "restarts of %s", s.name)
		}
		for change := 1; change <= whole.changes; change++ {
			t.Run(fmt.Sprintf("%d servers, change %d", servers, change), func(t *testing.T) {
				c := newCluster(t, servers)
				require.ErrorIs(t, c.runUntil(change), context.Canceled)
				if IsUnfinished(c.controlPlane()) {
					require.NoError(t, c.runUntil(0))
				}
				c.requireEncrypted()
			})
		}
	}
}

func TestRun_EndsThePauseIfAnOperationHasBegunSinceTheCheck(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3)
	c.setCondition(controlplanev1.RemediatingCondition)
	require.ErrorContains(t, c.runUntil(0), "the control plane has the condition Remediating")
	assert.NotContains(t, c.controlPlane().Annotations, clusterv1.PausedAnnotation)
	assert.False(t, IsUnfinished(c.controlPlane()))
	assert.Empty(t, c.stored)
}

func TestRun_RestartsNoServerWhileADifferentOneIsDown(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3)
	require.ErrorIs(t, c.runUntil(4), context.Canceled)
	c.servers[2].starting = 1000
	require.ErrorContains(t, c.runUntil(0), "the K3s of host pi3 is not ready")
	assert.Zero(t, c.servers[0].run)
}

func TestRun_ChangesNoServerIfTheUserHasFinishedByHand(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1)
	c.edit(func(controlPlane *controlplanev1.KThreesControlPlane) {
		metav1.SetMetaDataAnnotation(&controlPlane.ObjectMeta, controlplanev1.EncryptionStepAnnotation, "3")
		controlPlane.Spec.KThreesConfigSpec.ServerConfig.SecretsEncryption = new(true)
	})
	require.NoError(t, c.runUntil(0))
	assert.False(t, IsUnfinished(c.controlPlane()))
	assert.Zero(t, c.servers[0].run)
}

func TestCheck_RefusesAClusterThatIsNotAtRest(t *testing.T) {
	t.Parallel()
	type controlPlane = controlplanev1.KThreesControlPlane
	for want, disturb := range map[string]func(*cluster){
		"is paused": func(c *cluster) {
			c.edit(func(cp *controlPlane) { cp.Annotations[clusterv1.PausedAnnotation] = "" })
		},
		"a token rotation is running": func(c *cluster) {
			c.edit(func(cp *controlPlane) { cp.Status.Token.Rotation.Phase = controlplanev1.TokenRotationStaging })
		},
		"the number of servers has changed": func(c *cluster) {
			c.edit(func(cp *controlPlane) { cp.Status.Replicas = new(int32(4)) })
		},
		"the condition RollingOut":                  func(c *cluster) { c.setCondition(controlplanev1.RollingOutCondition) },
		"host pi2 cannot be changed":                func(c *cluster) { c.servers[1].starting = 1 },
		"the Secret app/password cannot be updated": func(c *cluster) { c.refusesUpdates = true },
	} {
		c := newCluster(t, 3)
		disturb(c)
		assert.ErrorContains(t, c.procedure().Check(t.Context()), want)
		assert.Zero(t, c.changes, want)
	}
}

func TestCheckServer_RefusesAServerThatCannotFinish(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(*hostops.EncryptionState){
		"cannot enable encryption safely":         func(s *hostops.EncryptionState) { s.Version = "v1.35.2+k3s1" },
		"runs under systemd":                      func(s *hostops.EncryptionState) { s.Run = "" },
		"no curl":                                 func(s *hostops.EncryptionState) { s.HasCurl = false },
		"mentions secrets-encryption":             func(s *hostops.EncryptionState) { s.HasDropIn = true },
		"already has an encryption configuration": func(s *hostops.EncryptionState) { s.Checksum = "abc" },
	} {
		state := hostops.EncryptionState{Version: "v1.36.7+k3s1", Run: "1", IsReady: true, HasCurl: true}
		require.NoError(t, checkServer(state))
		change(&state)
		assert.ErrorContains(t, checkServer(state), want)
	}
}

func TestIsSafeRelease_FollowsTheManual(t *testing.T) {
	t.Parallel()
	for version, want := range map[string]bool{
		"": false, "v1.32.13+k3s1": false, "v1.33.9+k3s2": false, "v1.33.10-rc1+k3s1": false, "v1.34.5+k3s1": false, "v1.35.2+k3s1": false,
		"v1.33.10+k3s1": true, "v1.34.6+k3s1": true, "v1.34.11+k3s1": true, "v1.35.3+k3s1": true, "v1.36.0+k3s1": true, "v1.37.3+k3s1": true,
	} {
		assert.Equal(t, want, isSafeRelease(version), version)
	}
}

func TestIsWanted_NeverOverridesTheSpec(t *testing.T) {
	t.Parallel()
	assert.True(t, IsWanted(&bootstrapv1.KThreesConfigSpec{}))
	for name, spec := range map[string]bootstrapv1.KThreesConfigSpec{
		"the field is false": {ServerConfig: bootstrapv1.ServerConfig{SecretsEncryption: new(false)}},
		"the field is true":  {ServerConfig: bootstrapv1.ServerConfig{SecretsEncryption: new(true)}},
		"a drop-in file":     {Files: []bootstrapv1.File{{Path: k3s.DropInDir + "/own.yaml", Content: "secrets-encryption: false"}}},
	} {
		assert.False(t, IsWanted(&spec), name)
	}
}
