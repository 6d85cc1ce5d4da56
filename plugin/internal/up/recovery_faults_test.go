package up

import (
	"context"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// These tests run the real scripts through faults that the model of package recovery only imitates.

const recoverAll = "--snapshot ./snapshot --erase-hosts"

var recoveryTaint = corev1.Taint{Key: files.RecoveryTaint, Effect: corev1.TaintEffectNoSchedule}

// addWorker gives a host the claim of a worker, with its Machine, and returns that claim.
func (s *site) addWorker(n int, name string) string {
	s.join(n, s.secret("lab-ca")[corev1.TLSCertKey])
	id := strings.TrimSpace(s.hosts[n-1].Read(claimFile))
	s.createWorker("worker", name, id)
	return id
}

func (s *site) createWorker(machine, host, id string) {
	cluster := &clusterv1.Cluster{}
	require.NoError(s.t, env.Client.Get(s.t.Context(), s.key("lab"), cluster))
	env.Create(s.t, &infrav1.KThreesSSHMachine{
		Namespace: s.namespace, Name: machine, Labels: map[string]string{clusterv1.ClusterNameLabel: "lab"},
		Spec: infrav1.KThreesSSHMachineSpec{Pool: "lab-workers", Host: host, ProviderID: id},
	}, envtest.Machine(cluster, machine, func(m *clusterv1.Machine) {
		m.Spec.ProviderID = id
		m.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: infrav1.MachineKind, Name: machine}
	}))
}

func TestUp_KeepsAWorkerThatIsNamedByItsAddress(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1 --workers pi2")
	id := s.addWorker(2, "pi2")
	s.up("")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)

	output := s.interrupt("--servers pi1 --workers 192.0.2.12 "+recoverAll, "Copying the snapshot")
	assert.Contains(t, output, "These hosts get new Machines: pi1.")
	b := s.newestBackup()
	assert.Equal(t, "pi2", b.MachineWith(id).Spec.Host)
	assert.Empty(t, claim.Of(files.Named(b.Hosts, "pi2")).Phase)
	assert.Equal(t, claim.KeepVolumes, claim.Of(files.Named(b.Hosts, "pi1")).Volumes)
}

// loseHostBeforeCommit cuts a host off when a recovery of three servers has installed the providers. It registers a Node, so its tests are not
// parallel.
func loseHostBeforeCommit(t *testing.T, lost int, address string) (_ *site, advice string, reconnect func()) {
	s := newSite(t, 3)
	s.up("-f ./lab.yaml --servers pi1,pi2,pi3")
	for n := 2; n <= 3; n++ {
		s.join(n, s.secret("lab-ca")[corev1.TLSCertKey])
		s.hosts[n-1].Write(volumeFile, "the only copy")
	}
	s.hosts[0].Write(volumeFile, "the only copy")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	s.interrupt(recoverAll, "Deleting the stale objects")
	s.addNode("pi1", s.hosts[0], recoveryTaint)

	var connections sync.Map
	systems := s.systems()
	systems.dial = func(_ context.Context, _, to string) (net.Conn, error) {
		connection, err := s.dial(to)
		if err == nil && to == address {
			connections.Store(connection, nil)
		}
		return connection, err
	}
	output, err := s.executeWith((&run{systems: systems}).command, recoverAll, "", func(text string) bool {
		if strings.Contains(text, "Protecting the cluster") && reconnect == nil {
			reconnect = s.disconnect(lost)
			for connection := range connections.Range {
				_ = connection.(net.Conn).Close()
			}
		}
		return false
	})
	require.ErrorContains(t, err, "not all hosts can be used", output)
	require.NotContains(t, output, "Handing")
	return s, err.Error(), reconnect
}

func TestUp_FinishesARecoveryWithoutAHostThatIsLostMeanwhile(t *testing.T) {
	tier.Extended(t)
	s, advice, _ := loseHostBeforeCommit(t, 3, "192.0.2.13:22")
	_, command, _ := strings.Cut(advice, "and run: clusterctl k3s up lab ")
	command, _, _ = strings.Cut(command, "\n")
	restored := s.hosts[0].Read(claimFile)

	output, err := s.upUntil(strings.ReplaceAll(command, "'", ""), "")
	require.ErrorIs(t, err, cli.ErrNegativeResult, output)
	assert.Equal(t, restored, s.hosts[0].Read(claimFile))
	assert.Contains(t, output, "Only 2 of 3 servers have a host", "pi2 has a volume, so it must not become a spare")
	assert.NotContains(t, output, "is ready")
	assert.True(t, apierrors.IsNotFound(env.Client.Get(t.Context(), s.key("pi3"), &infrav1.KThreesSSHHost{})))
	assert.Equal(t, "the only copy", s.hosts[0].Read(volumeFile))
}

