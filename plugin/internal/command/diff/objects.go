package diff

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/retry"
	clusterv1beta1 "sigs.k8s.io/cluster-api/api/core/v1beta1" //nolint:staticcheck // User manifests may still use the deprecated v1beta1.
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	coreconversion "sigs.k8s.io/cluster-api/core/webhooks/conversion"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

func newObjectDiff(source manifest.Object, before, after *unstructured.Unstructured) objectDiff {
	return objectDiff{
		Kind: source.Kind, Name: source.Name, Source: source.Source.String(), Replaced: []affectedMachine{},
		Changed: changedFields("spec", before.Object["spec"], after.Object["spec"]),
	}
}

// dryRun replaces the live object's spec with the manifest's spec in a server-side dry run. It returns the object before and
// after the update.
func (c *comparison) dryRun(ctx context.Context, wanted *unstructured.Unstructured) (before, after *unstructured.Unstructured, err error) {
	return c.dryRunWith(ctx, wanted, func(_, spec any) any { return spec })
}

// dryRunMerged merges the manifest's spec into the live spec in a server-side dry run, and returns the object before and after.
// Use it for objects whose controllers fill in spec fields, because fields that the manifest omits keep their live values.
func (c *comparison) dryRunMerged(ctx context.Context, wanted *unstructured.Unstructured) (before, after *unstructured.Unstructured, err error) {
	return c.dryRunWith(ctx, wanted, overlay)
}

func (c *comparison) dryRunWith(
	ctx context.Context, wanted *unstructured.Unstructured, combine func(live, wanted any) any,
) (before, after *unstructured.Unstructured, err error) {
	// Retry on conflict. A controller may update the object's status after the Get, which makes the dry-run Update fail.
	err = retry.RetryOnConflict(retry.DefaultRetry, func() error {
		before = &unstructured.Unstructured{}
		before.SetGroupVersionKind(wanted.GroupVersionKind())
		if err := c.Client.Get(ctx, client.ObjectKey{Namespace: c.Cluster.Namespace, Name: wanted.GetName()}, before); err != nil {
			return fmt.Errorf("reading %s %s: %w", wanted.GetKind(), wanted.GetName(), err)
		}
		after = before.DeepCopy()
		for key, value := range wanted.Object {
			// Also copy unexpected top-level fields from the manifest, so that the API server rejects them. This catches spec
			// fields that ended up at the top level because of wrong indentation.
			if key != "metadata" && key != "status" && key != "spec" {
				after.Object[key] = value
			}
		}
		after.Object["spec"] = combine(after.Object["spec"], wanted.Object["spec"])
		if err := c.Client.Update(ctx, after, client.DryRunAll, client.FieldValidation(metav1.FieldValidationStrict)); err != nil {
			return fmt.Errorf("the API server rejects the change to %s %s: %w", wanted.GetKind(), wanted.GetName(), manifest.Redact(err, wanted))
		}
		return nil
	})
	return before, after, err
}

// overlay returns the result of recursively merging two decoded JSON values. Fields in the second value override those in the
// first, and all other fields are kept. The arguments are not modified.
func overlay(live, wanted any) any {
	fields, isObject := live.(map[string]any)
	changes, stillObject := wanted.(map[string]any)
	switch {
	case wanted == nil:
		return live
	case !isObject || !stillObject:
		return wanted
	}
	merged := maps.Clone(fields)
	for key, value := range changes {
		merged[key] = overlay(fields[key], value)
	}
	return merged
}

