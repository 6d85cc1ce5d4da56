package machines

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
)

// Reflects reports whether [Writer.Commit] has written an in-place update to a Machine and its KThreesConfig.
func (g *Group) Reflects(machine *clusterv1.Machine, update inplace.Record) bool {
	config := g.Configs[machine.Name]
	configUpdated := config == nil || config.Annotations[controlplanev1.LastInPlaceUpdateAnnotation] == update.ID
	return machineReflects(machine, update) && configUpdated
}

func machineReflects(machine *clusterv1.Machine, update inplace.Record) bool {
	return machine.Spec.Version == update.Version && !inplace.LastStart(machine).Before(update.RestartedAfter.Time)
}

// Commit writes the settings and the certificate expiry of an in-place update to a Machine's KThreesConfig, and then the version and
// a requested restart to the Machine. The bootstrap data is not generated again.
func (w *Writer) Commit(ctx context.Context, machine *clusterv1.Machine, update inplace.Record) error {
	if before := w.Configs[machine.Name]; before != nil && before.Annotations[controlplanev1.LastInPlaceUpdateAnnotation] != update.ID {
		config := before.DeepCopy()
		metav1.SetMetaDataAnnotation(&config.ObjectMeta, controlplanev1.LastInPlaceUpdateAnnotation, update.ID)
		if expiry := update.CertificatesExpiry; !expiry.IsZero() {
			config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation] = expiry.UTC().Format(time.RFC3339)
		}
		if update.Settings != nil {
			config.Spec = *update.Settings.Apply(&config.Spec).DeepCopy()
			if defaults := update.Settings.SnapshotDefaults; defaults != nil {
				defaults.Annotate(config)
			}
		}
		if err := w.Client.Patch(ctx, config, client.MergeFrom(before)); err != nil {
			return fmt.Errorf("writing the in-place update to KThreesConfig %s: %w", config.Name, err)
		}
	}
	if machineReflects(machine, update) {
		return nil
	}
	desired := w.Machine(machine)
	desired.Spec.Version = update.Version
	if after := update.RestartedAfter; !after.IsZero() {
		desired.Annotations[controlplanev1.RestartedAfterAnnotation] = after.UTC().Format(time.RFC3339)
	}
	if err := w.applyMachine(ctx, desired); err != nil {
		return err
	}
	*machine = *desired
	// A later apply from a stale cache would write the previous version again.
	w.Written(machine.ResourceVersion)
	return nil
}

// RestartingWorkers returns the workers on which an in-place update may be restarting K3s.
func (g *Group) RestartingWorkers(ctx context.Context, reader client.Reader, now time.Time) (collections.Machines, error) {
	all, err := g.listAll(ctx, reader)
	if err != nil {
		return nil, err
	}
	return all.Difference(g.WithRetired()).Filter(collections.ActiveMachines, func(machine *clusterv1.Machine) bool {
		return inplace.Parse(machine.Annotations[controlplanev1.InPlaceUpdateAnnotation]).Exclusive(now)
	}), nil
}
