package diff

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
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/target"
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

// comparison holds the state of one run of "diff", which compares the input manifests with a live cluster.
type comparison struct {
	*target.Scope
	now    time.Time
	result *specDiff

	// given is the set of objects in the manifests that the user passed to "diff". It omits objects outside the cluster's
	// namespace.
	given sets.Set[objectRef]

	// workers lists the cluster's existing MachineDeployments and MachinePools.
	workers []objectRef

	// templates is the set of templates that the control plane and the MachineDeployments reference, either live or in the input.
	templates sets.Set[objectRef]

	// workerVersions maps the name of a bootstrap template in the input to the versions of the input's MachineDeployments that use it.
	workerVersions map[string][]string

	// poolParts is the set of bootstrap configs and infrastructure objects referenced by the cluster's MachinePools.
	poolParts sets.Set[objectRef]

	// claimed maps each control plane to the name of the Cluster that references it. If a Cluster in the input and a live Cluster
	// reference the same control plane, the Cluster in the input is used.
	claimed map[objectRef]string

	// served caches whether the API server serves a kind, because each lookup of an unknown kind repeats API discovery.
	served map[schema.GroupVersionKind]bool
}

// compare compares the manifests with the cluster. It returns an error if the change would be rejected, or if no object could be compared.
func compare(ctx context.Context, s *target.Scope, manifests *manifest.Set, inputName string, now time.Time) (*specDiff, error) {
	if s.Cluster.Spec.Topology.IsDefined() {
		return nil, fmt.Errorf("nothing was compared: Cluster %s has a topology, so its ClusterClass determines its machines. "+
			"Try the change on a test cluster of the same ClusterClass", s.Cluster.Name)
	}
	c := &comparison{
		Scope: s, now: now, given: sets.New[objectRef](), templates: sets.New[objectRef](), poolParts: sets.New[objectRef](),
		claimed: map[objectRef]string{}, served: map[schema.GroupVersionKind]bool{}, workerVersions: map[string][]string{},
		result: &specDiff{Namespace: s.Cluster.Namespace, Cluster: s.Cluster.Name, Skipped: []skippedObject{}},
	}
	if err := c.readLive(ctx); err != nil {
		return nil, err
	}
	if err := c.indexInput(manifests.Objects); err != nil {
		return nil, err
	}
	// Make two passes over the manifests. The first compares the control plane and the MachineDeployments, and collects the
	// templates that they reference. The second compares those templates and all other objects.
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
	for _, missing := range c.notGiven(append([]objectRef{{controlPlaneKind, s.KThrees().Name}}, c.workers...)) {
		effect := "its machines will be deleted"
		if missing.kind == controlPlaneKind {
			effect = "nothing will manage the servers"
		}
		c.result.Skipped = append(c.result.Skipped, skippedObject{
			Kind: missing.kind.Kind, Name: missing.name, Reason: "the object exists but is not in the input. If your deployment tool prunes it, " + effect,
		})
	}
	return c.result, nil
}

func (c *comparison) nothingCompared(inputName string) error {
	err := fmt.Errorf("nothing was compared: %s does not contain %s %s or any MachineDeployment of Cluster %s/%s",
		inputName, controlPlaneKind.Kind, c.KThrees().Name, c.Cluster.Namespace, c.Cluster.Name)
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
		switch err := c.Client.List(ctx, list.into, client.InNamespace(c.Cluster.Namespace)); {
		case apierrors.IsForbidden(err):
			c.result.Skipped = append(c.result.Skipped, skippedObject{
				Kind:   list.kind.Kind,
				Reason: "you lack permission to list objects of this kind, so renamed or removed objects cannot be detected",
			})
		case err != nil && !meta.IsNoMatchError(err):
			return fmt.Errorf("listing every %s in namespace %s: %w", list.kind.Kind, c.Cluster.Namespace, err)
		}
	}
	for _, cluster := range clusters.Items {
		c.claimed[refTo(cluster.Spec.ControlPlaneRef)] = cluster.Name
	}
	c.templates.Insert(refTo(c.KThrees().Spec.MachineTemplate.Spec.InfrastructureRef))
	for _, d := range deployments.Items {
		if d.Spec.ClusterName == c.Cluster.Name {
			c.workers = append(c.workers, objectRef{deploymentKind, d.Name})
			c.templates.Insert(refTo(d.Spec.Template.Spec.InfrastructureRef), refTo(d.Spec.Template.Spec.Bootstrap.ConfigRef))
		}
	}
	for _, p := range pools.Items {
		if p.Spec.ClusterName == c.Cluster.Name {
			c.workers = append(c.workers, objectRef{poolKind, p.Name})
			c.poolParts.Insert(refTo(p.Spec.Template.Spec.InfrastructureRef), refTo(p.Spec.Template.Spec.Bootstrap.ConfigRef))
		}
	}
	return nil
}

// indexInput indexes the input manifests. It adds each object to c.given, and each Cluster's control plane reference to
// c.claimed.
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
	return o.Namespace == "" || o.Namespace == c.Cluster.Namespace
}

func (c *comparison) notGiven(refs []objectRef) []objectRef {
	return slices.DeleteFunc(slices.Clone(refs), c.given.Has)
}

