package machines

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"
	capicontrollerutil "sigs.k8s.io/cluster-api/util/controller"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Writer creates, updates and deletes the objects of a Group.
type Writer struct {
	Desired

	Client    client.Client
	APIReader client.Reader
	Deleter   capicontrollerutil.ClientWithDeleteResponse
	Recorder  events.EventRecorder

	// SnapshotDefaults is the folder and the retention in the bucket that [Writer.Create] gives a server.
	SnapshotDefaults k3s.SnapshotDefaults

	// Encryption is the default that [Writer.Create] writes into a server's KThreesConfig.
	Encryption encryption.Record

	// Written is called after a Machine is created, deleted or given a new version, with the resourceVersion of that write.
	Written func(resourceVersion string)
}

// Event records an event about a Machine on the control plane. The Machine need not exist. It is set as the event's related
// object, because client-go would otherwise merge the events for different Machines and keep only the first message.
func (w *Writer) Event(machine, eventType, reason, action, format string, args ...any) {
	related := &corev1.ObjectReference{APIVersion: clusterv1.GroupVersion.String(), Kind: "Machine", Namespace: w.ControlPlane.Namespace, Name: machine}
	w.Recorder.Eventf(w.ControlPlane, related, eventType, reason, action, format, args...)
}

// Create creates a server's infrastructure machine, KThreesConfig and Machine, all with the same name. It does not clean up after
// an error, because a request that returned an error may still have succeeded. [Writer.DeleteUnclaimed] deletes any leftovers
// later.
func (w *Writer) Create(ctx context.Context, c *Creation, name string, network clusternetwork.Network) error {
	if err := w.keepLastServersUndrained(ctx); err != nil {
		return err
	}
	infra, err := w.createInfraMachine(ctx, name)
	if err != nil {
		return err
	}
	config := w.Config(c, name, network)
	config.Spec = *w.Encryption.Apply(&config.Spec)
	w.SnapshotDefaults.Annotate(config)
	if err := w.Client.Create(ctx, config, client.FieldOwner(fieldManager)); err != nil {
		return fmt.Errorf("creating KThreesConfig %s: %w", name, err)
	}
	if !rendered.Equal(&config.Spec, w.Encryption.Apply(&w.ControlPlane.Spec.KThreesConfigSpec), w.ControlPlane.Spec.Version) {
		return errors.New("an admission policy modifies the spec of new KThreesConfigs, which would cause an endless rollout: " +
			"apply the policy to the KThreesControlPlane instead")
	}
	config.SetGroupVersionKind(bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind))
	if err := errors.Join(w.applyMetadata(ctx, config), w.applyMetadata(ctx, infra)); err != nil {
		return err
	}
	machine := w.Machine(w.builder().Machine(name, infra.GroupVersionKind().GroupKind()))
	machine.Spec.FailureDomain = c.FailureDomain
	if err := w.applyMachine(ctx, machine); err != nil {
		return err
	}
	w.Written(machine.ResourceVersion)
	return nil
}

// keepLastServersUndrained excludes the held Machines from the drain if no other server exists. Cluster API skips that drain only if it
// sees the deletion before the replacement's Machine. In a cluster that manages itself, the drain would stop the providers for good.
func (w *Writer) keepLastServersUndrained(ctx context.Context) error {
	if len(w.Active()) > 0 {
		return nil
	}
	for _, machine := range w.Deleting().Filter(etcd.HasHook).SortedByCreationTimestamp() {
		if metav1.HasAnnotation(machine.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation) {
			continue
		}
		changed := machine.DeepCopy()
		metav1.SetMetaDataAnnotation(&changed.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation, "")
		// Without a drain, no volume is detached.
		metav1.SetMetaDataAnnotation(&changed.ObjectMeta, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation, "")
		if err := w.Client.Patch(ctx, changed, client.MergeFrom(machine)); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("excluding Machine %s from the drain: %w", machine.Name, err)
		}
	}
	return nil
}

func (w *Writer) createInfraMachine(ctx context.Context, name string) (*unstructured.Unstructured, error) {
	infra, err := external.GenerateTemplate(&external.GenerateTemplateInput{
		Template: w.Template.DeepCopy(),
		TemplateRef: &corev1.ObjectReference{
			APIVersion: w.Template.GetAPIVersion(), Kind: w.Template.GetKind(),
			Namespace: w.Template.GetNamespace(), Name: w.Template.GetName(),
		},
		Namespace:   w.ControlPlane.Namespace,
		Name:        name,
		ClusterName: w.Cluster.Name,
		OwnerRef:    new(ownerReference(w.ControlPlane)),
		Labels:      w.Labels(),
	})
	if err != nil {
		return nil, fmt.Errorf("generating an infrastructure machine from %s %s: %w", w.Template.GetKind(), w.Template.GetName(), err)
	}
	if err := w.Client.Create(ctx, infra, client.FieldOwner(fieldManager)); err != nil {
		return nil, fmt.Errorf("creating %s %s: %w", infra.GetKind(), name, WithRoleAdvice(err, infra.GroupVersionKind().Group))
	}
	return infra, nil
}

