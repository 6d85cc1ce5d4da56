package volumehold

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/test/envtest"
)

const waiting = controlplanev1.MachineWaitingForConsentCondition

func TestReconcile_HoldsADeletedMachineUntilWaitingSavesNothing(t *testing.T) {
	instanceGone := func(f *fixture) {
		f.delete(f.node)
		f.setCondition(clusterv1.MachineInfrastructureReadyCondition, metav1.ConditionFalse, "InstanceTerminated")
	}
	for name, tc := range map[string]struct {
		event                 func(*fixture)
		releases, exceptHosts bool
	}{
		"consent":                  {event: func(f *fixture) { f.annotate(controlplanev1.DeleteLocalVolumesAnnotation, "true") }, releases: true},
		"the protection is off":    {event: func(f *fixture) { f.annotate(controlplanev1.ProtectLocalVolumesAnnotation, "false") }, releases: true},
		"the volume is deleted":    {event: (*fixture).deleteVolume, releases: true},
		"the Cluster is deleted":   {event: func(f *fixture) { f.delete(f.cluster) }, releases: true},
		"the instance is gone":     {event: instanceGone, releases: true, exceptHosts: true},
		"only the Node is deleted": {event: func(f *fixture) { f.delete(f.node) }},
		"the Node is unreachable":  {event: (*fixture).stopKubelet},
		"a requested remediation":  {event: func(f *fixture) { f.annotate(clusterv1.RemediateMachineAnnotation, "") }},
		"the infrastructure machine is deleted": {releases: true, event: func(f *fixture) {
			f.setCondition(clusterv1.MachineInfrastructureReadyCondition, metav1.ConditionFalse, clusterv1.MachineInfrastructureDeletedReason)
		}},
		"a failed health check": {event: func(f *fixture) {
			f.setCondition(clusterv1.MachineHealthCheckSucceededCondition, metav1.ConditionFalse, "Test")
		}},
		"a retained volume is released": {event: func(f *fixture) {
			f.updateStatus(f.volume, func() { f.volume.Status.Phase = corev1.VolumeReleased })
		}},
		"the Machine loses its status": {event: func(f *fixture) {
			f.updateStatus(f.machine, func() { f.machine.Status = clusterv1.MachineStatus{Phase: string(clusterv1.MachinePhasePending)} })
		}},
	} {
		for provider, onHost := range map[string]bool{"a cloud": false, "an existing host": true} {
			t.Run(name+" on "+provider, func(t *testing.T) {
				t.Parallel()
				f := newFixture(t)
				if onHost {
					f.useExistingHost()
				}
				f.reconcile()
				f.delete(f.machine)
				require.Equal(t, []string{drainHook, diskHook}, f.reconcile())
				assert.Regexp(t, "shop/orders.*not replaced.*kubectl annotate machine w ", conditions.GetMessage(f.machine, waiting))

				tc.event(f)
				f.finishDrain()
				staysOnHost := onHost && tc.exceptHosts
				if tc.releases && !staysOnHost {
					assert.Empty(t, f.reconcile())
					assert.False(t, conditions.Has(f.machine, waiting))
				} else {
					assert.Equal(t, []string{drainHook, diskHook}, f.reconcile())
					assert.Equal(t, controlplanev1.LocalVolumesReason, conditions.GetReason(f.machine, waiting))
				}
			})
		}
	}
}

func TestReconcile_RecordsChangesAndWritesNothingAtRest(t *testing.T) {
	f := newFixture(t)
	f.reconcile()
	require.Equal(t, "shop/orders", localvolume.Recorded(f.machine))
	version := f.machine.ResourceVersion
	f.pass(10 * listInterval)
	assert.Equal(t, version, f.machine.ResourceVersion)

	f.deleteVolume()
	f.pass(listInterval)
	assert.NotContains(t, f.machine.Annotations, controlplanev1.LocalVolumesAnnotation)
}

func TestReconcile_LetsAServerDrainAndKeepsItsDisk(t *testing.T) {
	f := newFixture(t)
	f.makeServer()
	f.reconcile()
	f.delete(f.machine)
	f.finishDrain()
	assert.Equal(t, []string{diskHook}, f.reconcile())
}

