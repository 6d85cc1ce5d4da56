package controllers

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/volumehold"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/nodetask"
)

// This file models servers with local volumes, and runs the real controller that protects them.

// provider is a kind of infrastructure provider.
type provider string

const (
	existingHosts provider = "existing hosts"
	// reportingCloud deletes the Node of a lost instance, and reports it as not ready. silentCloud does neither.
	reportingCloud provider = "a cloud that reports lost instances"
	silentCloud    provider = "a cloud that does not notice lost instances"
)

// providerOfSeed selects the clusters with volumes by the last digit of their seed.
var providerOfSeed = map[int]provider{2: reportingCloud, 5: existingHosts, 7: silentCloud}

const (
	// oldServerAge is the age of a Node from which the control plane must know that its server has worked.
	oldServerAge = 10 * time.Minute

	// volumeNoticedAfter is how long a cluster must stay reachable for a new volume to be recorded.
	volumeNoticedAfter = time.Minute
)

const (
	volumesErased        = "a disk with a local volume is deleted without consent"
	volumeServerDeleted  = "a rollout or a scale-down deletes a working server with a local volume without consent"
	volumeServerRestored = "a restore deletes a server with a local volume without consent"
)

const (
	heldHostUnreachable           situation = "a deletion waits for consent while the existing host is unreachable"
	outdatedServerProbedInRestart situation = "an outdated server that has worked is probed while K3s stops"
	settledBesideHeldDisk         situation = "the cluster matches its spec while the disk of a deleted server is kept"
	restoreAwaitsConsent          situation = "a restore waits for the consent to delete volumes"
	keptThroughRestore            situation = "an existing host keeps its volume through a restore"
	releasedByRecord              situation = "a Machine without volumes is released during an outage"
	lostInstanceReleased          situation = "a lost instance with a volume is released without consent"
)

type modelVolumes struct {
	provider provider
	// bindsOneIn is the inverse of the probability with which a working server gets a volume in a step. Zero means never.
	bindsOneIn int
	// lastReachable is the last time at which the management cluster could reach the workload cluster.
	lastReachable time.Time
}

type modelVolume struct {
	// cluster is the UID of the cluster that has the PersistentVolume.
	cluster types.UID
	bound   time.Time
}

func (m *model) useVolumes(p provider) {
	// Some servers on a cloud get their volume late, or never.
	m.volumes = &modelVolumes{provider: p, bindsOneIn: 300}
	if p == existingHosts {
		m.volumes.bindsOneIn = 1
	}
	m.controlPlane.Spec.MachineTemplate.ObjectMeta.Annotations = nil
	m.possibleFaults = append(m.possibleFaults, slices.Repeat([]func(*model){(*model).rebootHeldHost, (*model).restartUnreadyServer}, 3)...)
	m.logf("the servers have local volumes, and run on %s", p)
}

func (m *model) onExistingHosts() bool {
	return m.volumes != nil && m.volumes.provider == existingHosts
}

func (s *modelServer) isRetired() bool { return s.machine != nil && localvolume.IsRetired(s.machine) }

// stepVolumes binds volumes to working servers, and lets the cloud and Cluster API report what they notice.
func (m *model) stepVolumes() {
	v := m.volumes
	if v == nil {
		return
	}
	connection := metav1.ConditionFalse
	if m.connected() {
		connection, v.lastReachable = metav1.ConditionTrue, m.now
	}
	m.setCondition(m.cluster, clusterv1.ClusterRemoteConnectionProbeCondition, connection, "Probe")
	for _, s := range m.servers {
		schedulable := s.isActive() && m.isKnownHealthy(s) && m.now.Sub(s.node.created) > noticedAfter
		if s.volume == nil && schedulable && m.connected() && v.bindsOneIn > 0 && m.chance(v.bindsOneIn) {
			m.bindVolume(s)
		}
		if v.provider == reportingCloud && s.machine != nil && !s.lostAt.IsZero() && m.now.Sub(s.lostAt) > time.Minute {
			m.setCondition(s.machine, clusterv1.MachineInfrastructureReadyCondition, metav1.ConditionFalse, "InstanceTerminated")
			if s.node != nil && m.serves() {
				s.node.deleting = true
			}
		}
		if s.stopRequested && !s.isMember() {
			s.switchedOff = true
		}
		unreachable := s.node != nil && s.node.ready.status == corev1.ConditionUnknown
		m.noteIf(m.onExistingHosts() && unreachable && m.awaitsConsent(s), heldHostUnreachable)
		m.noteIf(s.machine != nil && m.controller.plan.restoring && m.controller.plan.withheld[s.name] != nil, restoreAwaitsConsent)
	}
}

