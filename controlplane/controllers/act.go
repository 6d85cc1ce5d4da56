package controllers

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	capicontrollerutil "sigs.k8s.io/cluster-api/util/controller"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/hostpool"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
)

var (
	controlPlaneKind = capicontrollerutil.StructuredObject(controlplanev1.GroupVersion, controlplanev1.KThreesControlPlaneKind)
	machineKind      = capicontrollerutil.StructuredObject(clusterv1.GroupVersion, "Machine")
)

// writer returns a Writer for the control plane's Machines. After the Writer creates or deletes a Machine, the next reconcile is
// delayed until the cache shows the change, so that the operation is not repeated.
func (r *Reconciler) writer(s *scope) *machines.Writer {
	return &machines.Writer{
		Desired: *s.desired(), Client: r.Client, APIReader: r.APIReader, Deleter: r.machineDeleter, Recorder: r.Recorder,
		Written: func(resourceVersion string) {
			r.controller.DeferNextReconcileUntilCacheUpToDate(s.ControlPlane, machineKind, resourceVersion)
		},
	}
}

// sync makes the updates that need no preflight checks: it sets the infrastructure template's owner, updates Machines in place,
// and deletes orphaned KThreesConfigs and infrastructure machines.
func (r *Reconciler) sync(ctx context.Context, s *scope) error {
	w := r.writer(s)
	err := errors.Join(w.OwnTemplate(ctx), w.Sync(ctx))
	// The search for orphaned KThreesConfigs and infrastructure machines rarely finds any. It therefore runs only at
	// startup, after a Machine creation fails, and hourly in case a previous leader left objects behind.
	if s.now.Before(s.memory.nextCleanup) && s.retries[createMachineOperation].Cause == "" {
		return err
	}
	cleanupErr := w.DeleteUnclaimed(ctx)
	if cleanupErr == nil && s.Template != nil {
		s.memory.nextCleanup = s.now.Add(time.Hour)
	}
	return errors.Join(err, cleanupErr)
}

// act carries out a plan. It saves the annotations that track the cluster's progress first, and stops if that fails. If any later
// step fails, the remaining steps still run.
func (r *Reconciler) act(ctx context.Context, s *scope, p *plan) error {
	if p.uploadCAs {
		uploadCAs(ctx, s, p)
	}
	if err := saveRecords(ctx, s, p); err != nil {
		return err
	}
	if err := s.requireFreshHealth(p); err != nil {
		return err
	}
	// Members are changed first, because the requests of a token rotation can take so long that a server fails after its probe.
	errs := []error{r.changeMembers(ctx, s, p)}
	r.rotateTokens(ctx, s, p)
	errs = append(errs, r.updateInPlace(ctx, s, p))
	w := r.writer(s)
	for _, machine := range p.release {
		errs = append(errs, w.Release(ctx, machine))
		deleteEtcdProxy(ctx, s, machine)
	}
	if p.initialize != nil {
		errs = append(errs, r.assignInitRole(ctx, s, p))
	}
	for _, task := range p.lastTasks {
		s.runLastTask(ctx, task)
	}
	errs = append(errs, r.writeRetirement(ctx, s, p))
	for _, machine := range p.discard {
		errs = append(errs, w.Discard(ctx, machine))
	}
	for _, node := range p.deleteNodes {
		errs = append(errs, s.remote.DeleteNode(ctx, node))
	}
	for _, host := range p.logins {
		errs = append(errs, hostpool.RequestLogin(ctx, r.Client, host, s.now))
	}
	if p.snapshot != "" {
		r.saveSnapshot(ctx, s, p.snapshot, p.snapshotOn)
	}
	switch stale := s.requireFreshHealth(p); {
	case p.machineChange == machineChange{}:
	case stale != nil:
		errs = append(errs, stale)
	case p.create != nil:
		errs = append(errs, r.createMachine(ctx, s, p.create))
	case p.remediate != nil:
		errs = append(errs, w.Delete(ctx, p.delete, "Remediating", "because it is unhealthy"))
	case p.delete != nil:
		errs = append(errs, w.Delete(ctx, p.delete, "ScalingDown", "to scale down or to continue a rollout"))
	}
	return errors.Join(errs...)
}

// uploadCAs uploads the CAs from their Secrets to K3s. If that fails, it drops the planned update of the initialization record
// annotation, so that a later reconcile will retry.
func uploadCAs(ctx context.Context, s *scope, p *plan) {
	connect := func() (lifecycle.CAReplacer, error) { return s.remote.Supervisor() }
	if s.memory.UploadCAs(ctx, connect, s.credentials.Certificates, s.now) != nil {
		p.record = nil
		p.requeue(slowPoll)
	}
}

