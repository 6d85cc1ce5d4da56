package up

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"runtime/metrics"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/sshserver"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

func (s *site) decrypt(file string) string {
	key, err := os.ReadFile(s.path("key.txt"))
	require.NoError(s.t, err)
	identity, err := age.ParseHybridIdentity(string(key))
	require.NoError(s.t, err)
	encrypted, err := os.Open(file)
	require.NoError(s.t, err)
	defer encrypted.Close()
	plain, err := age.Decrypt(encrypted, identity)
	require.NoError(s.t, err)
	content, err := io.ReadAll(plain)
	require.NoError(s.t, err)
	return string(content)
}

func TestUp_WithoutHostsOnlyWritesABackupAndASnapshot(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1 --workers pi2")
	assert.Equal(t, withChecksum("the data"), s.decrypt(files.SnapshotBeside(s.backups()[1])))

	// The worker's host stays claimed while its Machine drains, and a Machine is not ready.
	host, workers := &infrav1.KThreesSSHHost{}, &clusterv1.MachineDeployment{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("pi2"), host))
	host.Status.State = infrav1.HostClaimed
	require.NoError(t, env.Client.Status().Update(t.Context(), host))
	require.NoError(t, env.Client.Get(t.Context(), s.key("lab-md-0"), workers))
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, workers, `{"spec":{"replicas":0}}`))
	cluster := &clusterv1.Cluster{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("lab"), cluster))
	env.Create(t, envtest.Machine(cluster, "unready"))
	s.hosts[0].Write("/test/snapshot", withChecksum("newer data"))
	s.routes.Delete("192.0.2.12:22")

	systems := s.systems()
	systems.clusterctl = nil
	output, err := s.execute((&run{systems: systems}).command, "", "", "")
	require.NoError(t, err, output)
	assert.Equal(t, withChecksum("newer data"), s.decrypt(files.SnapshotBeside(s.backups()[2])))
	env.Refresh(t, workers)
	assert.Zero(t, *workers.Spec.Replicas)
	assert.Contains(t, output, "To install it, run: clusterctl k3s up lab --servers pi1=root@192.0.2.11 --workers pi2=root@192.0.2.12")
	assert.Contains(t, output, "Machine unready is not ready")
	assert.NotContains(t, output, "is ready, and manages")
	assert.NotContains(t, output, "different token")
}

func TestUp_WritesTheKeysAndFailsIfNoSnapshotCanBeCopied(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	for _, tc := range []struct {
		cause string
		fault func()
	}{
		{"its checksum is wrong", func() { s.hosts[0].Write("/test/snapshot", withChecksum("the data")[1:]) }},
		{"see server log for details", func() { s.hosts[0].Remove("/test/snapshot") }},
		{"Failed to connect", func() { s.routes.Delete("192.0.2.11:22") }},
	} {
		tc.fault()
		files := s.files()
		_, err := s.upUntil("", "")
		require.Error(t, err)
		assert.Regexp(t, "data is NOT backed up.*"+tc.cause, err.Error())
		assert.ElementsMatch(t, append(files, s.backups()[len(s.backups())-1]), s.files())
	}
	assert.Contains(t, s.up("--keys-only"), "does not contain the cluster's data")
}

func TestUp_FailsACreationWithoutASnapshotAndSucceedsWhenRunAgain(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.hosts[0].Remove("/test/snapshot")
	_, err := s.upUntil("-f ./lab.yaml --servers pi1", "")
	require.ErrorContains(t, err, "data is NOT backed up")

	s.hosts[0].Write("/test/snapshot", withChecksum("the data"))
	s.up("-f ./lab.yaml --servers pi1")
	assert.Equal(t, withChecksum("the data"), s.decrypt(files.SnapshotBeside(s.backups()[2])))
	assert.Equal(t, "installed\n", s.hosts[0].Read("/test/starts"))
}

func TestUp_DeletesAnEarlierSnapshotEvenIfItIsDatedInTheFuture(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	const snapshots = taskhost.DataDir + "/server/db/snapshots/"
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	s.hosts[0].Write(snapshots+"capk3s-up-pi1-4000000000", "from a clock that was ahead")
	s.hosts[0].Write(snapshots+"on-demand-pi1-1", "of the user")
	s.up("")
	assert.Regexp(t, `^capk3s-up-pi1-[12]\d+\non-demand-pi1-1\n$`, s.hosts[0].Run("ls", snapshots))
}

func TestUp_WithoutHostsNamesTheCommandThatFinishesACreation(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.interrupt("-f ./lab.yaml --servers pi1", "Handing")
	_, command, found := strings.Cut(s.refuse(""), "To finish it, run: clusterctl k3s up lab ")
	require.True(t, found)
	assert.Contains(t, s.up(command), "is ready, and manages itself")
}

