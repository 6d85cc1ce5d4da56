package diff

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/core/reconcilers/machinedeployment/mdutil"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/conversion"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/outdated"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// compareControlPlane uses the operator's own code to find the servers that do not match the changed control plane.
func (c *comparison) compareControlPlane(ctx context.Context, source manifest.Object, wanted *unstructured.Unstructured) error {
	before, after, err := c.dryRun(ctx, wanted)
	if err != nil {
		return err
	}
	o := newObjectDiff(source, before, after)
	o.Deleted = removedReplicas(wanted, before, after)
	changed, err := asControlPlane(after)
	if err != nil {
		return manifest.Redact(err, after)
	}
	spec := &changed.Spec
	machines, err := c.Machines(ctx, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	if err != nil {
		return err
	}
	if o.Ignored, err = c.checkServerSpec(ctx, spec, machines); err != nil {
		return err
	}
	o.TokenRotation = tokenRotationEffect(c.KThrees(), changed, c.now)
	compare := c.compareRollingUpdate
	if spec.Rollout.Strategy.Type == controlplanev1.InPlace {
		compare = c.compareInPlace
	}
	if err := compare(ctx, &o, changed, machines); err != nil {
		return err
	}
	return c.addWithTemplates(ctx, o, spec.MachineTemplate.Spec.InfrastructureRef)
}

// compareRollingUpdate records which servers the RollingUpdate strategy of the changed control plane would replace.
func (c *comparison) compareRollingUpdate(ctx context.Context, o *objectDiff, changed *controlplanev1.KThreesControlPlane, servers []clusterv1.Machine) error {
	ofAll := c.requests(changed, servers)
	for i := range servers {
		server, err := c.ReadServer(ctx, &servers[i])
		if err != nil {
			return err
		}
		o.replace(&servers[i], append(outdated.Reasons(&changed.Spec, server, c.now), ofAll...))
	}
	return nil
}

func asControlPlane(object *unstructured.Unstructured) (*controlplanev1.KThreesControlPlane, error) {
	converted, err := conversion.Convert(object, controlplanev1.GroupVersion.Version)
	if err != nil {
		return nil, err
	}
	controlPlane := &controlplanev1.KThreesControlPlane{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(converted.Object, controlPlane); err != nil {
		return nil, fmt.Errorf("decoding the changed %s: %w", object.GetKind(), err)
	}
	return controlPlane, nil
}

// checkServerSpec runs the operator's validation on the changed control plane spec. It returns the warnings that the SpecValid
// condition would show, or an error if the operator would reject the spec.
func (c *comparison) checkServerSpec(ctx context.Context, spec *controlplanev1.KThreesControlPlaneSpec, servers []clusterv1.Machine) ([]string, error) {
	machines, configs := collections.New(), map[string]*bootstrapv1.KThreesConfig{}
	specs := []*bootstrapv1.KThreesConfigSpec{&spec.KThreesConfigSpec}
	for i := range servers {
		config := &bootstrapv1.KThreesConfig{}
		if err := c.GetConverted(ctx, servers[i].Spec.Bootstrap.ConfigRef, config); apierrors.IsNotFound(err) {
			continue
		} else if err != nil {
			return nil, err
		}
		machines.Insert(&servers[i])
		configs[servers[i].Name], specs = config, append(specs, &config.Spec)
	}
	dropIns, err := speccheck.ReadDropIns(ctx, c.Cluster.Namespace, specs, c.Client)
	var unread []string
	if target.LacksPermission(err) {
		unread = []string{"files: K3s configuration files whose content comes from a Secret were not checked, because you lack permission to read the Secrets"}
	} else if err != nil {
		return nil, err
	}
	encrypted, _ := encryption.RecordOf(c.KThrees())
	changed := &controlplanev1.KThreesControlPlane{ObjectMeta: c.KThrees().ObjectMeta, Spec: *spec}
	result := speccheck.Check(speccheck.Input{
		Spec: &spec.KThreesConfigSpec, Version: spec.Version, Cluster: c.Cluster, Network: c.KThrees().Status.InheritedNetwork,
		Servers: speccheck.JoinedServers(machines, configs), DropIns: dropIns, TemplateKind: spec.MachineTemplate.Spec.InfrastructureRef.Kind,
		Replicas: ptr.Deref(spec.Replicas, 1), Encryption: encrypted, Restores: initialization.RequestedRestore(changed) != nil,
	})
	if len(result.Errors) > 0 {
		return nil, fmt.Errorf("the operator would reject the change to %s %s: %s", controlPlaneKind.Kind, c.KThrees().Name, strings.Join(result.Errors, "; "))
	}
	return append(result.Warnings, unread...), nil
}

// compareDeployment uses Cluster API's own code to find out whether a MachineDeployment replaces its machines.
func (c *comparison) compareDeployment(ctx context.Context, source manifest.Object, wanted *unstructured.Unstructured) error {
	wanted, err := toCurrentVersion(ctx, wanted)
	if err != nil {
		return err
	}
	before, after, err := c.dryRun(ctx, wanted)
	if apierrors.IsNotFound(err) {
		return c.skipNewDeployment(ctx, source, wanted)
	} else if err != nil {
		return err
	}
	o := newObjectDiff(source, before, after)
	o.Deleted = removedReplicas(wanted, before, after)
	var old, changed clusterv1.MachineDeployment
	converter := runtime.DefaultUnstructuredConverter
	if err := errors.Join(converter.FromUnstructured(before.Object, &old), converter.FromUnstructured(after.Object, &changed)); err != nil {
		return fmt.Errorf("decoding MachineDeployment %s: %w", o.Name, manifest.Redact(err, after))
	}
	_, result := mdutil.MachineTemplateUpToDate(&old.Spec.Template, &changed.Spec.Template)
	rolloutAfter := collections.ShouldRolloutAfter(&metav1.Time{Time: c.now}, changed.Spec.Rollout.After)
	machines, err := c.Machines(ctx, client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: o.Name})
	if err != nil {
		return err
	}
	onlyVersion := len(result.ConditionMessages) == 1 && old.Spec.Template.Spec.Version != changed.Spec.Template.Spec.Version
	for i := range machines {
		reasons := result.ConditionMessages
		if rolloutAfter(&machines[i]) {
			onlyVersion = false
			reasons = append(slices.Clone(reasons), "the Machine was created before spec.rollout.after")
		}
		o.replace(&machines[i], reasons)
	}
	if o.Ignored, err = c.checkWorkers(ctx, &changed.Spec.Template.Spec); err != nil {
		return err
	}
	o.MayUpdateInPlace = onlyVersion && len(o.Replaced) > 0 && c.mayUpdateWorkersInPlace(ctx, &changed)
	return c.addWithTemplates(ctx, o, changed.Spec.Template.Spec.InfrastructureRef, changed.Spec.Template.Spec.Bootstrap.ConfigRef)
}

// skipNewDeployment skips a MachineDeployment that does not exist yet, and warns about its missing templates.
func (c *comparison) skipNewDeployment(ctx context.Context, source manifest.Object, wanted *unstructured.Unstructured) error {
	deployment := &clusterv1.MachineDeployment{}
	if err := decodeStrictly(wanted, deployment); err != nil {
		return err
	}
	warnings, err := c.useTemplates(ctx, deployment.Spec.Template.Spec.InfrastructureRef, deployment.Spec.Template.Spec.Bootstrap.ConfigRef)
	if err != nil {
		return err
	}
	problems, err := c.checkWorkers(ctx, &deployment.Spec.Template.Spec)
	c.skipNew(source, append(warnings, problems...)...)
	return err
}

func (c *comparison) addWithTemplates(ctx context.Context, o objectDiff, templates ...clusterv1.ContractVersionedObjectReference) (err error) {
	o.Warnings, err = c.useTemplates(ctx, templates...)
	if len(o.Replaced) > 0 || o.Deleted > 0 {
		o.Warnings = append(o.Warnings, c.VolumeWarnings(ctx, o.mayRemove)...)
	}
	c.result.Objects = append(c.result.Objects, o)
	return err
}

// removedReplicas returns how many replicas the manifest would remove. It returns 0 if the manifest omits spec.replicas, because
// applying it would keep the live value.
func removedReplicas(wanted, before, after *unstructured.Unstructured) int64 {
	if _, given, _ := unstructured.NestedFieldNoCopy(wanted.Object, "spec", "replicas"); !given {
		return 0
	}
	replicas, _, _ := unstructured.NestedInt64(before.Object, "spec", "replicas")
	fewer, _, _ := unstructured.NestedInt64(after.Object, "spec", "replicas")
	return max(0, replicas-fewer)
}
