package setup

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/cluster-api/controllers/crdmigrator"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/conversion"
	"github.com/capk3s/capk3s/internal/eventlog"
	"github.com/capk3s/capk3s/internal/legacy/v1beta3"
)

// addFunc is a function that registers controllers with the manager.
type addFunc func(context.Context, ctrl.Manager, *options) error

// addVersions sets up support for older API versions: the conversion webhook and the storage version migration. It calls
// addOthers to register the remaining controllers once they can safely start.
//
// This operator and cluster-api-k3s each have an API version named v1beta3, with incompatible schemas. The operator cannot
// convert the v1beta3 objects of cluster-api-k3s. While any such object exists, the migration and the controllers do not start.
func addVersions(ctx context.Context, mgr ctrl.Manager, o *options, addOthers addFunc) error {
	if err := addWebhook(mgr, o); err != nil {
		return err
	}
	addAll := func() error {
		if err := addMigration(ctx, mgr, o); err != nil {
			return err
		}
		return addOthers(ctx, mgr, o)
	}
	kinds, err := v1beta3.StoredKinds(ctx, mgr.GetAPIReader(), usedKinds(o)...)
	if err != nil {
		return err
	}
	if len(kinds) == 0 {
		return addAll()
	}
	// Objects stored as v1beta3 may use the incompatible API of cluster-api-k3s. Reading them to find out requires the conversion
	// webhook, so defer the check until the manager has started.
	recorder := eventlog.Recorder(mgr.GetEventRecorder("crdmigrator"), mgr.GetLogger())
	guard := &v1beta3.Guard{Reader: mgr.GetAPIReader(), Recorder: recorder, Kinds: kinds, Namespace: o.namespace}
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		if guard.Wait(ctx) != nil {
			return nil //nolint:nilerr // The manager is stopping.
		}
		return addAll()
	}))
}

// usedKinds returns the KThrees kinds that the controllers enabled by --controllers read or migrate.
func usedKinds(o *options) []schema.GroupKind {
	kinds := []schema.GroupKind{{Group: bootstrapv1.GroupVersion.Group, Kind: bootstrapv1.KThreesConfigKind}}
	if o.runs(bootstrapControllers) {
		kinds = append(kinds, schema.GroupKind{Group: bootstrapv1.GroupVersion.Group, Kind: "KThreesConfigTemplate"})
	}
	if o.runs(controlPlaneControllers) {
		kinds = append(kinds,
			schema.GroupKind{Group: controlplanev1.GroupVersion.Group, Kind: controlplanev1.KThreesControlPlaneKind},
			schema.GroupKind{Group: controlplanev1.GroupVersion.Group, Kind: "KThreesControlPlaneTemplate"})
	}
	return kinds
}

// addWebhook registers the conversion webhook and its readiness check, unless --webhook-port is 0.
func addWebhook(mgr ctrl.Manager, o *options) error {
	if o.webhookPort == 0 {
		return nil
	}
	server := mgr.GetWebhookServer()
	server.Register(conversion.Path, conversion.Webhook())
	// Keep the Pod unready until the webhook has started, so that the Service sends it no conversion requests before then.
	if err := mgr.AddReadyzCheck("webhook", server.StartedChecker()); err != nil {
		return fmt.Errorf("adding the webhook's probe: %w", err)
	}
	return nil
}

// addMigration adds the controller that migrates stored objects to the current API version. It does nothing if the conversion
// webhook is disabled.
func addMigration(ctx context.Context, mgr ctrl.Manager, o *options) error {
	if o.webhookPort == 0 {
		return nil
	}
	// Migrate objects by patching their status subresource, if they have one. Patching the object itself could fail, because an
	// old spec may not pass the current API version's validation.
	byStatus := crdmigrator.ByObjectConfig{UseStatusForStorageVersionMigration: true}
	kinds := map[client.Object]crdmigrator.ByObjectConfig{}
	if o.runs(bootstrapControllers) {
		kinds[&bootstrapv1.KThreesConfig{}], kinds[&bootstrapv1.KThreesConfigTemplate{}] = byStatus, crdmigrator.ByObjectConfig{}
	}
	if o.runs(controlPlaneControllers) {
		kinds[&controlplanev1.KThreesControlPlane{}], kinds[&controlplanev1.KThreesControlPlaneTemplate{}] = byStatus, crdmigrator.ByObjectConfig{}
	}
	migrator := &crdmigrator.CRDMigrator{
		Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), Config: kinds, SkipCRDMigrationPhases: o.skippedMigrationPhases,
	}
	if err := migrator.SetupWithManager(ctx, mgr, controller.Options{MaxConcurrentReconciles: 1}); err != nil {
		return fmt.Errorf("adding the migration of stored objects: %w", err)
	}
	return nil
}

// parsePhase parses an item of --skip-crd-migration-phases. Like cluster-api-k3s, it accepts spaces around the item.
func parsePhase(text string) (crdmigrator.Phase, error) {
	storage, cleanup := crdmigrator.StorageVersionMigrationPhase, crdmigrator.CleanupManagedFieldsPhase
	phase := crdmigrator.Phase(strings.TrimSpace(text))
	if phase != storage && phase != cleanup {
		return "", fmt.Errorf("%q is not a phase: use %s or %s", text, storage, cleanup)
	}
	return phase, nil
}
