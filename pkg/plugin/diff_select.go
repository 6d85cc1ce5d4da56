package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/manifest"
)

var (
	clusterKind      = clusterv1.GroupVersion.WithKind(clusterv1.ClusterKind).GroupKind()
	controlPlaneKind = controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesControlPlaneKind).GroupKind()
	deploymentKind   = clusterv1.GroupVersion.WithKind("MachineDeployment").GroupKind()
	poolKind         = clusterv1.GroupVersion.WithKind("MachinePool").GroupKind()
)

// objectRef names an object in the cluster's namespace.
type objectRef struct {
	kind schema.GroupKind
	name string
}

func refOf(o manifest.Object) objectRef { return objectRef{o.GroupVersionKind().GroupKind(), o.Name} }

func refTo(ref clusterv1.ContractVersionedObjectReference) objectRef {
	return objectRef{ref.GroupKind(), ref.Name}
}

// comparison decides for each object of the input whether it is compared or skipped.
type comparison struct {
	*clusterScope
	now    time.Time
	result *specDiff

	// given holds the input objects that are in the cluster's namespace.
	given sets.Set[objectRef]

	// workers are the cluster's live MachineDeployments and MachinePools.
	workers []objectRef

	// templates holds the templates that the control plane and the MachineDeployments use, before or after the change.
	templates sets.Set[objectRef]

	// poolParts are the bootstrap and infrastructure objects of the cluster's MachinePools.
	poolParts sets.Set[objectRef]

	// claimed maps each control plane to the name of the Cluster that references it. The input takes precedence over the live Clusters.
	claimed map[objectRef]string

	// served caches whether the API server serves a kind, because each lookup of an unknown kind repeats API discovery.
	served map[schema.GroupVersionKind]bool
}

// diff compares the manifests with the cluster. It returns an error if the change would be rejected, or if no object could be compared.
func (s *clusterScope) diff(ctx context.Context, manifests *manifest.Set, inputName string, now time.Time) (*specDiff, error) {
	if s.cluster.Spec.Topology.IsDefined() {
		return nil, fmt.Errorf("nothing was compared: Cluster %s has a topology, so its ClusterClass determines its machines. "+
			"Try the change on a test cluster of the same ClusterClass", s.cluster.Name)
	}
	c := &comparison{
		clusterScope: s, now: now, given: sets.New[objectRef](), templates: sets.New[objectRef](), poolParts: sets.New[objectRef](),
		claimed: map[objectRef]string{}, served: map[schema.GroupVersionKind]bool{},
		result: &specDiff{Namespace: s.cluster.Namespace, Cluster: s.cluster.Name, Skipped: []skippedObject{}},
	}
	if err := c.readLive(ctx); err != nil {
		return nil, err
	}
	if err := c.indexInput(manifests.Objects); err != nil {
		return nil, err
	}
	// Compare the control plane and the MachineDeployments first, because they determine which templates the second pass compares.
	for _, ownsMachines := range []bool{true, false} {
		for _, o := range manifests.Objects {
			if kind := refOf(o).kind; ownsMachines != (kind == controlPlaneKind || kind == deploymentKind) {
				continue
			}
			if err := c.handle(ctx, o); err != nil {
				return nil, fmt.Errorf("%s: %w", o.Source, err)
			}
		}
	}
	c.skipUnread(manifests.Unread)
	if len(c.result.Objects) == 0 {
		return nil, c.nothingCompared(inputName)
	}
	for _, missing := range c.notGiven(append([]objectRef{{controlPlaneKind, s.controlPlane.Name}}, c.workers...)) {
		c.result.Skipped = append(c.result.Skipped, skippedObject{
			Kind: missing.kind.Kind, Name: missing.name, Reason: "it is not in the input. If your tool prunes it, its machines are deleted",
		})
	}
	return c.result, nil
}

func (c *comparison) nothingCompared(inputName string) error {
	err := fmt.Errorf("there is neither %s %s nor a MachineDeployment of Cluster %s for namespace %s in %s",
		controlPlaneKind.Kind, c.controlPlane.Name, c.cluster.Name, c.cluster.Namespace, inputName)
	if len(c.result.Skipped) > 0 {
		return fmt.Errorf("%w. Not compared: %s", err, summarize(c.result.Skipped))
	}
	return err
}