func TestUp_RecoversFromOnlyItsOwnFiles(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1 --workers pi2")
	snapshot := s.snapshot()
	s.hosts[0].Write("/test/snapshot", snapshot)
	s.up("")
	own := s.backups()[2]
	// A later backup has the same token, and a different spec.
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, s.controlPlane(), `{"spec":{"version":"v1.36.9+k3s1"}}`))
	s.up("")
	require.NoError(t, env.Client.DeleteAllOf(t.Context(), &corev1.Secret{}, client.InNamespace(s.namespace)))
	require.NoError(t, os.Remove(s.path("lab.kubeconfig")))
	s.hosts[0].Run("sh", "/var/lib/cluster-api-k3s/cleanup.sh", "--force")

	output := s.interrupt("--snapshot "+files.SnapshotBeside(own), "Deleting the stale objects")
	assert.Contains(t, output, "Continuing from "+own)
	assert.Contains(t, output, "pi2: Checked")
	assert.Contains(t, output, "pi1: Installing K3s "+clusterspec.DefaultVersion)
	assert.True(t, s.hasContent(1, snapshot))
}

// BenchmarkCopySnapshot reports the peak heap while a snapshot is downloaded over SSH, encrypted and verified.
func BenchmarkCopySnapshot(b *testing.B) {
	for _, megabytes := range []int{100, 1000} {
		b.Run(fmt.Sprint(megabytes, "MB"), func(b *testing.B) {
			vault, download := newSnapshotServer(b, megabytes)
			var peak uint64
			for b.Loop() {
				runtime.GC()
				done := make(chan error)
				go func() { done <- vault.WriteSnapshot(b.Context(), filepath.Join(b.TempDir(), "copy"), download) }()
				for copying := true; copying; {
					select {
					case err := <-done:
						require.NoError(b, err)
						copying = false
					case <-time.After(time.Millisecond):
						sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
						metrics.Read(sample)
						peak = max(peak, sample[0].Value.Uint64())
					}
				}
			}
			b.ReportMetric(float64(peak)/1e6, "peak-MB")
		})
	}
}

// The snapshot is larger than the limit for other output of a host, whose login script prints a greeting.
func TestWriteSnapshot_CopiesALargeSnapshot(t *testing.T) {
	t.Parallel()
	vault, download := newSnapshotServer(t, 80)
	file := filepath.Join(t.TempDir(), "copy")
	require.NoError(t, vault.WriteSnapshot(t.Context(), file, download))
	info, err := os.Stat(file)
	require.NoError(t, err)
	assert.Greater(t, info.Size(), int64(80e6))
}

// newSnapshotServer returns a key, and the download from a host that sends a snapshot of that size.
func newSnapshotServer(t testing.TB, megabytes int) (*backup.Vault, func(context.Context, io.Writer) error) {
	userKey, hostKey := sshserver.NewKey(t), sshserver.NewKey(t)
	server := sshserver.Start(t, userKey.PublicKey(), func(command string, _ io.Reader, stdout io.Writer) error {
		marker, _, _ := strings.Cut(strings.TrimPrefix(command, "echo "), ";")
		fmt.Fprintf(stdout, "Welcome!\n%s\n", marker)
		hash, part := sha256.New(), make([]byte, 1e6)
		for range megabytes {
			if _, err := io.MultiWriter(hash, stdout).Write(part); err != nil {
				return err
			}
		}
		_, err := stdout.Write(hash.Sum(nil))
		return err
	}, hostKey)
	const address = "192.0.2.11:22"
	trust, err := sshauth.TrustFor([]byte("* "+hostKey.Line), address)
	require.NoError(t, err)
	h := &access.Host{Spec: infrav1.KThreesSSHHostSpec{Address: address}, Trust: trust}
	h.Dial = func(context.Context, string, string) (net.Conn, error) { return net.Dial("tcp", server.Address) }
	h.Signers = append(h.Signers, userKey)
	t.Cleanup(h.Disconnect)

	identity, err := age.GenerateX25519Identity() //nolint:staticcheck // Users still have such keys. The other tests use post-quantum ones.
	require.NoError(t, err)
	file, vault, cmd := filepath.Join(t.TempDir(), "key.txt"), &backup.Vault{}, &cobra.Command{}
	require.NoError(t, os.WriteFile(file, []byte(identity.String()), 0o600))
	vault.AddFlags(cmd)
	require.NoError(t, cmd.Flags().Set("identity", file))
	require.NoError(t, vault.Load(nil))
	return vault, func(ctx context.Context, to io.Writer) error { return h.Download(ctx, "/snapshot", to) }
}