// compareCluster compares the Cluster. A changed spec.controlPlaneRef is reported as replacing all servers.
func (c *comparison) compareCluster(ctx context.Context, source manifest.Object, wanted *unstructured.Unstructured) error {
	wanted, err := toCurrentVersion(ctx, wanted)
	if err != nil {
		return err
	}
	if topology, _, _ := unstructured.NestedFieldNoCopy(wanted.Object, "spec", "topology"); topology != nil {
		c.skipUndetermined(source, "the manifest adds spec.topology to the Cluster, and the effect of a ClusterClass on machines cannot be predicted")
		return nil
	}
	before, after, err := c.dryRunMerged(ctx, wanted)
	if target.LacksPermission(err) {
		// The user is not allowed to run a dry-run update of the Cluster. Merge the specs locally instead, so that changes to
		// controlPlaneRef and infrastructureRef are still detected.
		after, err = before.DeepCopy(), nil
		after.Object["spec"] = overlay(before.Object["spec"], wanted.Object["spec"])
	}
	if err != nil {
		return err
	}
	changed, err := target.AsCluster(after)
	if err != nil {
		return manifest.Redact(err, wanted)
	}
	o := newObjectDiff(source, before, after)
	if changed.Spec.ControlPlaneRef != c.Cluster.Spec.ControlPlaneRef {
		c.skipUndetermined(source, "spec.controlPlaneRef would change. The new control plane adopts the servers once "+c.KThrees().Name+" is deleted, "+
			"and replaces those that differ from its spec. To preview that, compare the spec under the existing name")
	}
	if live := c.Cluster.Spec.InfrastructureRef; live.IsDefined() && changed.Spec.InfrastructureRef != live {
		c.skipUndetermined(source, "spec.infrastructureRef would change. "+
			"Deleting the previous infrastructure object may delete the cluster's network and load balancer")
	}
	c.result.Objects = append(c.result.Objects, o)
	return nil
}

// compareTemplate compares a template that the cluster uses. Only a new template name replaces Machines; a change in place does not.
func (c *comparison) compareTemplate(ctx context.Context, source manifest.Object, wanted *unstructured.Unstructured) error {
	before, after, err := c.dryRun(ctx, wanted)
	switch {
	case apierrors.IsNotFound(err):
		c.skipNew(source, c.workerWarnings(wanted)...)
		return nil
	case target.LacksPermission(err):
		c.skip(source, "you lack permission to read or update the template. "+
			"This does not affect the result, because editing a template never replaces existing machines")
		return nil
	case err != nil:
		return err
	}
	o := newObjectDiff(source, before, after)
	if len(o.Changed) > 0 {
		o.Warnings = []string{"editing an existing template affects only new machines. To replace the existing machines, give the template a new name"}
	}
	o.Ignored = c.workerWarnings(after)
	c.result.Objects = append(c.result.Objects, o)
	return nil
}

// workerWarnings returns the problems in a KThreesConfigTemplate's effective configuration. It returns nil for other kinds, and for a
// template that cannot be decoded, which the API server rejects anyway.
func (c *comparison) workerWarnings(object *unstructured.Unstructured) []string {
	if object.GetKind() != bootstrapv1.KThreesConfigKind+"Template" {
		return nil
	}
	spec, err := target.SpecOf[bootstrapv1.KThreesConfigSpec](object)
	if err != nil {
		return nil
	}
	versions := c.workerVersions[object.GetName()]
	if len(versions) == 0 {
		versions = []string{c.KThrees().Spec.Version}
	}
	warnings := sets.New[string]()
	for _, version := range versions {
		warnings.Insert(speccheck.Worker(spec, nil, version, c.ControlPlane.ServerSpec()).All()...)
	}
	return sets.List(warnings)
}

// checkWorkers returns the problems of a MachineDeployment's live bootstrap template in the MachineDeployment's version. For a
// template in the input, it only records the version.
func (c *comparison) checkWorkers(ctx context.Context, machine *clusterv1.MachineSpec) ([]string, error) {
	ref, version := machine.Bootstrap.ConfigRef, cmp.Or(machine.Version, c.KThrees().Spec.Version)
	if c.given.Has(refTo(ref)) {
		c.workerVersions[ref.Name] = append(c.workerVersions[ref.Name], version)
		return nil, nil
	}
	spec, err := c.BootstrapSpec(ctx, ref)
	if spec == nil {
		return nil, err
	}
	return speccheck.Worker(spec, nil, version, c.ControlPlane.ServerSpec()).All(), err
}

