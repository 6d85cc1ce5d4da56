package up

import (
	"crypto/x509"
	"os"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/cert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/test/tier"
)

func TestDown_ErasesOnlyTheClustersHostsAfterConfirmation(t *testing.T) {
	t.Parallel()
	s := newSite(t, 4)
	unused := s.hostFiles()
	s.up("-f ./lab.yaml --servers pi1,pi2,pi3 --workers pi4")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	s.join(3, s.secret("lab-etcd")[corev1.TLSCertKey])
	route, _ := s.routes.LoadAndDelete("192.0.2.14:22")

	before := s.hostFiles()
	output, err := s.down("n\n")
	require.ErrorContains(t, err, "did not confirm")
	assert.Equal(t, before, s.hostFiles())
	fates := []string{
		"pi1 (192.0.2.11:22): is ERASED", "pi2 (192.0.2.12:22): is ERASED",
		"pi3 (192.0.2.13:22): keeps the data", "pi4 (192.0.2.14:22): is skipped",
	}
	for _, line := range fates {
		assert.Contains(t, output, line)
	}

	output, err = s.down("y\n")
	require.ErrorIs(t, err, cli.ErrNegativeResult, output)
	s.routes.Store("192.0.2.14:22", route)
	output, err = s.down("y\n")
	require.NoError(t, err, output)
	unused[2] = before[2]
	unused[2][authorizedKeys] = s.userKey.Line
	delete(unused[2], hostops.OwnDirectory+"/cluster")
	delete(unused[2], hostops.OwnDirectory+"/keys")
	assert.Equal(t, unused, s.hostFiles())
	assert.Contains(t, output, "Keep its files, because these hosts have data that the command could not attribute to it: pi3")
	assert.NoFileExists(t, s.path("lab.authorizations"))
}

// Only the cluster knows the worker, because a different directory has added it.
func TestDown_RemembersAHostThatWasUnreachable(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	unused := s.hostFiles()
	s.up("-f ./lab.yaml --servers pi1")
	s.copy().up("--workers pi2")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])

	reconnect := s.disconnect(2)
	for range 2 {
		output, err := s.down("y\n")
		require.ErrorIs(t, err, cli.ErrNegativeResult, output)
		assert.Contains(t, output, "pi2 (192.0.2.12:22): is skipped")
		assert.NotContains(t, output, "rm -f")
	}
	reconnect()
	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.Contains(t, output, "rm -f")
	assert.Equal(t, unused, s.hostFiles())
}

func TestDown_EndsWithoutTheHostsThatAreCleanedOrGone(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.disconnect(2)
	// Without the user's key, no second command can log in to the cleaned host.
	require.NoError(t, os.Remove(s.path(".ssh/id_ed25519")))
	output, err := s.down("y\n")
	require.ErrorIs(t, err, cli.ErrNegativeResult, output)
	assert.Contains(t, output, "set the state of its entries in "+s.path("lab.authorizations")+" to gone")

	recorded, err := os.ReadFile(s.path("lab.authorizations"))
	require.NoError(t, err)
	s.write("lab.authorizations", strings.ReplaceAll(string(recorded), "state: authorized", "state: gone"))
	output, err = s.down("y\n")
	require.NoError(t, err, output)
}

func TestDown_ErasesAHostAtTheAddressThatTheClusterHas(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1 --workers pi2")
	laptop, withBackup := s.copy(), s.copy()
	s.deleteHost("pi2")
	s.move(2)
	laptop.up("--workers pi2=192.0.2.22")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	assert.NotContains(t, withBackup.up(""), "has left")
	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.NoFileExists(t, s.hosts[1].Path(claimFile))
}

func TestDown_ReportsAServerThatNoFileNames(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	s.hosts[1].Write("/etc/cluster-api/k3s/done", "")
	output, err := s.down("y\n")
	require.ErrorIs(t, err, cli.ErrNegativeResult, output)
	assert.Contains(t, output, "still responds at 192.0.2.10:6443")
	assert.NotContains(t, output, "rm -f")
}

// With v0.9.0, two commands in one directory wrote two sets of keys, and the newer one belonged to the command that failed.
func TestDown_KeepsTheBackupsOfADifferentClusterInTheDirectory(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	loser := s.copy()
	loser.interrupt("-f ./lab.yaml --servers pi1", "Wrote the cluster's keys")
	s.interrupt("-f ./lab.yaml --servers pi1", "Started the first server")
	require.NoError(t, os.Rename(loser.backups()[0], s.path("lab-29990101-000000.age")))

	output, err := s.down("y\n")
	require.ErrorIs(t, err, cli.ErrNegativeResult, output)
	assert.Contains(t, output, "clusterctl k3s down lab --backup "+s.backups()[0])
	assert.NotContains(t, output, "rm -f")
}