// readLive records the cluster's live workers and the objects that they reference. Kinds that the user cannot list are skipped.
func (c *comparison) readLive(ctx context.Context) error {
	clusters, deployments, pools := &clusterv1.ClusterList{}, &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}
	for _, list := range []struct {
		kind schema.GroupKind
		into client.ObjectList
	}{{clusterKind, clusters}, {deploymentKind, deployments}, {poolKind, pools}} {
		switch err := c.client.List(ctx, list.into, client.InNamespace(c.cluster.Namespace)); {
		case apierrors.IsForbidden(err):
			c.result.Skipped = append(c.result.Skipped, skippedObject{Kind: list.kind.Kind, Reason: "you lack permission to list this kind, so a renamed or removed object is not detected"})
		case err != nil && !meta.IsNoMatchError(err):
			return fmt.Errorf("listing every %s in namespace %s: %w", list.kind.Kind, c.cluster.Namespace, err)
		}
	}
	for _, cluster := range clusters.Items {
		c.claimed[refTo(cluster.Spec.ControlPlaneRef)] = cluster.Name
	}
	c.templates.Insert(refTo(c.controlPlane.Spec.MachineTemplate.Spec.InfrastructureRef))
	for _, d := range deployments.Items {
		if d.Spec.ClusterName == c.cluster.Name {
			c.workers = append(c.workers, objectRef{deploymentKind, d.Name})
			c.templates.Insert(refTo(d.Spec.Template.Spec.InfrastructureRef), refTo(d.Spec.Template.Spec.Bootstrap.ConfigRef))
		}
	}
	for _, p := range pools.Items {
		if p.Spec.ClusterName == c.cluster.Name {
			c.workers = append(c.workers, objectRef{poolKind, p.Name})
			c.poolParts.Insert(refTo(p.Spec.Template.Spec.InfrastructureRef), refTo(p.Spec.Template.Spec.Bootstrap.ConfigRef))
		}
	}
	return nil
}

// indexInput records which objects are in the input, and which control plane each Cluster in the input references.
func (c *comparison) indexInput(objects []manifest.Object) error {
	for _, o := range objects {
		if !c.inNamespace(o) {
			continue
		}
		c.given.Insert(refOf(o))
		if refOf(o).kind != clusterKind {
			continue
		}
		cluster, err := o.Decode()
		if err != nil {
			return err
		}
		if name, _, _ := unstructured.NestedString(cluster.Object, "spec", "controlPlaneRef", "name"); name != "" {
			c.claimed[objectRef{controlPlaneKind, name}] = o.Name
		}
	}
	return nil
}

func (c *comparison) inNamespace(o manifest.Object) bool {
	return o.Namespace == "" || o.Namespace == c.cluster.Namespace
}

func (c *comparison) notGiven(refs []objectRef) []objectRef {
	return slices.DeleteFunc(slices.Clone(refs), c.given.Has)
}

// handle compares an object, or records why it is skipped.
func (c *comparison) handle(ctx context.Context, o manifest.Object) error {
	ref := refOf(o)
	isClusterAPI := strings.HasSuffix(ref.kind.Group, clusterv1.GroupVersion.Group) ||
		strings.EqualFold(o.Kind, controlPlaneKind.Kind) || strings.EqualFold(o.Kind, deploymentKind.Kind)
	switch {
	case ref.kind.Group == "kustomize.config.k8s.io":
		c.skipUndetermined(o, "Kustomize may change the other objects. Pipe the output of kubectl kustomize to -f -")
	case strings.Contains(o.Namespace+o.Name, "${") && isClusterAPI:
		c.skipUndetermined(o, "its name or namespace contains a variable. Substitute the variables first")
	case !c.inNamespace(o):
		c.skip(o, "it is in a different namespace than the Cluster")
	case !isClusterAPI && !c.templates.Has(ref) && !c.poolParts.Has(ref):
		c.skip(o, "this kind is not compared")
	case o.Name == "":
		c.skipUndetermined(o, "metadata.name is missing")
	default:
		served, err := c.isServed(o.GroupVersionKind())
		if err != nil {
			return err
		}
		if served {
			return c.handleServed(ctx, o)
		}
		c.skipUndetermined(o, fmt.Sprintf("the management cluster does not serve this kind in %s. Correct apiVersion and kind, or install the provider", o.APIVersion))
	}
	return nil
}