// handle compares one input object with the live cluster, or records why the object is not compared.
func (c *comparison) handle(ctx context.Context, o manifest.Object) error {
	ref := refOf(o)
	isClusterAPI := strings.HasSuffix(ref.kind.Group, clusterv1.GroupVersion.Group) ||
		strings.EqualFold(o.Kind, controlPlaneKind.Kind) || strings.EqualFold(o.Kind, deploymentKind.Kind)
	switch {
	case ref.kind.Group == "kustomize.config.k8s.io":
		c.skipUndetermined(o, "a kustomization can modify the other objects in the input. Run kubectl kustomize and pipe its output to this command with -f -")
	case strings.Contains(o.Namespace+o.Name, "${") && isClusterAPI:
		c.skipUndetermined(o, "the object's name or namespace contains a ${...} variable. Substitute the variables first")
	case !c.inNamespace(o):
		c.skip(o, "the object is in a different namespace than the Cluster")
	case !isClusterAPI && !c.templates.Has(ref) && !c.poolParts.Has(ref):
		c.skip(o, "the command does not compare objects of this kind with the live cluster")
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
		c.skipUndetermined(o, fmt.Sprintf("the management cluster does not serve this kind in %s. "+
			"Correct apiVersion and kind, or install the provider", o.APIVersion))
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
	own := owner == c.Cluster.Name || slices.Contains(c.workers, ref)
	ownMachines := own && ref.kind.Group == clusterv1.GroupVersion.Group && slices.Contains([]string{poolKind.Kind, "MachineSet", "Machine"}, o.Kind)
	switch {
	case ref == objectRef{clusterKind, c.Cluster.Name}:
		return c.compareCluster(ctx, o, wanted)
	case ref.kind == clusterKind:
		c.skip(o, "only the Cluster named on the command line is compared")
	case ref == objectRef{controlPlaneKind, c.KThrees().Name}:
		return c.compareControlPlane(ctx, o, wanted)
	case ref.kind == controlPlaneKind:
		c.skipControlPlane(o)
	case own && ref.kind == deploymentKind:
		return c.compareDeployment(ctx, o, wanted)
	case c.templates.Has(ref):
		return c.compareTemplate(ctx, o, wanted)
	case c.poolParts.Has(ref) || ownMachines:
		return c.compareUnpredictable(ctx, o, wanted)
	case owner != "" && !own:
		c.skip(o, "the object belongs to a different Cluster")
	case ref.kind == deploymentKind || ref.kind == poolKind:
		c.skipUndetermined(o, "spec.clusterName is missing")
	case strings.HasSuffix(o.Kind, clusterv1.TemplateSuffix):
		c.skip(o, "the template is not referenced by the Cluster's control plane or MachineDeployments")
	default:
		c.skip(o, "the command does not compare objects of this kind with the live cluster")
	}
	return nil
}

func (c *comparison) isServed(kind schema.GroupVersionKind) (bool, error) {
	if served, known := c.served[kind]; known {
		return served, nil
	}
	_, err := c.Client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil && !meta.IsNoMatchError(err) {
		return false, fmt.Errorf("looking up the kind %s: %w", kind.Kind, err)
	}
	c.served[kind] = err == nil
	return err == nil, nil
}

// skipControlPlane adds a control plane to the "Not compared" list because its name differs from the name of the cluster's
// control plane.
func (c *comparison) skipControlPlane(o manifest.Object) {
	switch cluster := c.claimed[refOf(o)]; {
	case cluster == c.Cluster.Name:
		c.skip(o, "this control plane is new, so it has no servers to compare yet. "+
			"The Cluster in the input references the new control plane, which would replace the existing control plane "+c.KThrees().Name)
	case cluster != "":
		c.skip(o, "the control plane belongs to Cluster "+cluster)
	case c.given.Has(objectRef{controlPlaneKind, c.KThrees().Name}):
		c.skip(o, "no Cluster references this control plane in spec.controlPlaneRef")
	default:
		c.skipUndetermined(o, fmt.Sprintf("the name differs from the Cluster's existing control plane, %s. "+
			"After a rename, the new control plane adopts the servers. "+
			"To preview other changes, compare them under the existing name. "+
			"If this control plane belongs to a new Cluster, add that Cluster to the input", c.KThrees().Name))
	}
}

// skipNew adds an object that does not exist yet to the "Not compared" list. If a new MachineDeployment or MachinePool appears
// while an existing one is missing from the input, the change may be a rename. Its effect is then reported as undetermined.
func (c *comparison) skipNew(o manifest.Object, warnings ...string) {
	var missing []string
	for _, ref := range c.notGiven(c.workers) {
		missing = append(missing, ref.kind.Kind+" "+ref.name)
	}
	skip, reason := c.skip, "the object does not exist yet and would be created"
	if kind := refOf(o).kind; len(missing) > 0 && (kind == deploymentKind || kind == poolKind) {
		skip, reason = c.skipUndetermined, fmt.Sprintf("the object is new, and the input omits these existing objects: %s. If this is a rename, pruning the "+
			"old object will delete all of its machines. If you are adding workers, include the existing objects in the input", strings.Join(missing, ", "))
	}
	skip(o, strings.Join(append([]string{reason}, warnings...), ". "))
}

func (c *comparison) skipUnread(paths []manifest.Unread) {
	for _, unread := range paths {
		reason := "the file extension is not .yaml, .yml or .json"
		if unread.Directory {
			reason = "subdirectories are read only with -R"
		}
		c.result.Skipped = append(c.result.Skipped, skippedObject{Source: unread.Path, Reason: reason})
	}
}

// skip adds an object to the "Not compared" list. Use it only for objects that cannot cause a Machine to be replaced.
func (c *comparison) skip(o manifest.Object, reason string) {
	c.result.Skipped = append(c.result.Skipped, skippedObject{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Source: o.Source.String(), Reason: reason})
}

// skipUndetermined adds an object to the "Not compared" list and marks its effect as undetermined. Use it if applying the object
// might cause Machines to be replaced or deleted, but "diff" cannot predict which ones.
func (c *comparison) skipUndetermined(o manifest.Object, reason string) {
	c.skip(o, reason)
	c.result.Skipped[len(c.result.Skipped)-1].Undetermined = true
}
