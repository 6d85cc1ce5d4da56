package up

import (
	"maps"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/test/snapshotfile"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// stateOfHost returns a host's files and programs, without those that a cancellation need not restore.
func (s *site) stateOfHost(n int) map[string]string {
	files := s.hosts[n-1].Files("/etc", "/var", "/test/bin")
	maps.DeleteFunc(files, func(path, _ string) bool { return strings.HasPrefix(path, hostops.OwnDirectory+"/images") })
	return files
}

// The snapshot is from a newer K3s, so that the binary is replaced too.
func TestUp_CancelsARecoveryAfterEachStep(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	h := s.hosts[0]
	h.Write(volumeFile, "the only copy")
	h.Write(taskhost.DataDir+"/.hidden", "")
	s.write("snapshot", s.snapshot(snapshotfile.Node(t, "pi1", "v1.36.6+k3s1", true)))
	before, backups := s.stateOfHost(1), s.backups()
	steps := []string{"Wrote the cluster's keys", "Stopping K3s", "Setting the previous", "Removing the previous", "Installing K3s", "Deleting the stale"}
	for _, step := range steps {
		s.running.Store(false)
		s.interrupt("--snapshot ./snapshot --erase-hosts", step)
		if step == "Deleting the stale" {
			require.Contains(t, h.Read("/test/bin/k3s"), "v1.36.6")
			for _, step := range []string{"Erasing the restored server", "Moving the previous", "Starting K3s"} {
				s.interrupt("--cancel-recovery", step)
			}
		}
		h.Write("/test/systemctl", "")
		assert.Contains(t, s.up("--cancel-recovery"), "previous data on pi1", step)
		require.Equal(t, before, s.stateOfHost(1), step)
		require.Equal(t, backups, s.backups(), step)
		assert.Contains(t, h.Read("/test/systemctl"), "enable --now --no-block k3s\n", step)
	}
}

func TestUp_AdvisesACancellationAfterAFailedRestore(t *testing.T) {
	t.Parallel()
	s := newSite(t, 4)
	s.up("-f ./lab.yaml --servers pi1,pi2 --workers pi4")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	// K3s never becomes ready on the unused host.
	s.hosts[2].Write("/test/bin/systemctl", "#!/bin/sh\n[ \"$1\" != is-active ]\n")
	before := s.hostFiles()

	output, err := s.upUntil("--servers pi1,pi2,pi3 --workers pi4 --erase-hosts --snapshot ./snapshot", "")
	require.ErrorContains(t, err, "pi3", output)
	assert.Contains(t, err.Error(), "k3s up lab --cancel-recovery")
	assert.NotContains(t, output+err.Error(), "k3s down")

	route, _ := s.routes.LoadAndDelete("192.0.2.13:22")
	assert.Contains(t, s.refuse("--cancel-recovery"), "the restored server may be running on host pi3")
	s.routes.Store("192.0.2.13:22", route)
	reconnect := s.disconnect(2)
	output = s.up("--cancel-recovery")
	assert.Contains(t, output, "previous data on pi1.")
	assert.Contains(t, output, "K3s may still be disabled on pi2.")
	assert.Equal(t, before[0], s.hostFiles()[0])
	assert.NoFileExists(t, s.hosts[2].Path(claimFile))

	// The next backup removes the recovery's key from the host that was away, and its files from the host that only it has used. The
	// former still records that K3s was stopped.
	reconnect()
	before[1]["/var/lib/cluster-api-k3s/stopped"] = s.hosts[1].Read("/var/lib/cluster-api-k3s/stopped")
	s.running.Store(true)
	s.up("")
	assert.Equal(t, before[1:], s.hostFiles()[1:])
}

func TestUp_CancelsTheRecoveryOfAClusterThatItDidNotCreate(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.write("snapshot", s.snapshot())
	b := s.newestBackup()
	b.Remove("Secret", "lab-ssh-key")
	require.NoError(t, s.clusterFiles().Vault.Write(t.Context(), s.path("moved.age"), b.Objects))
	s.removeRecords()
	for _, file := range s.backups() {
		require.NoError(t, os.Remove(file))
	}
	for _, h := range s.hosts {
		h.Write(authorizedKeys, s.userKey.Line)
	}
	s.attempt("--snapshot ./snapshot")
	s.up("--cancel-recovery")
	for n, h := range s.hosts {
		assert.Empty(t, s.clusterKeysOn(n+1))
		assert.NoFileExists(t, h.Path(hostops.OwnDirectory+"/cluster"))
	}
}

// The data directory is a disk, and a second one has a volume.
func TestUp_KeepsThePreviousDataOfMountedDisksThroughTwoAttempts(t *testing.T) {
	t.Parallel()
	for _, shell := range taskhost.Shells {
		t.Run(shell, func(t *testing.T) {
			if shell != "busybox" {
				tier.Extended(t)
			}
			s := newSite(t, 1)
			s.up("-f ./lab.yaml --servers pi1")
			h := s.hosts[0]
			h.Shell = shell
			h.Write(volumeFile, "the only copy")
			h.Write(taskhost.DataDir+"/storage/a disk/file", "a volume")
			mounts := h.Read("/var/lib/cluster-api-k3s/mounts")
			for _, point := range []string{taskhost.DataDir, taskhost.DataDir + "/storage/a disk"} {
				h.Mounts = append(h.Mounts, "--bind", h.Path(point), point)
				mounts += strings.ReplaceAll(point, " ", `\040`) + "\n"
			}
			h.Write("/var/lib/cluster-api-k3s/mounts", mounts)
			s.writeTwoSnapshots()
			before, backups := s.stateOfHost(1), s.backups()
			for _, snapshot := range []string{"first", "second"} {
				s.running.Store(false)
				s.interrupt("--erase-hosts --snapshot ./"+snapshot, "Deleting the stale objects")
				require.NotEqual(t, before[databaseFile], h.Read(databaseFile))
			}
			s.up("--cancel-recovery")
			assert.Equal(t, before, s.stateOfHost(1))
			assert.Equal(t, backups, s.backups())
		})
	}
}

func TestDown_ErasesTheDataThatARecoveryHasSetAside(t *testing.T) {
	t.Parallel()
	for _, step := range []string{"Installing K3s", "Deleting the stale objects"} {
		s := newSite(t, 1)
		unused := s.hostFiles()
		s.up("-f ./lab.yaml --servers pi1")
		s.hosts[0].Write(volumeFile, "a kept volume")
		s.write("snapshot", s.snapshot())
		s.running.Store(false)
		s.interrupt("--erase-hosts --snapshot ./snapshot", step)
		if step == "Installing K3s" {
			// The host then has no claim, and no other cluster may take it.
			s.hosts[0].Run("sh", "/var/lib/cluster-api-k3s/cleanup.sh", "--force")
			other := s.systems()
			other.directory = t.TempDir()
			_, err := s.execute((&run{systems: other}).command, "-f ./lab.yaml --servers pi1", "", "")
			require.ErrorContains(t, err, "data that a recovery has set aside")
		}
		output, err := s.down("y\n")
		require.NoError(t, err, output)
		assert.Contains(t, output, "is ERASED")
		assert.Equal(t, unused, s.hostFiles(), step)
	}
}

func (s *site) writeTwoSnapshots() {
	s.write("first", s.snapshot())
	s.write("second", s.snapshot(snapshotfile.Entry{Key: "different", Value: []byte("data")}))
}

func TestUp_CancelsAllAttemptsOfARecovery(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1")
	s.writeTwoSnapshots()
	before, backups := s.stateOfHost(1), s.backups()
	s.attempt("--snapshot ./first")
	s.attempt("--snapshot ./second")
	s.attempt("--servers pi2 --snapshot ./first")
	s.interrupt("--cancel-recovery", "Starting K3s")
	assert.Contains(t, s.up("--cancel-recovery"), "previous data on pi1.")
	assert.Equal(t, before, s.stateOfHost(1))
	assert.Equal(t, backups, s.backups())
	assert.NoFileExists(t, s.hosts[1].Path(claimFile))
}

// The test registers a Node, so it is not parallel.
func TestUp_KeepsBothGenerationsIfARecoveryIsRepeatedAfterItsHandOver(t *testing.T) {
	tier.Extended(t)
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	s.hosts[0].Write(databaseFile, "the original")
	s.writeTwoSnapshots()
	s.attempt("--snapshot ./first")
	s.addNode("pi1", s.hosts[0], corev1.Taint{Key: files.RecoveryTaint, Effect: corev1.TaintEffectNoSchedule})
	s.interrupt("--snapshot ./first", "Handing")
	s.hosts[0].Write(databaseFile, "the first recovery's")
	backups := s.backups()

	s.attempt("--snapshot ./second")
	assert.True(t, s.hasContent(1, "the original"))
	assert.Contains(t, s.up("--cancel-recovery"), "previous data on pi1.", "pi2 is a server of the original cluster")
	assert.Equal(t, "the first recovery's", s.hosts[0].Read(databaseFile))
	assert.Equal(t, backups, s.backups())
}