func TestUp_AdvisesNoConsentThatTheUserHasNotGiven(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	s.disconnect(2)
	advice := s.refuse("--snapshot ./snapshot")
	assert.Regexp(t, "lost for good.*--servers .?pi1=", advice)
	assert.NotContains(t, advice, "--erase-hosts")
}

func TestUp_AddsAForgottenHostBeforeTheRestore(t *testing.T) {
	t.Parallel()
	s := newSite(t, 3)
	s.up("-f ./lab.yaml --servers pi1 --workers pi2")
	id := s.addWorker(2, "pi2")
	s.up("")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	s.disconnect(1)
	s.interrupt("--servers pi3 --snapshot ./snapshot", "Copying the snapshot")
	s.interrupt("--servers pi3 --workers pi2 --snapshot ./snapshot", "Installing K3s")
	assert.NotNil(t, s.newestBackup().MachineWith(id))
}

func TestUp_StartsAllPreviousServersIfTheFirstHostWasAwayBeforeTheCommit(t *testing.T) {
	tier.Extended(t)
	s, _, reconnect := loseHostBeforeCommit(t, 1, "192.0.2.11:22")
	reconnect()
	assert.Contains(t, s.up("--cancel-recovery"), "previous data on pi1, pi2, pi3.")
	for _, h := range s.hosts {
		assert.Contains(t, h.Read("/test/systemctl"), "enable --now --no-block k3s\n")
	}
}

func TestUp_ReplacesTheCleanupScriptThatItsAdviceNames(t *testing.T) {
	t.Parallel()
	const script = "/var/lib/cluster-api-k3s/cleanup.sh"
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	h, released := s.hosts[0], readFixture(t, "v0.9.0", "stopping").Host
	h.Write(script, strings.Replace(released[script], strings.TrimSpace(released[claimFile]), strings.TrimSpace(h.Read(claimFile)), 1))
	h.Write(volumeFile, "the only copy")
	database := h.Read(databaseFile)
	h.Remove("/test/bin/k3s-uninstall.sh")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	_, err := s.upUntil(recoverAll, "Installing K3s")
	require.ErrorContains(t, err, "sh "+script+" --force")

	h.Remove("/etc/systemd/system/k3s.service")
	h.Run("sh", script, "--force")
	s.up("--cancel-recovery")
	assert.Equal(t, "the only copy", h.Read(volumeFile))
	assert.Equal(t, database, h.Read(databaseFile))
}

const volumeOnDisk = "/test/ssd/storage/pvc-1/file"

// siteWithDataDisk returns a stopped cluster whose only server has a disk at its data directory.
func siteWithDataDisk(t *testing.T) (s *site, mount func(bool)) {
	s = newSite(t, 1)
	h, root := s.hosts[0], s.hosts[0].Mounts
	require.NoError(t, os.MkdirAll(h.Path("/test/ssd"), 0o755))
	require.NoError(t, os.MkdirAll(h.Path(taskhost.DataDir), 0o755))
	mount = func(isMounted bool) {
		h.Mounts = root
		if isMounted {
			h.Mounts = slices.Concat(root, []string{"--bind", h.Path("/test/ssd"), taskhost.DataDir})
		}
	}
	mount(true)
	s.up("-f ./lab.yaml --servers pi1")
	h.Write(volumeOnDisk, "the only copy")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	return s, mount
}

func TestUp_RecoversOnADiskThatHasSurvivedAReinstallation(t *testing.T) {
	t.Parallel()
	s, _ := siteWithDataDisk(t)
	h := s.hosts[0]
	h.Run("sh", "-c", "rm -rf /var/lib/cluster-api-k3s* /etc/rancher /etc/cluster-api /test/bin/k3s /test/bin/k3s-uninstall.sh /etc/systemd/system/*k3s*")
	h.Write(authorizedKeys, s.userKey.Line)
	before := h.Files("/test/ssd")

	assert.Contains(t, s.refuse("--servers pi1 --snapshot ./snapshot"), "may be newer than the snapshot: pi1.")
	s.attempt("--servers pi1 --snapshot ./snapshot")
	assert.Equal(t, "the only copy", h.Read(volumeOnDisk))
	assert.NotContains(t, s.up("--cancel-recovery"), "K3s is starting")
	assert.Equal(t, before, h.Files("/test/ssd"))
	assert.NoFileExists(t, h.Path(claimFile))
}