// saveRecords writes the control plane's state annotations, and backs them up to a Secret. It also persists any annotations that
// loadRecords restored from that backup.
func saveRecords(ctx context.Context, s *scope, p *plan) (err error) {
	s.chooseSnapshotFolder(p)
	annotations := map[string]string{}
	maps.Copy(annotations, s.ControlPlane.Annotations)
	if record, settled := s.encryption(); settled || p.create != nil {
		annotations[controlplanev1.SecretsEncryptionAnnotation] = record.Annotation()
	}
	if p.record != nil {
		if annotations[controlplanev1.InitializedAnnotation], err = p.record.Annotation(); err != nil {
			return err
		}
	}
	if record := p.rotation.Record; record != nil {
		if annotations[controlplanev1.TokenRotationAnnotation], err = record.Annotation(); err != nil {
			return err
		}
	}
	if record := p.update.Record; record != nil {
		if annotations[controlplanev1.InPlaceUpdateAnnotation], err = record.Annotation(); err != nil {
			return err
		}
		if record.Phase == "" {
			delete(annotations, controlplanev1.InPlaceUpdateAnnotation)
		}
	}
	if p.endRetry {
		delete(annotations, controlplanev1.RetryInPlaceUpdateAnnotation)
	}
	if p.endReinit {
		delete(annotations, controlplanev1.AllowInitAnnotation)
	}
	if p.remediate != nil {
		value, err := json.Marshal(p.remediate)
		if err != nil {
			return fmt.Errorf("encoding the remediation of Machine %s: %w", p.remediate.Machine, err)
		}
		annotations[controlplanev1.RemediationInProgressAnnotation] = string(value)
	}
	if p.remediated {
		delete(annotations, controlplanev1.RemediationInProgressAnnotation)
	}
	if s.snapshotsListed {
		if annotations[controlplanev1.SnapshotsAnnotation], err = snapshot.Annotation(s.snapshots); err != nil {
			return err
		}
		if annotations[controlplanev1.SnapshotsAnnotation] == "" {
			delete(annotations, controlplanev1.SnapshotsAnnotation)
		}
	}
	return s.records.Save(ctx, annotations)
}

// deleteEtcdProxy deletes the etcd proxy that cluster-api-k3s installed in the workload cluster. Every server created by
// cluster-api-k3s reinstalls the proxy when it starts, so the proxy is deleted only along with the last such server. A leftover
// proxy is harmless, so errors are only logged.
func deleteEtcdProxy(ctx context.Context, s *scope, released *clusterv1.Machine) {
	takenOver := s.Machines.Filter(func(m *clusterv1.Machine) bool {
		return s.Configs[m.Name] != nil && legacy.BootstrapRole(s.Configs[m.Name]) == ""
	})
	if len(takenOver) != 1 || !takenOver.Has(released) || !s.workload.Ready {
		return
	}
	if err := s.remote.DeleteEtcdProxy(ctx); err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to delete the etcd proxy of cluster-api-k3s", "cause", err.Error())
	}
}

// assignInitRole marks the selected Machine's KThreesConfig as the one that initializes the cluster. The caller must first save
// the Machine's name in the initialization record annotation.
func (r *Reconciler) assignInitRole(ctx context.Context, s *scope, p *plan) error {
	role := bootstrapv1.RoleInit
	if cmp.Or(p.record, s.record).Reinit {
		role = bootstrapv1.RoleReinit
	}
	if err := r.writer(s).AssignRole(ctx, p.initialize, role); err != nil {
		return err
	}
	r.event(s, corev1.EventTypeNormal, "Initializing", "Create", "Initializing the cluster on Machine %s", p.initialize.Name)
	return nil
}