// compareUnpredictable compares an object whose own controller decides whether a change replaces Machines, such as a MachinePool.
// If any field changes, the effect is reported as undetermined.
func (c *comparison) compareUnpredictable(ctx context.Context, source manifest.Object, wanted *unstructured.Unstructured) error {
	before, after, err := c.dryRunMerged(ctx, wanted)
	if apierrors.IsNotFound(err) {
		c.skipNew(source)
		return nil
	} else if err != nil {
		return err
	}
	o := newObjectDiff(source, before, after)
	if len(o.Changed) > 0 {
		c.skipUndetermined(source, "cannot predict whether changes to this kind replace machines. Changed fields: "+strings.Join(o.Changed, ", "))
	}
	c.result.Objects = append(c.result.Objects, o)
	return nil
}

// useTemplates marks the referenced templates as used by the cluster. It returns a warning for each template that exists neither
// in the input manifests nor in the management cluster.
func (c *comparison) useTemplates(ctx context.Context, refs ...clusterv1.ContractVersionedObjectReference) (warnings []string, err error) {
	for _, ref := range slices.DeleteFunc(refs, func(ref clusterv1.ContractVersionedObjectReference) bool { return !ref.IsDefined() }) {
		if c.templates.Insert(refTo(ref)); c.given.Has(refTo(ref)) {
			continue
		}
		switch _, err := c.GetReferenced(ctx, ref); {
		case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
			warnings = append(warnings, fmt.Sprintf("%s %s does not exist and is not in the input. No machine can be created until it exists", ref.Kind, ref.Name))
		case apierrors.IsForbidden(err):
			warnings = append(warnings, fmt.Sprintf("cannot check that %s %s exists, because you lack permission to read it", ref.Kind, ref.Name))
		case err != nil:
			return nil, err
		}
	}
	return warnings, nil
}

// toCurrentVersion converts a Cluster or a MachineDeployment from v1beta1, as Cluster API's webhook does.
func toCurrentVersion(ctx context.Context, object *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	switch {
	case object.GetAPIVersion() == clusterv1.GroupVersion.String():
		return object, nil
	case object.GetAPIVersion() != clusterv1beta1.GroupVersion.String():
		return nil, fmt.Errorf("%s %s uses the unsupported API version %s: convert it to %s",
			object.GetKind(), object.GetName(), object.GetAPIVersion(), clusterv1.GroupVersion)
	case target.IsCluster(object):
		return convertCore(ctx, object, coreconversion.ConvertClusterV1Beta1ToHub)
	}
	return convertCore(ctx, object, coreconversion.ConvertMachineDeploymentV1Beta1ToHub)
}

func convertCore[Old, New any](
	ctx context.Context, object *unstructured.Unstructured, convert func(context.Context, *Old, *New) error,
) (*unstructured.Unstructured, error) {
	old, current := new(Old), new(New)
	if err := decodeStrictly(object, old); err != nil {
		return nil, err
	}
	if err := convert(ctx, old, current); err != nil {
		return nil, fmt.Errorf("converting %s %s: %w", object.GetKind(), object.GetName(), manifest.Redact(err, object))
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(current)
	if err != nil {
		return nil, fmt.Errorf("encoding %s %s: %w", object.GetKind(), object.GetName(), err)
	}
	converted := &unstructured.Unstructured{Object: fields}
	converted.SetAPIVersion(clusterv1.GroupVersion.String())
	converted.SetKind(object.GetKind())
	return converted, nil
}

// decodeStrictly decodes a manifest into its Go type, and rejects unknown fields.
func decodeStrictly[T any](object *unstructured.Unstructured, into *T) error {
	if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(object.Object, into, true); err != nil {
		return fmt.Errorf("decoding %s %s: %w", object.GetKind(), object.GetName(), manifest.Redact(err, object))
	}
	return nil
}
