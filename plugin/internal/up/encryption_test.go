package up

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

func TestUp_StopsTheEncryptionIfADifferentCommandHasTakenAServer(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.up(createOnOneHost)
	const unfinished = `{"metadata":{"annotations":{%q:"9"}}}`
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, s.controlPlane(), unfinished, controlplanev1.EncryptionStepAnnotation))

	output, err := s.executeWith(s.upCommand(), "--servers pi1", "", func(text string) bool {
		if strings.Contains(text, "Reading the state of the secrets encryption") {
			_, expiryAndCluster, _ := strings.Cut(s.hosts[0].Read(holderFile), " ")
			s.hosts[0].Write(holderFile, "different "+expiryAndCluster)
		}
		return strings.Contains(text, "Encrypting the Secrets, step")
	})
	require.ErrorContains(t, err, "host pi1: a different command is changing it", output)
	assert.ErrorContains(t, err, "To resume, run the same command in this directory. Do that now")
	assert.NotContains(t, output, "Encrypting the Secrets, step")
	assert.Contains(t, s.controlPlane().Annotations, controlplanev1.EncryptionStepAnnotation)
}

func TestUp_ContinuesTheEncryptionWhenAnUnreachableServerReturns(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.up(createOnOneHost)
	const unfinished = `{"metadata":{"annotations":{%q:"9"}}}`
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, s.controlPlane(), unfinished, controlplanev1.EncryptionStepAnnotation))

	r := &run{systems: s.systems()}
	var reconnect func()
	output, err := s.executeWith(r.command, "--servers pi1,pi2", "", func(text string) bool {
		switch {
		case strings.Contains(text, "Reading the state of the secrets encryption"):
			reconnect = s.disconnect(1)
			s.disconnect(2) // The spare stays unreachable.
			for _, h := range r.hosts {
				h.Disconnect()
			}
		case strings.Contains(text, "Waiting for the servers to be reachable"):
			reconnect()
		}
		return strings.Contains(text, "Encrypting the Secrets, step")
	})
	require.ErrorContains(t, err, "the command was interrupted", output)
	assert.Contains(t, output, "Waiting for the servers to be reachable")
	assert.Contains(t, output, "Encrypting the Secrets, step")
}
