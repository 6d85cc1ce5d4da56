package up

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/test/sshserver"
	"github.com/capk3s/capk3s/test/tier"
)

func TestUp_ReplacesTheKeyOnlyAfterABackup(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1 --workers pi2")
	stale, previous, id := s.copy(), s.publicKeyIn("lab-ssh-key"), s.newestBackup().ID()
	s.deleteSecret("lab-ssh-key")
	assert.Contains(t, s.up(""), "Secret lab-ssh-key is missing")

	for _, step := range []string{"Generated a new SSH key", "Added the cluster's own SSH key", "Adding the hosts", "Backing up the new SSH key"} {
		s.interrupt("--servers pi1", step)
		require.Contains(t, s.clusterKeysOn(1), s.newestBackup().PublicKey(), step)
		require.Contains(t, s.clusterKeysOn(1), s.publicKeyIn("lab-servers-ssh-pi1"), step)
	}
	current := s.publicKeyIn("lab-ssh-key")
	require.NotEqual(t, previous, current)
	s.interrupt("--servers pi1", "Waiting for all hosts")
	assert.Equal(t, []string{current}, s.clusterKeysOn(1), "an unhealthy cluster does not delay the revocation")
	assert.Equal(t, current, s.newestBackup().PublicKey())
	assert.Contains(t, s.up(""), "the previous key still works on these hosts: pi2.")
	assert.Equal(t, []string{previous}, s.clusterKeysOn(2))

	assert.NotContains(t, s.up("--workers pi2"), "unfinished")
	stale.up("--servers pi1 --workers pi2")
	for n, secret := range []string{"lab-servers-ssh-pi1", "lab-workers-ssh-pi2"} {
		assert.Equal(t, []string{current}, s.clusterKeysOn(n+1))
		assert.Equal(t, current, s.publicKeyIn(secret))
	}
	assert.Equal(t, id, s.newestBackup().ID())
}

// The manual of v0.9.0 has the user put a key of their own into each host's Secret.
func TestUp_DoesNotAuthorizeAKeyThatTheUserHasReplaced(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1")
	leaked, replacement, secret := s.publicKeyIn("lab-ssh-key"), sshserver.NewKey(t), &corev1.Secret{}
	s.hosts[0].Write(authorizedKeys, s.userKey.Line+replacement.Line)
	require.NoError(t, env.Client.Get(t.Context(), s.key("lab-servers-ssh-pi1"), secret))
	secret.Data[infrav1.PrivateKeyKey] = []byte(replacement.PEM)
	require.NoError(t, env.Client.Update(t.Context(), secret))

	s.up("--servers pi1")
	s.up("--servers pi1 --workers pi2")
	assert.Equal(t, s.userKey.Line+replacement.Line, s.hosts[0].Read(authorizedKeys))
	assert.Equal(t, replacement.PEM, string(s.secret("lab-servers-ssh-pi1")[infrav1.PrivateKeyKey]))
	assert.NotContains(t, s.hosts[1].Read(authorizedKeys), leaked)

	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.Equal(t, s.userKey.Line+replacement.Line, s.hosts[0].Read(authorizedKeys))
}

func TestUp_RemovesEachCopyOfTheUsersKeyFromASecret(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	secret := &corev1.Secret{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("lab-servers-ssh-pi1"), secret))
	secret.Data[infrav1.PrivateKeyKey] = []byte(s.userKey.PEM)
	secret.Annotations[corev1.LastAppliedConfigAnnotation] = s.userKey.PEM
	require.NoError(t, env.Client.Update(t.Context(), secret))

	s.deleteSecret("lab-ssh-key")
	s.up("--servers pi1")
	replaced := &corev1.Secret{}
	require.NoError(t, env.Client.Get(t.Context(), s.key(secret.Name), replaced))
	assert.Equal(t, s.publicKeyIn("lab-ssh-key"), s.publicKeyIn(secret.Name))
	assert.NotContains(t, replaced.Annotations, corev1.LastAppliedConfigAnnotation)
}