func TestUp_NeitherRecoversNorCancelsWithoutTheDataDisk(t *testing.T) {
	t.Parallel()
	s, mount := siteWithDataDisk(t)
	before := s.hosts[0].Files("/test/ssd")
	mount(false)
	assert.Contains(t, s.refuse(recoverAll), "is not mounted")
	mount(true)
	s.interrupt(recoverAll, "Installing K3s")
	mount(false)
	assert.Contains(t, s.refuse("--cancel-recovery"), "is not mounted")
	mount(true)
	assert.Contains(t, s.up("--cancel-recovery"), "previous data on pi1.")
	assert.Equal(t, before, s.hosts[0].Files("/test/ssd"))
}

func TestUp_DisablesTheNodeTaskOfAPreviousServerUntilACancellation(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1,pi2")
	h := s.hosts[0]
	h.Write("/etc/systemd/system/capk3s-task.service", "")
	s.write("snapshot", s.snapshot())
	h.Write("/test/systemctl", "")
	require.Contains(t, s.attempt("--snapshot ./snapshot"), "pi2: Installing K3s")
	assert.Regexp(t, "(?s)disable --now capk3s-task.service\n.*stop k3s\n", h.Read("/test/systemctl"))
	s.up("--cancel-recovery")
	assert.Contains(t, h.Read("/test/systemctl"), "--quiet enable capk3s-task.service\n")
}

func TestUp_StopsAServerThatOnlyANewerBackupHas(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1")
	older := s.backups()[1]
	s.write("snapshot", s.snapshot())
	s.up("--servers pi2")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	assert.Contains(t, s.attempt("--snapshot ./snapshot --backup "+older), "pi2: Stopping K3s")
	assert.Contains(t, s.up("--cancel-recovery"), "previous data on pi1, pi2.")
}

func TestUp_RecoversNoPausedControlPlane(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, s.controlPlane(), `{"metadata":{"annotations":{%q:"true"}}}`, clusterv1.PausedAnnotation))
	s.up("")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	s.interrupt(recoverAll, "Wrote the cluster's keys")
	assert.NotContains(t, s.newestBackup().ControlPlane.Annotations, clusterv1.PausedAnnotation)
}

func TestUp_RotatesTheKeysAgainThatASnapshotBringsBack(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	ctx, leaked, ownBackup := t.Context(), s.token(), s.backups()[1]
	s.write("snapshot", s.snapshot())

	requested := time.Now().Add(-time.Second).UTC().Truncate(time.Second)
	patch := `{"spec":{"rollout":{"rotateTokensAfter":%[1]q,"rotateCAsAfter":%[1]q}}}`
	require.NoError(t, livecluster.MergePatch(ctx, env.Client, s.controlPlane(), patch, requested.Format(time.RFC3339)))
	stored, err := token.ReadSecret(ctx, env.Client, s.key("lab"))
	require.NoError(t, err)
	keeper := s.newestBackup().Keeper(env.Client)
	keeper.ControlPlane = s.controlPlane()
	require.NoError(t, env.Client.Get(ctx, s.key("lab"), keeper.Cluster))
	require.NoError(t, stored.Set(ctx, keeper, &token.Token{Server: "the-new-server-token", Agent: "the-new-agent-token"}, nil))
	secret := &corev1.Secret{}
	require.NoError(t, env.Client.Get(ctx, s.key("lab-token"), secret))
	s.verifyToken(secret)
	s.hosts[0].Write(taskhost.DataDir+"/server/token", "the-new-server-token\n")
	s.up("")
	newestBackup := s.newestBackup().File

	for _, backup := range []string{ownBackup, newestBackup} {
		assert.Contains(t, s.attempt("--snapshot ./snapshot --backup "+backup), "the recovered cluster repeats that rotation")
		rollout := s.newestBackup().ControlPlane.Spec.Rollout
		assert.False(t, rollout.RotateTokensAfter.Time.Before(requested), backup)
		assert.True(t, rollout.RotateCAsAfter.Time.Equal(requested), backup)
		assert.Contains(t, s.hosts[0].Read(taskhost.Config), leaked)
		assert.Contains(t, s.hosts[0].Read(taskhost.Config), "the-new-agent-token")
	}
}

func TestUp_SkipsADamagedNewestBackup(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	s.up("")
	s.write("snapshot", s.snapshot())
	damage := func() string {
		newest := s.backups()[len(s.backups())-1]
		require.NoError(t, os.Truncate(newest, 3000))
		return newest
	}
	damaged := damage()
	assert.Regexp(t, "(?s)Warning: [^\n]*"+damaged+".*enough to recover it", s.up(""))
	damage()
	assert.Contains(t, s.attempt("--snapshot ./snapshot"), "Installing K3s")
}