func TestReconcile_HoldsAVolumeThatIsBoundBeforeTheDrainEnds(t *testing.T) {
	f := newFixture(t)
	f.deleteVolume()
	f.reconcile()
	f.delete(f.machine)
	require.Equal(t, []string{diskHook}, f.reconcile(), "only the drain may begin")
	require.False(t, conditions.Has(f.machine, waiting))

	f.bindVolume()
	f.finishDrain()
	assert.Equal(t, []string{diskHook}, f.reconcile())
	assert.True(t, conditions.Has(f.machine, waiting))
}

func TestReconcile_KeepsARecordThatARestoredSnapshotLacks(t *testing.T) {
	f := newFixture(t)
	f.makeServer()
	f.reconcile()
	env.Create(t, envtest.ControlPlane(f.cluster, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Annotations = map[string]string{
			controlplanev1.InitializedAnnotation: `{"machine":"restored","served":true,"restore":{"snapshot":"s","requestedAt":"2027-01-01T00:00:00Z"}}`,
		}
	}))
	f.deleteVolume()
	f.delete(f.machine)
	f.finishDrain()
	assert.Equal(t, []string{diskHook}, f.reconcile())
}

func TestReconcile_UsesOnlyACurrentRecordInAnOutage(t *testing.T) {
	restart := func(f *fixture) { f.r.histories.Clear() }
	for name, tc := range map[string]struct {
		before, during func(*fixture)
		failure        error
		released       bool
	}{
		"no connection":                {failure: clustercache.ErrClusterNotConnected, released: true},
		"no quorum":                    {failure: context.DeadlineExceeded, released: true},
		"a restart during the outage":  {failure: context.DeadlineExceeded, during: restart, released: true},
		"a restart before the outage":  {failure: clustercache.ErrClusterNotConnected, before: restart},
		"an old list":                  {failure: clustercache.ErrClusterNotConnected, before: func(f *fixture) { f.clock.SetTime(f.clock.Now().Add(time.Hour)) }},
		"a refused list":               {failure: apierrors.NewForbidden(corev1.Resource("persistentvolumes"), "", errors.New("no"))},
		"a response beyond the limits": {failure: isolation.ErrTooLarge},
		"refused lists before the outage": {failure: clustercache.ErrClusterNotConnected, before: func(f *fixture) {
			f.failure = isolation.ErrTooLarge
			f.pass(listInterval)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t)
			f.makeServer()
			f.deleteVolume()
			if f.reconcile(); tc.before != nil {
				tc.before(f)
			}
			f.failure = tc.failure
			if f.pass(5 * time.Minute); tc.during != nil {
				tc.during(f)
			}
			f.delete(f.machine)
			f.finishDrain()
			f.pass(2 * outageDelay)
			if tc.released {
				assert.Empty(t, f.reconcile())
				return
			}
			assert.Equal(t, []string{diskHook}, f.reconcile())
			assert.Equal(t, controlplanev1.LocalVolumesUnknownReason, conditions.GetReason(f.machine, waiting))

			f.failure = nil
			assert.Empty(t, f.reconcile())
		})
	}
}

func TestReconcile_DoesNotUseTheRecordAfterOneFailedList(t *testing.T) {
	f := newFixture(t)
	f.deleteVolume()
	f.reconcile()
	f.bindVolume()
	f.failure = context.DeadlineExceeded
	f.delete(f.machine)
	f.finishDrain()
	assert.Equal(t, []string{drainHook, diskHook}, f.reconcile())
}

func TestReconcile_WithdrawsTheConfirmationAfterTheOutage(t *testing.T) {
	f := newFixture(t)
	f.makeServer()
	f.reconcile()
	f.failure = clustercache.ErrClusterNotConnected
	f.pass(time.Minute)
	require.True(t, localvolume.ConfirmsRecords(f.cluster, f.machine))
	version := f.machine.ResourceVersion
	f.pass(10 * listInterval)
	assert.Equal(t, version, f.machine.ResourceVersion)

	f.failure = nil
	f.reconcile()
	assert.False(t, localvolume.ConfirmsRecords(f.cluster, f.machine))
}