func (c *comparison) handleServed(ctx context.Context, o manifest.Object) error {
	wanted, err := o.Decode()
	if err != nil {
		return err
	}
	ref := refOf(o)
	owner, _, _ := unstructured.NestedString(wanted.Object, "spec", "clusterName")
	own := owner == c.cluster.Name || slices.Contains(c.workers, ref)
	switch {
	case ref == objectRef{clusterKind, c.cluster.Name}:
		return c.compareCluster(ctx, o, wanted)
	case ref.kind == clusterKind:
		c.skip(o, "it is a different Cluster")
	case ref == objectRef{controlPlaneKind, c.controlPlane.Name}:
		return c.compareControlPlane(ctx, o, wanted)
	case ref.kind == controlPlaneKind:
		c.skipControlPlane(o)
	case own && ref.kind == deploymentKind:
		return c.compareDeployment(ctx, o, wanted)
	case c.templates.Has(ref):
		return c.compareTemplate(ctx, o, wanted)
	case c.poolParts.Has(ref), own && ref.kind.Group == clusterv1.GroupVersion.Group && slices.Contains([]string{poolKind.Kind, "MachineSet", "Machine"}, o.Kind):
		return c.compareUnpredictable(ctx, o, wanted)
	case owner != "" && !own:
		c.skip(o, "it belongs to a different Cluster")
	case ref.kind == deploymentKind || ref.kind == poolKind:
		c.skipUndetermined(o, "spec.clusterName is missing")
	case strings.HasSuffix(o.Kind, clusterv1.TemplateSuffix):
		c.skip(o, "neither the control plane nor a MachineDeployment of the Cluster uses it")
	default:
		c.skip(o, "this kind is not compared")
	}
	return nil
}

func (c *comparison) isServed(kind schema.GroupVersionKind) (bool, error) {
	if served, known := c.served[kind]; known {
		return served, nil
	}
	_, err := c.client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil && !meta.IsNoMatchError(err) {
		return false, fmt.Errorf("looking up the kind %s: %w", kind.Kind, err)
	}
	c.served[kind] = err == nil
	return err == nil, nil
}

// skipControlPlane skips a control plane that has a different name than the live one.
func (c *comparison) skipControlPlane(o manifest.Object) {
	switch cluster := c.claimed[refOf(o)]; {
	case cluster == c.cluster.Name:
		c.skip(o, "it would replace "+c.controlPlane.Name+", and has no servers to compare")
	case cluster != "":
		c.skip(o, "it belongs to Cluster "+cluster)
	case c.given.Has(objectRef{controlPlaneKind, c.controlPlane.Name}):
		c.skip(o, "no Cluster references it in spec.controlPlaneRef")
	default:
		c.skipUndetermined(o, fmt.Sprintf("the Cluster's control plane is named %s. Renaming a control plane deletes its servers, the token and the "+
			"certificate authorities: keep the name. If it belongs to a new Cluster, add that Cluster to the input", c.controlPlane.Name))
	}
}

// skipNew skips an object that does not exist yet. A new MachineDeployment or MachinePool is undetermined if the input lacks a live one,
// because the change may be a rename.
func (c *comparison) skipNew(o manifest.Object, warnings ...string) {
	var missing []string
	for _, ref := range c.notGiven(c.workers) {
		missing = append(missing, ref.kind.Kind+" "+ref.name)
	}
	skip, reason := c.skip, "it does not exist yet, and would be created"
	if kind := refOf(o).kind; len(missing) > 0 && (kind == deploymentKind || kind == poolKind) {
		skip, reason = c.skipUndetermined, fmt.Sprintf("it does not exist yet, and the input lacks %s. If this is a rename, pruning deletes all machines of "+
			"the previous object. If it is an addition, add the existing workers to the input", strings.Join(missing, ", "))
	}
	skip(o, strings.Join(append([]string{reason}, warnings...), ". "))
}

func (c *comparison) skipUnread(paths []manifest.Unread) {
	for _, unread := range paths {
		reason := "only .yaml, .yml and .json files are read from a directory"
		if unread.Directory {
			reason = "subdirectories are read only with -R"
		}
		c.result.Skipped = append(c.result.Skipped, skippedObject{Source: unread.Path, Reason: reason})
	}
}

// skip records an object that is not compared and cannot itself replace a Machine of the cluster.
func (c *comparison) skip(o manifest.Object, reason string) {
	c.result.Skipped = append(c.result.Skipped, skippedObject{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Source: o.Source.String(), Reason: reason})
}

// skipUndetermined records an object that is not compared but might replace Machines.
func (c *comparison) skipUndetermined(o manifest.Object, reason string) {
	c.skip(o, reason)
	c.result.Skipped[len(c.result.Skipped)-1].Undetermined = true
}