func TestUp_GivesARecoveredClusterANewKey(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	leaked, older := s.publicKeyIn("lab-ssh-key"), s.backups()[1]
	s.write("snapshot", s.snapshot())
	s.deleteSecret("lab-ssh-key")
	s.up("--servers pi1")
	s.running.Store(false)
	// Only the cluster's newest key logs in.
	require.NoError(t, os.Remove(s.path(".ssh/id_ed25519")))
	recovery := "--snapshot ./snapshot --erase-hosts --backup " + older
	s.interrupt(recovery, "Wrote the cluster's keys")
	s.interrupt(recovery, "Installing K3s")
	assert.Equal(t, []string{s.publicKeyIn("lab-ssh-key"), s.newestBackup().PublicKey()}, s.clusterKeysOn(1))
	assert.NotContains(t, s.clusterKeysOn(1), leaked)
}

func TestUp_RevokesTheKeyOfAHostThatLeftWhileItWasUnreachable(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 3)
	unused := s.hostFiles()
	s.up("-f ./lab.yaml --servers pi1 --workers pi2,pi3")
	s.join(3, s.secret("lab-ca")[corev1.TLSCertKey])
	s.scale(1, 0)
	s.deleteHost("pi2")
	s.deleteHost("pi3")
	reconnect := s.disconnect(2)
	output := s.up("")
	assert.Contains(t, output, "host pi2 has left the cluster, but may still have its SSH key")
	assert.Contains(t, output, "host pi3 (192.0.2.13:22) has left the cluster, but it still has the cluster's data")
	assert.Empty(t, s.clusterKeysOn(3))

	reconnect()
	assert.Contains(t, s.up(""), "pi2: Removed the cluster's SSH key")
	assert.Equal(t, unused[1], s.hostFiles()[1])
	assert.NotContains(t, s.up(""), "pi2")
	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.Equal(t, unused, s.hostFiles())
}

// The provider has revoked the key, although its cleanup failed. A job of cron has only the cluster's key.
func TestUp_RemembersAHostThatRefusesTheKeyAfterItHasLeft(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	s.deleteHost("pi2")
	s.hosts[1].Write(authorizedKeys, s.userKey.Line)
	require.NoError(t, os.Remove(s.path(".ssh/id_ed25519")))
	assert.NotContains(t, s.up(""), "pi2")

	s.write(".ssh/id_ed25519", s.userKey.PEM)
	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.NoFileExists(t, s.hosts[1].Path(claimFile), output)
}

// This is the state between the steps of "Keep a deleted host".
func TestUp_KeepsTheKeyOfADeletedHostThatHasAMachine(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	s.deleteHost("pi1")
	output, err := s.upUntil("", "")
	require.ErrorContains(t, err, "data is NOT backed up", "the only server has no host to log in to")
	assert.Contains(t, output, "To keep the host, run: clusterctl k3s up lab --servers pi1=root@192.0.2.11:22")
	assert.Len(t, s.clusterKeysOn(1), 1)
}

// The new key would be authorized for a user as whom the provider does not log in.
func TestUp_ReplacesNoKeyAsADifferentUser(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	previous := s.clusterKeysOn(1)
	s.hosts[0].Write("/test/bin/sudo", "#!/bin/sh\nshift\nexec \"$@\"\n")
	require.NoError(t, os.Chmod(s.hosts[0].Path("/test/bin/sudo"), 0o755))
	s.deleteSecret("lab-ssh-key")
	output := s.up("--servers pi1=admin@192.0.2.11")
	assert.Contains(t, output, "the cluster logs in as root, and you as admin")
	assert.Contains(t, output, "the previous key still works on these hosts: pi1")
	assert.Equal(t, previous, s.clusterKeysOn(1))
	assert.Equal(t, previous[0], s.publicKeyIn("lab-servers-ssh-pi1"))
}

// v0.9.0 kept no record, so only an older backup has a host that has left.
func TestDown_FindsAHostThatHasLeftInTheBackups(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	unused := s.hostFiles()
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.deleteHost("pi2")
	reconnect := s.disconnect(2)
	s.up("")
	s.removeRecords()
	output, err := s.down("y\n")
	require.ErrorIs(t, err, cli.ErrNegativeResult, output)
	reconnect()
	output, err = s.down("y\n")
	require.NoError(t, err, output)
	assert.Equal(t, unused, s.hostFiles())
}

func TestUp_RefusesADamagedRecordBeforeItAuthorizesAKey(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1")
	s.write("lab.authorizations", "- {host: pi1, address: '192.0.2.11:22', user: root, clusterID: a, key: ssh-ed25519, state: gone}\n")
	assert.Contains(t, s.refuse("--workers pi2"), "lab.authorizations cannot be read: entry 1 is incomplete")
}
