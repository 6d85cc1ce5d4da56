package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	knownVolume   = taskhost.DataDir + "/storage/pvc-1_shop_known"
	unknownVolume = taskhost.DataDir + "/storage/pvc-2_shop_unknown"
)

// provisionWithVolumes adds a host with two volumes, and a ready machine on it.
func (f *fixture) provisionWithVolumes(t *testing.T, name string) (*disk, *infrav1.KThreesSSHHost, *infrav1.KThreesSSHMachine) {
	d := f.addDisk(t, name)
	d.Mounts = []string{"--cap-add", "CAP_SYS_ADMIN"}
	host, machine := f.provision(name)
	d.Write(knownVolume+"/file", "known")
	d.Write(unknownVolume+"/file", "unknown")
	return d, host, machine
}

// discard deletes a machine as a restore does.
func (f *fixture) discard(machine *infrav1.KThreesSSHMachine) {
	owner := &clusterv1.Machine{ObjectMeta: f.meta(machine.Name)}
	f.patch(owner, func() { metav1.SetMetaDataAnnotation(&owner.ObjectMeta, infrav1.KeepVolumesAnnotation, "") })
	f.deleteMachine(machine)
	f.awaitGone(machine)
}

func TestProvider_KeepsVolumesThroughARestoreUntilTheyAreUsedOrTheClusterIsDeleted(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	d, host, previous := f.provisionWithVolumes(t, "b")
	f.addDisk(t, "a")
	f.awaitState(f.addHost("a"), infrav1.HostAvailable)

	f.discard(previous)
	restored := f.addMachine("restored")
	f.await(restored, clusterv1.ReadyReason)
	require.Equal(t, "b", restored.Spec.Host, "the spare comes first by its name")
	env.Refresh(t, host)
	assert.Equal(t, infrav1.KeptVolumes{Cluster: f.cluster.Namespace + "/c", Directories: []string{knownVolume, unknownVolume}}, host.Status.KeptVolumes)

	f.patch(host, func() {
		claim.VolumesInUse{ID: restored.Spec.ProviderID, Directories: []string{knownVolume}}.SetOn(host)
	})
	f.until(host, func() bool { return !metav1.HasAnnotation(host.ObjectMeta, infrav1.VolumesInUseAnnotation) })
	assert.Equal(t, []string{unknownVolume}, host.Status.KeptVolumes.Directories)
	f.deleteMachine(restored)
	f.awaitState(host, infrav1.HostAvailable)
	require.Equal(t, map[string]string{unknownVolume + "/file": "unknown"}, d.Files(taskhost.DataDir))

	// The last machine is on the spare, so the unused host has no release that could erase its volumes.
	f.patch(host, func() { host.Spec.Pool = "different" })
	last := f.addMachine("last")
	f.await(last, clusterv1.ReadyReason)
	f.patch(f.cluster, func() { f.cluster.Finalizers = []string{clusterv1.ClusterFinalizer} })
	f.delete(f.cluster)
	f.deleteMachine(last)
	f.until(host, func() bool {
		return host.Status.KeptVolumes.Cluster == "" && host.Annotations[infrav1.EraseVolumesAnnotation] == ""
	})
	assert.Empty(t, d.Files(taskhost.DataDir))
}

func TestProvider_ErasesKeptVolumesWithTheLastMachineOfTheirCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	d, host, previous := f.provisionWithVolumes(t, "a")
	f.discard(previous)
	restored := f.addMachine("restored")
	f.await(restored, clusterv1.ReadyReason)
	require.FileExists(t, d.Path(knownVolume+"/file"))

	f.patch(f.cluster, func() { f.cluster.Finalizers = []string{clusterv1.ClusterFinalizer} })
	f.delete(f.cluster)
	f.deleteMachine(restored)
	f.awaitState(host, infrav1.HostAvailable)
	assert.Zero(t, host.Status.KeptVolumes)
	assert.NoDirExists(t, d.Path(taskhost.DataDir))
}

func TestFreeHost_PrefersAndAwaitsTheHostWithTheClustersVolumes(t *testing.T) {
	keep := func(cluster string, state infrav1.HostState) func(*machineScope, *infrav1.KThreesSSHHost) {
		return func(_ *machineScope, host *infrav1.KThreesSSHHost) {
			host.Status.KeptVolumes.Cluster = cluster
			host.Status.State = state
		}
	}
	release := func(policy claim.VolumePolicy, state infrav1.HostState) func(*machineScope, *infrav1.KThreesSSHHost) {
		return func(_ *machineScope, host *infrav1.KThreesSSHHost) {
			claim.Claim{ID: testID}.ReleaseWith(policy, "c", time.Now()).SetOn(host)
			host.Status.State = state
		}
	}
	for name, tc := range map[string]struct {
		change func(*machineScope, *infrav1.KThreesSSHHost)
		want   string
	}{
		"available":             {keep("ns/c", infrav1.HostAvailable), "b"},
		"before its check":      {keep("ns/c", infrav1.HostCleaning), ""},
		"before its cleanup":    {release(claim.KeepVolumes, infrav1.HostClaimed), ""},
		"after a hand-over":     {release("", ""), ""},
		"an ordinary cleanup":   {release("", infrav1.HostCleaning), "a"},
		"a failed cleanup":      {release(claim.KeepVolumes, infrav1.HostQuarantined), "a"},
		"a different cluster":   {keep("ns/other", infrav1.HostAvailable), "a"},
		"a different namespace": {keep("other/c", infrav1.HostAvailable), "a"},
		"only a stranger's host": {func(s *machineScope, host *infrav1.KThreesSSHHost) {
			keep("ns/other", infrav1.HostAvailable)(s, host)
			s.pool = s.pool[1:]
		}, ""},
		"a deleted cluster of the same name": {func(s *machineScope, host *infrav1.KThreesSSHHost) {
			keep("ns/c", infrav1.HostAvailable)(s, host)
			host.Annotations = map[string]string{infrav1.EraseVolumesAnnotation: "c"}
		}, "a"},
		"an overdue cleanup": {func(s *machineScope, host *infrav1.KThreesSSHHost) {
			release(claim.KeepVolumes, infrav1.HostCleaning)(s, host)
			s.machine.CreationTimestamp = metav1.NewTime(time.Now().Add(-cleanupTimeout))
		}, "a"},
	} {
		s := &machineScope{machine: &infrav1.KThreesSSHMachine{CreationTimestamp: metav1.Now(), Labels: map[string]string{clusterv1.ClusterNameLabel: "c"}}}
		for _, name := range []string{"a", "b"} {
			host := infrav1.KThreesSSHHost{Namespace: "ns", Name: name}
			host.Status = infrav1.KThreesSSHHostStatus{State: infrav1.HostAvailable, ObservedRevision: claim.Revision(&host)}
			s.pool = append(s.pool, host)
		}
		tc.change(s, &s.pool[1])
		got := ""
		if host := s.freeHost(); host != nil {
			got = host.Name
		}
		assert.Equal(t, tc.want, got, name)
	}
}