func TestReconcile_ExportsTheClaimsOfAWaitingMachine(t *testing.T) {
	f := newFixture(t)
	f.reconcile()
	f.delete(f.machine)
	f.pass(2 * retryInterval)
	assert.True(t, waitingMachines.DeleteLabelValues(f.cluster.Namespace, "c", "w", "shop/orders"))

	f.reconcile()
	f.annotate(controlplanev1.DeleteLocalVolumesAnnotation, "true")
	f.pass(2 * retryInterval)
	assert.False(t, waitingMachines.DeleteLabelValues(f.cluster.Namespace, "c", "w", "shop/orders"))
}

// The snapshot has the worker's Node, but is older than its volume. Nobody has consented to the loss of that volume.
func TestReconcile_KeepsAHeldWorkerAfterARestoreHasCompleted(t *testing.T) {
	const restore = `{"machine":"restored","served":true,"restore":{"snapshot":"s","requestedAt":"2027-01-01T00:00:00Z"`
	f := newFixture(t)
	f.reconcile()
	f.delete(f.machine)
	require.Equal(t, []string{drainHook, diskHook}, f.reconcile())

	controlPlane := envtest.ControlPlane(f.cluster, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Annotations = map[string]string{controlplanev1.InitializedAnnotation: restore + `}}`}
	})
	env.Create(t, controlPlane)
	f.deleteVolume()
	require.Equal(t, []string{drainHook, diskHook}, f.reconcile(), "during the restore")

	f.update(controlPlane, func() {
		controlPlane.Annotations[controlplanev1.InitializedAnnotation] = restore + `,"result":"` + string(initialization.RestoreCompleted) + `"}}`
	})
	require.NoError(t, initialization.Parse(controlPlane).Err)
	f.reconcile()
	f.finishDrain()
	assert.Contains(t, f.reconcile(), diskHook, "after the restore")
}

// Without a quorum, the last server still responds to Cluster API's probe. The user stops it later, as a restore requires.
func TestReconcile_ConfirmsTheRecordsIfClusterAPINoticesTheOutageLate(t *testing.T) {
	f := newFixture(t)
	f.makeServer()
	f.deleteVolume()
	f.reconcile()
	f.failure = context.DeadlineExceeded
	f.pass(10 * time.Minute)
	require.True(t, localvolume.ConfirmsRecords(f.cluster, f.machine))

	f.failure = clustercache.ErrClusterNotConnected
	f.updateStatus(f.cluster, func() {
		conditions.Set(f.cluster, metav1.Condition{
			Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionFalse, Reason: "ProbeFailed",
			LastTransitionTime: metav1.NewTime(f.clock.Now()),
		})
	})
	f.pass(5 * time.Minute)
	assert.True(t, localvolume.ConfirmsRecords(f.cluster, f.machine), "the operator has watched the whole outage")
}

// The user stops a held instance, and deletes its Node so that its Pods can move. The disk still exists.
func TestReconcile_KeepsAStoppedInstanceWhoseNodeIsDeleted(t *testing.T) {
	f := newFixture(t)
	f.reconcile()
	f.delete(f.machine)
	f.finishDrain()
	f.setCondition(clusterv1.MachineInfrastructureReadyCondition, metav1.ConditionFalse, "InstanceStopped")
	require.Contains(t, f.reconcile(), diskHook)

	f.delete(f.node)
	assert.Contains(t, f.reconcile(), diskHook)
}

func TestReconcile_KeepsARecordWhileTheEndpointServesAnEmptyCluster(t *testing.T) {
	f := newFixture(t)
	env.Create(t, envtest.ControlPlane(f.cluster, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Annotations = map[string]string{controlplanev1.InitializedAnnotation: `{"served":true,"clusterUID":"previous"}`}
	}))
	f.reconcile()
	f.deleteVolume()
	f.delete(f.machine)
	f.finishDrain()
	assert.Equal(t, []string{drainHook, diskHook}, f.reconcile())
}