// changeMembers sends the plan's etcd membership changes to K3s: it cancels a pending member removal, requests a new one, or
// both.
func (r *Reconciler) changeMembers(ctx context.Context, s *scope, p *plan) error {
	var cancelErr, removeErr error
	if rm := p.withdraw; rm != nil {
		if cancelErr = workload.CancelRemoval(ctx, s.remote, rm.node); cancelErr == nil {
			s.memory.Retries.Forget(rm.member)
			r.writer(s).Event(rm.machine.Name, corev1.EventTypeNormal, "KeepingEtcdMember", "Wait",
				"Postponed the removal of etcd member %s of Machine %s, because a different member is not healthy", rm.member, rm.machine.Name)
		}
	}
	removes := p.remove != nil || p.placeholder != nil
	if stale := s.requireFreshHealth(p); removes && stale != nil {
		return errors.Join(cancelErr, stale)
	}
	if rm := p.remove; rm != nil {
		if removeErr = workload.RequestRemoval(ctx, s.remote, rm.node, s.etcd().Member(rm.member)); removeErr == nil {
			s.memory.Retries.Add(rm.member, "", s.now)
			s.memory.removalBase = rm.node.ResourceVersion
			s.memory.lastRemoval = s.now
			r.writer(s).Event(rm.machine.Name, corev1.EventTypeNormal, "RemovingEtcdMember", "Delete",
				"Removing etcd member %s of Machine %s", rm.member, rm.machine.Name)
		}
	} else if p.placeholder != nil {
		removeErr = r.removeThroughPlaceholder(ctx, s, p.placeholder)
	}
	return errors.Join(cancelErr, removeErr)
}

func (r *Reconciler) removeThroughPlaceholder(ctx context.Context, s *scope, member *k3s.Member) error {
	created, err := workload.CreatePlaceholder(ctx, s.remote, member)
	if created {
		s.memory.Retries.Add(member.Name, "", s.now)
		r.event(s, corev1.EventTypeNormal, "RemovingEtcdMember", "Delete", "Removing etcd member %s, which has no Node", member.Name)
	}
	return err
}

// saveSnapshot requests a snapshot from K3s in the background, because saving one can take minutes. A later reconcile will find
// the snapshot in K3s's list, or the error in [lifecycle.Memory.Retries].
func (r *Reconciler) saveSnapshot(ctx context.Context, s *scope, name string, server *clusterv1.Machine) {
	memory := s.memory
	fail := func(err error) { memory.Retries.Add(failedSnapshotOperation, err.Error(), r.now()) }
	// The cache holds only labeled Secrets, so the user's S3 Secret is read from the API server.
	settings, err := snapshot.ReadSettings(ctx, r.APIReader, s.ControlPlane)
	save, saverErr := s.snapshotSaver(server)
	if err = cmp.Or(err, saverErr); err != nil {
		fail(err)
		return
	}
	r.event(s, corev1.EventTypeNormal, "SavingSnapshot", "Snapshot", "Saving etcd snapshot %s", name)
	memory.savingSnapshot.Store(true)
	memory.background.Go(func() {
		defer memory.savingSnapshot.Store(false)
		defer memory.snapshotSaves.Add(1)
		var saved string
		err := isolation.Recover(ctx, func() (err error) {
			saved, err = save(context.WithoutCancel(ctx), name, settings)
			return err
		})
		if err != nil {
			fail(err)
			return
		}
		memory.Retries.Forget(failedSnapshotOperation)
		memory.Retries.Add(savedSnapshotOperation+name, fmt.Sprintf("K3s saved %s, but does not list it yet", saved), r.now())
	})
}

// createMachine creates the planned Machine. If the server will initialize the cluster or restore a snapshot, it first confirms
// with the API server that the plan is not stale, because two such servers would form two separate clusters.
func (r *Reconciler) createMachine(ctx context.Context, s *scope, c *machines.Creation) error {
	if c.First {
		if own, foreign, err := s.List(ctx, r.APIReader); err != nil || len(own.Difference(s.Retired))+len(foreign) > 0 {
			return err
		}
	}
	if c.Snapshot != "" {
		live := &controlplanev1.KThreesControlPlane{}
		err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(s.ControlPlane), live)
		if err != nil || live.Annotations[controlplanev1.InitializedAnnotation] != s.ControlPlane.Annotations[controlplanev1.InitializedAnnotation] {
			return client.IgnoreNotFound(err)
		}
	}
	w := r.writer(s)
	w.SnapshotDefaults = s.snapshotDefaults()
	w.Encryption, _ = s.encryption()
	name := cmp.Or(c.Name, s.NewName())
	if err := w.Create(ctx, c, name, s.network()); err != nil {
		s.memory.Retries.Add(createMachineOperation, text.APIError(err), s.now)
		w.Event(name, corev1.EventTypeWarning, "FailedScaleUp", "Create", "Failed to create Machine %s: %v", name, err)
		return fmt.Errorf("creating Machine %s: %w", name, err)
	}
	s.memory.Retries.Forget(createMachineOperation)
	w.Event(name, corev1.EventTypeNormal, "ScalingUp", "Create", "Created Machine %s", name)
	return nil
}
