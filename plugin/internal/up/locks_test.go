package up

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/tier"
)

const holderFile = "/run/cluster-api-k3s-up/holder"

// onDifferentComputer returns a directory whose commands do not share the site's lock of the endpoint.
func (s *site) onDifferentComputer() *site {
	other := s.copy()
	other.cache = s.t.TempDir()
	return other
}

func TestUp_RefusesASecondCommandInTheDirectory(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	const arguments = "-f ./lab.yaml --servers pi1"
	output, err := s.upWhile(arguments, "Checked", func() {
		assert.Contains(t, s.refuse(arguments), "a different command is using the files of cluster lab")
		_, err := s.down("y\n")
		assert.ErrorContains(t, err, "a different command is using the files of cluster lab")
	})
	require.NoError(t, err, output)
	assert.Len(t, s.clusterKeysOn(1), 1)
}

func TestUp_StartsOneClusterFromTwoDirectories(t *testing.T) {
	t.Parallel()
	s := newSite(t, 4)
	sameComputer, differentComputer := s.copy(), s.onDifferentComputer()
	const reordered, disjoint = "-f ./lab.yaml --servers pi2,pi1,pi3", "-f ./lab.yaml --servers pi4"
	s.running.Store(false)
	output, err := s.executeWith(s.upCommand(), "-f ./lab.yaml --servers pi1,pi2,pi3", "", func(text string) bool {
		if strings.Contains(text, "Wrote the cluster's keys") {
			assert.Contains(t, differentComputer.refuse(reordered), "a different command is changing it for cluster lab")
			assert.Contains(t, sameComputer.refuse(disjoint), "a different command on this computer is starting a cluster at 192.0.2.10:6443")
		}
		return strings.Contains(text, "Installing K3s")
	})
	require.ErrorContains(t, err, "interrupted", output)

	assert.Contains(t, differentComputer.refuse("-f ./lab.yaml --servers pi2,pi3"), "it belongs to a different cluster, named lab")
	assert.Contains(t, sameComputer.refuse(disjoint), "may still start a server at 192.0.2.10:6443")
	output, err = s.down("y\n")
	require.NoError(t, err, output)
	sameComputer.up(reordered)
}

func TestUp_LeavesNoHostStuckAfterAnInterruption(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	other := s.copy()
	const arguments = "-f ./lab.yaml --servers pi1"
	var reservation string
	_, err := s.executeWith(s.upCommand(), arguments, "", func(text string) bool {
		if strings.Contains(text, "Copying") {
			reservation = s.hosts[0].Read(holderFile)
		}
		return reservation != ""
	})
	require.ErrorContains(t, err, "interrupted")
	assert.NoFileExists(t, s.hosts[0].Path(holderFile))

	// A killed command cannot end its reservation.
	s.hosts[0].Write(holderFile, reservation)
	assert.Contains(t, other.refuse(arguments), "wait 10 minutes for its reservation to expire")
	s.interrupt(arguments, "Copying")

	other.up(arguments)
	assert.Equal(t, []string{other.publicKeyIn("lab-ssh-key")}, s.clusterKeysOn(1))
	assert.Contains(t, s.refuse(arguments), "it has the data of machine")
	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.Len(t, s.clusterKeysOn(1), 1)
	assert.FileExists(t, s.hosts[0].Path(claimFile))
}

// A prompt for the passphrase can take any time.
func TestUp_StopsIfADifferentClusterHasTakenAnExpiredReservation(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	other := s.onDifferentComputer()
	output, err := s.upWhile("-f ./lab.yaml --servers pi1,pi2", "Wrote the cluster's keys", func() {
		require.NoError(t, os.Remove(s.hosts[1].Path(holderFile)))
		other.up("-f ./lab.yaml --servers pi2")
	})
	require.ErrorContains(t, err, "its claim has changed since the check", output)
	assert.Empty(t, s.clusterKeysOn(1))
}

func TestUp_RefusesASpareOfAClusterOfV090(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	other := s.onDifferentComputer()
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.removeRecords()
	assert.Contains(t, other.refuse("-f ./lab.yaml --servers pi2"), "it belongs to a different cluster, named lab")

	// The advice frees the host.
	s.deleteHost("pi2")
	s.up("")
	s.running.Store(false)
	other.interrupt("-f ./lab.yaml --servers pi2", "Installing K3s")
	assert.Len(t, s.clusterKeysOn(2), 1)
}