// requestStop runs [stopTask].
func (m *model) requestStop(s *modelServer) nodetask.Status {
	if !m.runsAPIServer(s) {
		return nodetask.Status{State: nodetask.Pending}
	}
	m.logf("%s gets the task that stops K3s", s.name)
	s.stopRequested = true
	return nodetask.Status{State: nodetask.Running}
}

func (m *model) bindVolume(s *modelServer) {
	s.volume = &modelVolume{cluster: m.uid, bound: m.now}
	m.logf("a volume is bound on %s", s.name)
}

func (w modelWorkload) LocalVolumes(context.Context) ([]localvolume.Volume, error) {
	if err := w.request(); err != nil {
		return nil, context.DeadlineExceeded
	}
	var volumes []localvolume.Volume
	for _, s := range w.m.servers {
		if s.volume != nil && s.volume.cluster == w.m.uid {
			volumes = append(volumes, localvolume.Volume{Claim: "shop/" + s.name, Node: s.name})
		}
	}
	return volumes, nil
}

// modelVolumeController runs a [LocalVolumesReconciler].
type modelVolumeController struct {
	reconciler *LocalVolumesReconciler
	requeueAt  time.Time
	connected  bool
}

// stepVolumeController reconciles when that is due, when the connection has changed, and while a Machine's hooks may have to change.
func (m *model) stepVolumeController() {
	c := &m.controller.volumes
	if m.volumes == nil || m.now.Before(m.controller.stoppedUntil) {
		return
	}
	if c.reconciler == nil {
		c.reconciler = &LocalVolumesReconciler{Client: modelVolumesAPI{m.api}, Connect: m.connectForVolumes, Recorder: &events.FakeRecorder{}, Clock: m}
	}
	hookMayChange := slices.ContainsFunc(m.servers, func(s *modelServer) bool {
		if s.machine == nil || localvolume.IsHeld(s.machine) {
			return false
		}
		return metav1.HasAnnotation(s.machine.ObjectMeta, controlplanev1.DiskHookAnnotation) != s.isActive()
	})
	if !hookMayChange && c.connected == m.controller.connected && m.now.Before(c.requeueAt) {
		return
	}
	result, err := c.reconciler.Reconcile(context.Background(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(m.cluster)})
	utilruntime.Must(err)
	c.requeueAt, c.connected = m.now.Add(result.RequeueAfter), m.controller.connected
}

func (m *model) connectForVolumes(context.Context, *clusterv1.Cluster) (volumehold.Workload, error) {
	if !m.controller.connected {
		return nil, clustercache.ErrClusterNotConnected
	}
	return modelVolumesWorkload{modelWorkload{m}}, nil
}

// modelVolumesWorkload is read only after the volumes were listed, so its requests do not fail.
type modelVolumesWorkload struct{ modelWorkload }

func (w modelVolumesWorkload) ClusterUID(context.Context) (types.UID, error) { return w.m.uid, nil }

func (w modelVolumesWorkload) AllNodes(context.Context) ([]corev1.Node, error) {
	return nodeObjects(w.m.nodes()), nil
}

// modelVolumesAPI is the client of that controller. It has only the servers.
type modelVolumesAPI struct{ *modelAPI }

func (a modelVolumesAPI) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	machines := list.(*clusterv1.MachineList)
	for _, s := range a.m.servers {
		if s.machine != nil {
			machines.Items = append(machines.Items, *s.machine)
		}
	}
	return nil
}

func (a modelVolumesAPI) Patch(_ context.Context, object client.Object, _ client.Patch, _ ...client.PatchOption) error {
	m, s, changed := a.m, a.m.server(object.GetName()), object.(*clusterv1.Machine)
	released := !s.isActive() && !metav1.HasAnnotation(changed.ObjectMeta, controlplanev1.DiskHookAnnotation)
	if released && localvolume.NeedsConsent(changed) {
		m.noteIf(!m.connected() && changed.Status.NodeRef.IsDefined(), releasedByRecord)
		m.noteIf(s.volume != nil && !s.lostAt.IsZero(), lostInstanceReleased)
		if s.volume != nil && m.volumes.lastReachable.Sub(s.volume.bound) < volumeNoticedAfter && !m.connected() {
			m.logf("the volume on %s was bound too shortly before the outage to be recorded", s.name)
			s.volume = nil
		}
	}
	s.machine.Annotations = changed.Annotations
	m.logf("Machine %s has the claims %q, and is released: %t", s.name, localvolume.Recorded(changed), released)
	m.controller.wake()
	return nil
}

func (a modelVolumesAPI) Status() client.SubResourceWriter { return modelVolumesStatus{m: a.m} }

type modelVolumesStatus struct {
	client.SubResourceWriter
	m *model
}

