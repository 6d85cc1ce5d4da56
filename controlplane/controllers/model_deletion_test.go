package controllers

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	capicontrollerutil "sigs.k8s.io/cluster-api/util/controller"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

const (
	serverLostWithControlPlane = "a server is deleted or released with its control plane, although the Cluster remains"
	keyLostWithControlPlane    = "a Secret is deleted with its control plane, although the Cluster remains"
	serverWithoutControlPlane  = "a deleted control plane ends before a successor has its servers"
	neverHandedOver            = "the deletion of a control plane does not end, although it has a successor"

	deletedDuringChange situation = "the control plane is deleted while the servers do not match the spec"
	deletedWithHeld     situation = "a deleted control plane holds a deleted server"
	deletedWithTokens   situation = "the control plane of a cluster with real keys is deleted"
)

// The control plane is deleted amid the faults and operations of the main simulation, whose invariants apply too.
func TestSimulate_DeletedControlPlaneLosesNoServerOrKey(t *testing.T) {
	propagations := []metav1.DeletionPropagation{metav1.DeletePropagationForeground, metav1.DeletePropagationBackground, metav1.DeletePropagationOrphan}
	reached := map[situation]bool{}
	for seed := range 50 {
		m := newModel(seed)
		m.cluster.UID = "cluster"
		m.scale()
		m.settle()
		m.startTokenRotation()
		m.injectFault()
		m.pause(m.within(5 * time.Minute))
		m.replaceControlPlane(propagations[seed%len(propagations)])
		m.endFaults()
		m.settle()
		require.Empty(t, m.broken, m.report(seed))
		maps.Copy(reached, m.reached)
	}
	for _, s := range []situation{deletedDuringChange, deletedWithHeld, deletedWithTokens} {
		assert.True(t, reached[s], "no cluster reached this situation: %s", s)
	}
}

// startTokenRotation rotates the tokens of a cluster that has real ones.
func (m *model) startTokenRotation() {
	if m.tokens != nil {
		m.saveScheduledSnapshot()
		m.rotateAmongFaults()
	}
}

// modelDeletion is a deleted control plane, with the garbage collector and the API server as they treat it.
type modelDeletion struct {
	*modelAPI

	deleted     *controlplanev1.KThreesControlPlane
	propagation metav1.DeletionPropagation
	reconciler  *Reconciler
}

// replaceControlPlane deletes the control plane, and creates one with a different name before or some time after that.
func (m *model) replaceControlPlane(propagation metav1.DeletionPropagation) {
	m.logf("the user deletes the control plane with %s propagation", propagation)
	m.noteIf(!m.isSettled(), deletedDuringChange)
	m.noteIf(m.tokens != nil, deletedWithTokens)
	d := &modelDeletion{modelAPI: m.api, deleted: m.controlPlane.DeepCopy(), propagation: propagation}
	d.deleted.DeletionTimestamp, d.deleted.Finalizers = new(metav1.NewTime(m.now)), []string{controlplanev1.Finalizer}
	d.reconciler = &Reconciler{Client: d, APIReader: d, Recorder: &events.FakeRecorder{}, Clock: m, controller: capicontrollerutil.NewFakeController()}
	if propagation == metav1.DeletePropagationBackground && m.chance(2) {
		m.logf("an earlier release has written the owner references")
		d.eachObject(func(object client.Object, _ string) {
			object.SetOwnerReferences(slices.DeleteFunc(object.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return ref.UID == m.cluster.UID }))
		})
	}

	successorAt := m.now
	if m.chance(2) {
		successorAt = m.now.Add(m.within(20 * time.Minute))
	}
	m.controller = modelController{awake: true, stoppedUntil: m.now.Add(settleWithin)}
	for adopted := false; m.broken == "" && (len(d.deleted.Finalizers) > 0 || !adopted); m.step() {
		if m.controlPlane.UID == d.deleted.UID && !m.now.Before(successorAt) {
			m.createSuccessor()
		}
		d.collectGarbage()
		d.reconcile()
		if !adopted && m.controlPlane.UID != d.deleted.UID && m.chance(3) {
			adopted = d.adopt()
		}
		if m.now.After(successorAt.Add(10 * time.Minute)) {
			m.fail(neverHandedOver)
		}
	}
	d.collectGarbage()
	m.controller.stoppedUntil = m.now
}