func TestDown_GivesNoAdviceForAManagementClusterBeforeTheHandOver(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.interrupt("-f ./lab.yaml --servers pi1", "The API is reachable")
	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.Contains(t, output, "does not manage itself yet")
}

func TestDown_NamesTheOtherClustersWhoseKeysItDestroys(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	shop := &clusterv1.Cluster{Namespace: env.Namespace(t), Name: "shop", Spec: clusterv1.ClusterSpec{Paused: new(true)}}
	env.Create(t, shop)
	output, _ := s.down("n\n")
	assert.Regexp(t, "DESTROYS the token and the CAs of these Clusters.*"+shop.Namespace+"/shop", output)
	assert.NotContains(t, output, s.namespace+"/lab")
}

func TestBelongsTo_DistinguishesClustersWhoseCAsShareARoot(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.interrupt("-f ./lab.yaml --servers pi1", "Wrote the cluster's keys")
	b := s.readBackup(s.backups()[0])
	own := parseCertificates(t, b.ServerCA())
	sibling := parseCertificates(t, b.Data("lab-etcd", corev1.TLSCertKey))[0]
	bundle, err := cert.EncodeCertificates(sibling, own[len(own)-1])
	require.NoError(t, err)
	h := &access.Host{Report: hostops.Report{Claim: "newer than the backup"}, ServerCA: bundle}
	assert.True(t, h.BelongsTo(b), "a generated root belongs to one cluster, whose CAs may have been rotated")

	b.Remove("Secret", "lab-root")
	require.NoError(t, b.Reload())
	assert.False(t, h.BelongsTo(b), "a supplied root")
	h.ServerCA = b.ServerCA()
	assert.True(t, h.BelongsTo(b))
	h.Membership.ClusterID = "different"
	assert.False(t, h.BelongsTo(b), "the same supplied CAs")
}

func TestDown_ChangesNothingInADryRunOrAfterItsTimeout(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.interrupt("-f ./lab.yaml --servers pi1", "Started the first server")
	hosts, files := s.hostFiles(), s.files()
	down := func(arguments string) (string, error) {
		return s.execute((&teardown{systems: s.systems()}).command, arguments, "y\n", "")
	}

	output, err := down("--dry-run --yes")
	require.NoError(t, err, output)
	assert.Contains(t, output, "pi1 (192.0.2.11:22): is ERASED\n")
	assert.Regexp(t, `\nThis was a dry run\. Nothing was changed\.\n$`, output)

	_, err = down("--yes --timeout 1ns")
	require.ErrorAs(t, err, new(*cli.TimeoutError))
	assert.ErrorContains(t, err, "the removal of cluster lab has stopped")
	assert.Equal(t, hosts, s.hostFiles())
	assert.Equal(t, files, s.files())
}

// "up --dry-run" takes no lock either, so both work in a directory that the user can only read.
func TestDown_CreatesNoLockFileInADryRun(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.interrupt("-f ./lab.yaml --servers pi1", "Started the first server")
	require.NoError(t, os.Remove(s.path(".lab.lock")))

	output, err := s.execute((&teardown{systems: s.systems()}).command, "--dry-run", "", "")
	require.NoError(t, err, output)
	assert.NoFileExists(t, s.path(".lab.lock"))
}

func TestDown_PrintsJSONAndFailsInADryRunIfAHostIsUnreachable(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.interrupt("-f ./lab.yaml --servers pi1 --workers pi2", "Started the first server")
	s.disconnect(2)
	var printed strings.Builder
	command := func(c *cli.Env) *cobra.Command {
		c.Out, c.Output = &printed, cli.JSON
		return (&teardown{systems: s.systems()}).command(c)
	}

	output, err := s.execute(command, "--dry-run", "", "")
	assert.JSONEq(t, `{"cluster": "lab", "erased": ["pi1"], "remaining": ["pi2"], "dryRun": true}`, printed.String())
	require.ErrorIs(t, err, cli.ErrNegativeResult, output)
}

func TestDown_StartsItsTimeoutAfterThePrompt(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.interrupt("-f ./lab.yaml --servers pi1", "Started the first server")

	output, err := s.execute((&teardown{systems: s.systems()}).command, "--timeout 1ns", "n\n", "")
	assert.ErrorContains(t, err, "you did not confirm", output)
}

func parseCertificates(t *testing.T, bundle []byte) []*x509.Certificate {
	t.Helper()
	certificates, err := cert.ParseCertsPEM(bundle)
	require.NoError(t, err)
	return certificates
}