func (w modelVolumesStatus) Patch(_ context.Context, object client.Object, _ client.Patch, _ ...client.SubResourcePatchOption) error {
	machine := w.m.server(object.GetName()).machine
	machine.Status.Conditions = object.(*clusterv1.Machine).Status.Conditions
	w.m.logf("Machine %s waits for %q, and confirms the records: %t", machine.Name,
		conditions.GetReason(machine, controlplanev1.MachineWaitingForConsentCondition), localvolume.ConfirmsRecords(w.m.cluster, machine))
	w.m.controller.wake()
	return nil
}

// awaitsConsent reports whether the control plane has named the command that allows the deletion of a server that still exists.
func (m *model) awaitsConsent(s *modelServer) bool {
	return s.isActive() && m.controller.advises(controlplanev1.LocalVolumesReason, localvolume.ConsentCommand(s.machine))
}

// consent simulates a user who runs the commands in the conditions. That user keeps the disk of a deleted server until the cluster
// matches its spec, so a hold that blocks any operation fails the simulation.
func (m *model) consent() {
	for _, s := range m.servers {
		if s.machine == nil || localvolume.HasConsent(s.machine) {
			continue
		}
		unknown := conditions.GetReason(s.machine, controlplanev1.MachineWaitingForConsentCondition) == controlplanev1.LocalVolumesUnknownReason
		onlyDiskLeft := s.isRetired() && m.matchesSpec()
		m.noteIf(onlyDiskLeft, settledBesideHeldDisk)
		// A short outage ends by itself.
		givesUpWaiting := unknown && m.now.Sub(m.volumes.lastReachable) > oldServerAge
		if withheld := m.controller.plan.withheld[s.name]; withheld != nil && !withheld.Waiting || onlyDiskLeft || givesUpWaiting {
			m.giveConsent(s)
		}
	}
}

func (m *model) giveConsent(s *modelServer) {
	m.logf("the user accepts the loss of the volumes of %s", s.name)
	s.machine.Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true"
	m.controller.wake()
}

func (s *modelServer) lacksConsent() bool {
	return s.volume != nil && s.lostAt.IsZero() && !localvolume.HasConsent(s.machine)
}

// hostKeepsVolumes reports whether the cleanup of a server's existing host would leave its volumes in place.
func (m *model) hostKeepsVolumes(s *modelServer) bool {
	return m.onExistingHosts() && metav1.HasAnnotation(s.machine.ObjectMeta, infrav1.KeepVolumesAnnotation)
}

// checkVolumeKept checks the deletion of an infrastructure machine.
func (m *model) checkVolumeKept(s *modelServer) {
	m.noteIf(s.lacksConsent() && m.hostKeepsVolumes(s), keptThroughRestore)
	if s.lacksConsent() && !m.hostKeepsVolumes(s) {
		m.fail(volumesErased)
	}
}

// checkConsent checks the deletion of a Machine in a rollout or a scale-down.
func (m *model) checkConsent(deleted *modelServer) {
	works := m.isKnownHealthy(deleted) && deleted.node.ready.status == corev1.ConditionTrue
	if deleted.lacksConsent() && works {
		m.fail(volumeServerDeleted)
	}
}

// checkConsentToRestore checks the deletion of a previous server whose volume was recorded when the restore began.
func (m *model) checkConsentToRestore(deleted *modelServer) {
	erases := deleted.lacksConsent() && !m.hostKeepsVolumes(deleted)
	if erases && m.record().Time.Sub(deleted.volume.bound) > 0 && localvolume.Recorded(deleted.machine) != "" {
		m.fail(volumeServerRestored)
	}
}

// rebootHeldHost reboots a host whose deletion waits for consent. If there is none, it requests an upgrade and reboots any host.
func (m *model) rebootHeldHost() {
	s := m.anyOf(m.awaitsConsent)
	if s == nil {
		m.upgrade()
		s = m.anyServer()
	}
	if s != nil {
		m.reboot(s)
	}
}

// restartUnreadyServer requests an upgrade while the kubelet of an old server is not ready. K3s then closes its own port for a moment,
// as at the beginning of a restart.
func (m *model) restartUnreadyServer() {
	s := m.anyOf(func(s *modelServer) bool {
		return s.isActive() && m.isKnownHealthy(s) && s.node.ready.status == corev1.ConditionTrue && m.now.Sub(s.node.created) > oldServerAge
	})
	if s == nil {
		return
	}
	s.kubeletBackAt = m.now.Add(time.Minute + m.within(3*time.Minute))
	s.stoppingUntil = m.now.Add(3 * modelStep)
	m.logf("K3s restarts on %s, whose kubelet isn't ready until %s", s.name, s.kubeletBackAt.Sub(testTime))
	m.upgrade()
}
