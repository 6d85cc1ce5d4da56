package hostops

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

func newEncryption(t *testing.T) (*taskhost.Host, Encryption) {
	h := taskhost.NewUnused(t)
	h.Write(claimState+"/machine", "own\n")
	h.Write("/test/calls", "")
	h.Tool("systemctl", `if [ "$1" = show ]; then echo second-run; else echo "$*" >>/test/calls; fi`)
	return h, Encryption{Shell: shellOf(h), Claim: "own", Port: "6443"}
}

func TestAddSetting_KeepsTheOtherSettingsPrivate(t *testing.T) {
	t.Parallel()
	h, e := newEncryption(t)
	const others = "token: \"a\\nb %s\"\nsecrets-encryption-provider: aescbc\n"
	h.Write(taskhost.Config, "secrets-encryption: false\n"+others)
	for range 2 {
		require.NoError(t, e.AddSetting(t.Context()))
		assert.Equal(t, others+"secrets-encryption: true\n", h.Read(taskhost.Config))
	}
	info, err := os.Stat(h.Path(taskhost.Config))
	require.NoError(t, err)
	assert.Equal(t, os.FileMode(0o600), info.Mode().Perm())
}

func TestRestart_RestartsOnlyTheGivenRunOnTheClaimedHost(t *testing.T) {
	t.Parallel()
	h, e := newEncryption(t)
	require.NoError(t, e.Restart(t.Context(), "first-run"))
	other := Encryption{Shell: e.Shell, Claim: "other"}
	require.ErrorContains(t, other.Restart(t.Context(), "second-run"), "the host has a different claim")
	assert.Empty(t, h.Read("/test/calls"))

	require.NoError(t, e.Restart(t.Context(), "second-run"))
	assert.Equal(t, "restart --no-block k3s\n", h.Read("/test/calls"))
}

func TestHasPrivateKeys_FailsWithoutADatabase(t *testing.T) {
	t.Parallel()
	h, e := newEncryption(t)
	_, err := e.HasPrivateKeys(t.Context())
	require.Error(t, err)
	for content, want := range map[string]bool{"\x00k8s:enc:aescbc": false, "\x00-----BEGIN EC PRIVATE KEY-----": true} {
		h.Write(taskhost.DataDir+"/server/db/etcd/member/snap/db", content)
		found, err := e.HasPrivateKeys(t.Context())
		require.NoError(t, err)
		assert.Equal(t, want, found, content)
	}
}