// createSuccessor replaces the model's control plane with one that has only the same spec.
func (m *model) createSuccessor() {
	m.logf("the user creates a control plane with a different name")
	successor := m.controlPlane
	successor.Name, successor.UID, successor.CreationTimestamp = "successor", "successor", metav1.NewTime(m.now)
	successor.Status = controlplanev1.KThreesControlPlaneStatus{}
	m.cluster.Spec.ControlPlaneRef.Name = successor.Name
	m.records.manifest = map[string]string{}
}

// eachObject calls visit with every Machine and Secret, and with the violation that its loss would be.
func (d *modelDeletion) eachObject(visit func(object client.Object, loss string)) {
	for _, s := range d.m.servers {
		if s.machine != nil {
			visit(s.machine, serverLostWithControlPlane)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(d.secrets)) {
		visit(d.secrets[name], keyLostWithControlPlane)
	}
}

// collectGarbage removes the references to the deleted control plane. An object that has no other owner would be deleted.
func (d *modelDeletion) collectGarbage() {
	if d.propagation == metav1.DeletePropagationBackground && len(d.deleted.Finalizers) > 0 {
		return
	}
	d.eachObject(func(object client.Object, loss string) {
		owners := object.GetOwnerReferences()
		others := slices.DeleteFunc(slices.Clone(owners), func(ref metav1.OwnerReference) bool { return ref.UID == d.deleted.UID })
		if len(owners) > 0 && len(others) == 0 && d.propagation != metav1.DeletePropagationOrphan {
			d.m.logf("the garbage collector deletes %s", object.GetName())
			d.m.fail(loss)
		}
		object.SetOwnerReferences(others)
	})
}

func (d *modelDeletion) scope(controlPlane *controlplanev1.KThreesControlPlane) *scope {
	group := machines.Group{Cluster: d.m.cluster, ControlPlane: controlPlane}
	var err error
	group.Machines, group.Foreign, err = group.List(context.Background(), d)
	utilruntime.Must(err)
	return d.reconciler.newScope(group)
}

// reconcile runs the deleted control plane's controller.
func (d *modelDeletion) reconcile() {
	if len(d.deleted.Finalizers) == 0 {
		return
	}
	s := d.scope(d.deleted)
	if _, err := d.reconciler.reconcileDelete(context.Background(), s); !errors.Is(err, errNoConnection) {
		utilruntime.Must(err)
	}
	waitsForSuccessor := conditions.GetReason(d.deleted, controlplanev1.DeletingCondition) == controlplanev1.WaitingForSuccessorReason
	d.m.noteIf(len(s.Deleting()) > 0 && waitsForSuccessor, deletedWithHeld)
	for _, server := range d.m.servers {
		ended := len(d.deleted.Finalizers) == 0
		if ended && server.machine != nil && !metav1.IsControlledBy(server.machine, &metav1.ObjectMeta{UID: "successor"}) {
			d.m.fail(serverWithoutControlPlane)
		}
	}
}

// adopt runs the successor's steps that the model otherwise replaces, and reports whether it controls the servers.
func (d *modelDeletion) adopt() bool {
	s := d.scope(d.m.controlPlane)
	if conflict := s.OwnershipConflict(); conflict != nil {
		d.m.logf("the successor reports: %s", conflict.Message)
		return false
	}
	w := d.reconciler.writer(s)
	utilruntime.Must(w.Adopt(context.Background()))
	for name := range s.Machines {
		machine := d.m.server(name).machine
		desired := w.Machine(machine)
		machine.OwnerReferences, machine.Labels = desired.OwnerReferences, desired.Labels
	}
	d.m.logf("the successor adopts the servers")
	return true
}

// List finds no MachinePools.
func (d *modelDeletion) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if _, isPools := list.(*clusterv1.MachinePoolList); isPools {
		return nil
	}
	return d.modelAPI.List(ctx, list, options...)
}

// Patch stores new owners. Some requests fail.
func (d *modelDeletion) Patch(_ context.Context, object client.Object, _ client.Patch, _ ...client.PatchOption) error {
	if d.m.chance(4) {
		return errNoConnection
	}
	d.m.logf("the deleted control plane patches %s", object.GetName())
	switch o := object.(type) {
	case *corev1.Secret:
		d.store(o)
	case *clusterv1.Machine:
		stored := d.m.server(o.Name).machine
		if !maps.Equal(stored.Annotations, o.Annotations) || !clustersecret.OwnedByCluster(o, d.m.cluster) {
			d.m.fail(serverLostWithControlPlane)
		}
		stored.OwnerReferences = o.OwnerReferences
	}
	return nil
}

func (d *modelDeletion) Delete(context.Context, client.Object, ...client.DeleteOption) error {
	d.m.fail(serverLostWithControlPlane)
	return nil
}