// DryRunConfig validates the KThreesConfig of a new server with a dry-run create request, and returns the API server's error.
func (w *Writer) DryRunConfig(ctx context.Context, network clusternetwork.Network) error {
	// Use a fixed name instead of a generated one. Errors include the name and are shown in a condition, whose message must stay
	// the same between reconciles.
	config := w.Config(&Creation{}, w.ControlPlane.Name, network)
	config.Labels = w.machineLabels()
	config.Annotations = copyMap(w.ControlPlane.Spec.MachineTemplate.ObjectMeta.Annotations)
	return w.Client.Create(ctx, config, client.DryRunAll, client.FieldOwner(fieldManager))
}

// AssignRole annotates a Machine's KThreesConfig with its bootstrap role, such as init or join. The bootstrap provider does not
// generate bootstrap data until the role is set.
func (w *Writer) AssignRole(ctx context.Context, machine *clusterv1.Machine, role string) error {
	before := w.Configs[machine.Name]
	config := before.DeepCopy()
	metav1.SetMetaDataAnnotation(&config.ObjectMeta, bootstrapv1.BootstrapRoleAnnotation, role)
	if err := w.Client.Patch(ctx, config, client.MergeFrom(before)); err != nil {
		return fmt.Errorf("assigning role %s to KThreesConfig %s: %w", role, config.Name, err)
	}
	return nil
}

// Delete deletes a Machine and records an event with the given reason and explanation. The pre-terminate hook keeps the
// server running until [Writer.Release] is called.
func (w *Writer) Delete(ctx context.Context, machine *clusterv1.Machine, reason, explanation string) error {
	if err := w.protectDisk(ctx, machine); err != nil {
		return err
	}
	deleted, err := w.Deleter.Delete(ctx, machine)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("deleting Machine %s: %w", machine.Name, err)
	}
	if deleted != nil {
		w.Written(deleted.GetResourceVersion())
	}
	w.Event(machine.Name, corev1.EventTypeNormal, reason, "Delete", "Deleting Machine %s %s", machine.Name, explanation)
	return nil
}

// Release removes the pre-terminate hook from a Machine, so that Cluster API can delete its infrastructure.
func (w *Writer) Release(ctx context.Context, machine *clusterv1.Machine) error {
	if !etcd.HasHook(machine) {
		return nil
	}
	before := machine.DeepCopy()
	etcd.RemoveHook(machine)
	if err := w.Client.Patch(ctx, machine, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("removing the pre-terminate hook of Machine %s: %w", machine.Name, err)
	}
	w.Event(machine.Name, corev1.EventTypeNormal, "ServerReleased", "Delete", "Removed the etcd pre-terminate hook from Machine %s", machine.Name)
	return nil
}

// Discard deletes a Machine that is not part of the restored cluster. It skips the drain and the removal of the etcd member. An
// existing host keeps its local volumes.
func (w *Writer) Discard(ctx context.Context, machine *clusterv1.Machine) error {
	if localvolume.SurviveRestore(machine) && !localvolume.StayOnHost(machine) {
		if err := w.annotate(ctx, machine, []string{infrav1.KeepVolumesAnnotation}); err != nil {
			return fmt.Errorf("recording that the host of Machine %s keeps its local volumes: %w", machine.Name, err)
		}
	}
	if !machine.DeletionTimestamp.IsZero() && !etcd.HasHook(machine) {
		return nil
	}
	if w.sharesNodeWithRestoredServer(machine) {
		// The restored server has the same Node name as this Machine. Clear the nodeRef, or Cluster API would delete the restored
		// server's Node along with the Machine.
		withNode := machine.DeepCopy()
		machine.Status.NodeRef = clusterv1.MachineNodeReference{}
		if err := w.Client.Status().Patch(ctx, machine, client.MergeFrom(withNode)); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("removing the nodeRef of Machine %s: %w", machine.Name, err)
		}
	}
	before := machine.DeepCopy()
	etcd.RemoveHook(machine)
	metav1.SetMetaDataAnnotation(&machine.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation, "")
	metav1.SetMetaDataAnnotation(&machine.ObjectMeta, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation, "")
	if err := w.Client.Patch(ctx, machine, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("removing the pre-terminate hook of Machine %s: %w", machine.Name, err)
	}
	if !machine.DeletionTimestamp.IsZero() {
		return nil
	}
	return w.Delete(ctx, machine, "Restoring", "because it is not part of the restored cluster")
}

// sharesNodeWithRestoredServer reports whether the server that restores a snapshot reuses the Node name of the given old Machine.
func (d *Desired) sharesNodeWithRestoredServer(machine *clusterv1.Machine) bool {
	restored := d.Machines[d.Record.Machine]
	if !d.Record.Restores() || restored == nil || machine.Name == restored.Name || !machine.Status.NodeRef.IsDefined() {
		return false
	}
	member := d.Etcd.MemberOf(restored)
	return member != nil && etcd.NodeNameOf(member) == machine.Status.NodeRef.Name
}
