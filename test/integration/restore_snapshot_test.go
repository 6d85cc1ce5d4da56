package integration

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin"
)

// All servers are lost, and whichever of the operator's writes fails: one server starts from the snapshot, the others join
// it, and nothing is left of the old ones.
func TestRestoreSnapshot_SurvivesAFaultAtEveryWrite(t *testing.T) {
	t.Parallel()
	atEveryWrite(t, "crash points of restores tried", func(o *operator, beginFaults func()) {
		o.settle("one server", 1)
		o.scale(3)
		o.settle("three servers", 3)
		o.remember()
		lost := o.machineNames()

		o.loseServers()
		beginFaults()
		o.requestRestore(false)
		o.await("the restore", o.step, o.restored)
		o.settle("three new servers", 3)
		o.requireRestoredOnce(lost)
	})
}

// What users do, with an operator that runs as it does for them.
func TestRestoreSnapshot(t *testing.T) {
	t.Parallel()
	t.Run("cases", func(t *testing.T) {
		for name, test := range map[string]func(*fixture){
			"replaces a living control plane only by order":  replacesALivingControlPlaneOnlyByOrder,
			"survives the loss of the management cluster":    survivesTheLossOfTheManagementCluster,
			"explains a load balancer that forwards nothing": explainsALoadBalancerThatForwardsNothing,
		} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				s := newManagedFixture(t)
				s.awaitSettled(1, 0)
				s.remember()
				test(s)
			})
		}
	})
}

// A control plane that answers is replaced only if the user says so.
func replacesALivingControlPlaneOnlyByOrder(s *fixture) {
	s.Helper()
	s.saveSnapshotInBucket()
	before := s.machineNames()
	s.requestRestore(false)
	s.awaitReason(controlplanev1.RestoredCondition, controlplanev1.RestoreRefusedReason)
	s.awaitSettled(1, 0)
	require.Equal(s, before, s.machineNames())

	s.requestRestore(true)
	s.skipRestoreGracePeriod()
	s.await("the restore", func() {}, s.restored)
	s.awaitSettled(1, 0)
	s.requireRestoredOnce(before)
}

// The restored server runs, but is unreachable until the user deletes the lost Machine, as the status advises.
func explainsALoadBalancerThatForwardsNothing(s *fixture) {
	s.Helper()
	lost := s.machineNames()
	s.servers.lose()
	s.servers.balancer.jammed.Store(true)
	// The grace period is not skipped, because the start of the restore must precede the Machine's deletion timestamp.
	s.requestRestore(false)
	s.await("the restored server", func() {}, func() error {
		if len(s.servers.k3s.Running()) == 0 {
			return fmt.Errorf("conditions: %s", summary(s.controlPlane()))
		}
		return nil
	})

	s.clock.skip(3 * time.Minute)
	s.await("the advice", func() {}, func() error {
		message := conditions.GetMessage(s.controlPlane(), controlplanev1.RestoredCondition)
		if !strings.Contains(message, "kubectl delete machine -n "+s.name+" "+lost[0]) {
			return fmt.Errorf("the condition Restored says %q", message)
		}
		return nil
	})
	require.NoError(s, s.env.Client.Delete(background, &clusterv1.Machine{ObjectMeta: s.metaOf(lost[0])}))
	s.await("the restore", func() {}, s.restored)
	s.awaitSettled(1, 0)
	s.requireRestoredOnce(lost)
}

