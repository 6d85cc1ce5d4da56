package machines

import (
	"context"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
)

// SetRetiredAside moves the retired servers from Machines to Retired.
func (g *Group) SetRetiredAside() {
	all := g.WithRetired()
	g.Retired = all.Filter(localvolume.IsRetired)
	g.Machines = all.Difference(g.Retired)
}

// WithRetired returns all Machines of the control plane. The caller must not change the result.
func (g *Group) WithRetired() collections.Machines {
	if len(g.Retired) == 0 {
		return g.Machines
	}
	all := maps.Clone(g.Machines)
	maps.Copy(all, g.Retired)
	return all
}

// Retire marks a deleted server that has left the cluster, and whose disk is kept.
func (w *Writer) Retire(ctx context.Context, machine *clusterv1.Machine) error {
	// A MachineHealthCheck would count the Machine as unhealthy, and might then refuse to remediate a different server.
	if err := w.annotate(ctx, machine, []string{controlplanev1.RetiredAnnotation, clusterv1.MachineSkipRemediationAnnotation}); err != nil {
		return fmt.Errorf("retiring Machine %s: %w", machine.Name, err)
	}
	w.Event(machine.Name, corev1.EventTypeNormal, "ServerRetired", "Delete",
		"Machine %s has left the control plane. Its disk is kept, because its local volumes wait for consent", machine.Name)
	return nil
}

// Recall undoes [Writer.Retire] and [Writer.Release] for a server that is an etcd member, so that its member is removed.
func (w *Writer) Recall(ctx context.Context, machine *clusterv1.Machine) error {
	if err := w.annotate(ctx, machine, []string{controlplanev1.PreTerminateHookAnnotation}, controlplanev1.RetiredAnnotation); err != nil {
		return fmt.Errorf("adding the pre-terminate hook to Machine %s: %w", machine.Name, err)
	}
	w.Event(machine.Name, corev1.EventTypeWarning, "ServerRejoined", "Delete", "The deleted Machine %s is an etcd member, so its member is "+
		"removed. If this repeats, stop and disable K3s on that machine", machine.Name)
	return nil
}

// protectDisk adds the hook for local volumes to a Machine that is about to be deleted. It is normally there already, but not just
// after the protection was turned on.
func (w *Writer) protectDisk(ctx context.Context, machine *clusterv1.Machine) error {
	hasHook := metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.DiskHookAnnotation)
	if hasHook || !localvolume.Protects(machine.Annotations) || !localvolume.NeedsConsent(machine) {
		return nil
	}
	if err := w.annotate(ctx, machine, []string{controlplanev1.DiskHookAnnotation}); err != nil {
		return fmt.Errorf("protecting the local volumes of Machine %s: %w", machine.Name, err)
	}
	return nil
}

// annotate adds empty annotations to a Machine, and removes others. A missing Machine is not an error.
func (w *Writer) annotate(ctx context.Context, machine *clusterv1.Machine, add []string, remove ...string) error {
	before := machine.DeepCopy()
	for _, key := range add {
		metav1.SetMetaDataAnnotation(&machine.ObjectMeta, key, "")
	}
	for _, key := range remove {
		delete(machine.Annotations, key)
	}
	if err := w.Client.Patch(ctx, machine, client.MergeFrom(before)); err != nil {
		return client.IgnoreNotFound(err)
	}
	w.Written(machine.ResourceVersion)
	return nil
}