// All servers of two clusters are lost, and the management cluster, too. Backups of the plugin have what the snapshots need, and
// one command restores both.
func survivesTheLossOfTheManagementCluster(s *fixture) {
	s.Helper()
	other := newManagedFixture(s.TB)
	other.awaitSettled(1, 0)
	other.remember()
	clusters := []*fixture{s, other}
	directory, lost := s.TempDir(), map[*fixture][]string{}
	passphrase := filepath.Join(directory, "passphrase")
	require.NoError(s, os.WriteFile(passphrase, []byte("correct horse"), 0o600))
	for _, c := range clusters {
		label := client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"labels":{"site":"burned"}}}`))
		require.NoError(s, s.env.Client.Patch(background, &clusterv1.Cluster{ObjectMeta: c.meta()}, label))
		lost[c] = c.machineNames()
		c.clusterctl("backup", c.name, "--keys-only", "--file", filepath.Join(directory, c.name), "--passphrase-file", passphrase)
		c.servers.lose()
		c.wipe()
	}

	for _, c := range clusters {
		c.clusterctl("backup", "--restore", filepath.Join(directory, c.name), "--passphrase-file", passphrase, "--yes")
	}
	wait := s.startClusterctl("restore", "--selector", "site=burned", "--all-namespaces", "--from", "/srv/snapshot", "--yes")
	for _, c := range clusters {
		c.skipRestoreGracePeriod()
		// The servers may have got volumes after the backup.
		c.consentToUnknownVolumes(lost[c])
	}
	wait()
	for _, c := range clusters {
		c.awaitSettled(1, 0)
		c.requireRestoredOnce(lost[c])
	}
}

// clusterctl runs "clusterctl k3s".
func (s *fixture) clusterctl(args ...string) {
	s.Helper()
	s.startClusterctl(args...)()
}

// startClusterctl starts "clusterctl k3s", and returns a function that waits for it to succeed.
func (s *fixture) startClusterctl(args ...string) (wait func()) {
	s.Helper()
	kubeconfig := filepath.Join(s.TempDir(), "kubeconfig")
	require.NoError(s, os.WriteFile(kubeconfig, s.env.KubeConfig, 0o600))
	out, exit := &bytes.Buffer{}, make(chan int, 1)
	go func() {
		exit <- plugin.Run(s.Context(), append(args, "--namespace", s.name, "--kubeconfig", kubeconfig), out, out)
	}()
	return func() {
		s.Helper()
		code := <-exit
		s.Logf("clusterctl k3s %v:\n%s", args, out)
		require.Zero(s, code)
	}
}

func (s *fixture) machineNames() []string {
	s.Helper()
	var names []string
	for _, machine := range list(s, &clusterv1.MachineList{}).Items {
		names = append(names, machine.Name)
	}
	slices.Sort(names)
	return names
}

// requestRestore requests a restore from a file or, with discard, from the latest snapshot in the bucket.
func (s *fixture) requestRestore(discard bool) {
	s.Helper()
	name := "/srv/snapshot"
	if discard {
		name = controlplanev1.LatestSnapshot
	}
	s.requestRestoreOf(name, discard, func(*controlplanev1.KThreesControlPlane) {})
}

// requestRestoreOf requests a restore and applies change in the same write. Times in objects are whole seconds.
func (s *fixture) requestRestoreOf(name string, discard bool, change func(*controlplanev1.KThreesControlPlane)) {
	s.Helper()
	s.change(func(cp *controlplanev1.KThreesControlPlane) {
		at := time.Now().Truncate(time.Second)
		if last := cp.Spec.Restore.RequestedAt; !at.After(last.Time) {
			at = last.Add(time.Second)
		}
		cp.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: name, RequestedAt: metav1.NewTime(at)}
		if discard {
			cp.Spec.Restore.DiscardCurrentData = new(true)
		}
		change(cp)
	})
}

func (s *fixture) restored() error {
	s.Helper()
	if cp := s.controlPlane(); !conditions.IsTrue(cp, controlplanev1.RestoredCondition) {
		return fmt.Errorf("conditions: %s", summary(cp))
	}
	return nil
}

// requireRestoredOnce checks that there was never a second cluster, that the keys are the same, and that no old server is
// left.
func (s *fixture) requireRestoredOnce(lost []string) {
	s.Helper()
	s.requireSecretsKept()
	s.servers.mu.Lock()
	restored := slices.Clone(s.servers.restored)
	s.servers.mu.Unlock()
	require.Len(s, restored, 1, "machines that started from the snapshot")
	for _, name := range s.machineNames() {
		require.NotContains(s, lost, name)
	}
}
