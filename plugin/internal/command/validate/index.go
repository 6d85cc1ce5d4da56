package validate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/plugin/internal/manifest"
)

type reference struct{ Kind, Namespace, Name string }

// use holds the values that other objects supply to an object. Unknown values are zero.
type use struct {
	// cluster has only the name, the network and the endpoint.
	cluster      clusterv1.Cluster
	controlPlane *manifest.Object
	version      string
	templateKind string
	replicas     int32

	// server is true for a control plane Machine, and patched is true for a ClusterClass with patches.
	server, patched bool
}

// index resolves the references between the objects of the input.
type index struct {
	// objects is keyed without the namespace, which manifests often omit.
	objects map[reference][]*manifest.Object
	core    map[*manifest.Object]*coreObject
	uses    map[*manifest.Object][]use
	hosts   *hostIndex
}

// coreObject has the fields of Cluster API's kinds that the checks need, in both v1beta1 and v1beta2.
type coreObject struct {
	Metadata struct{ Labels map[string]string }
	Spec     struct {
		// These are the fields of a Cluster.
		ClusterNetwork       clusterv1.ClusterNetwork
		ControlPlaneEndpoint clusterv1.APIEndpoint
		ControlPlaneRef      reference
		Topology             struct {
			Class, ClassNamespace, Version string
			ClassRef                       reference
			ControlPlane                   groupTopology
			Workers                        struct{ MachineDeployments, MachinePools []groupTopology }
		}

		// These are the fields of a Machine, or of a group of Machines.
		machineSpec
		ClusterName string
		Replicas    intstr.IntOrString
		Template    struct{ Spec machineSpec }

		// These are the fields of a ClusterClass.
		ControlPlane classTemplate
		Workers      struct {
			MachineDeployments, MachinePools []struct {
				Class                     string
				Bootstrap, Infrastructure classTemplate
				Template                  struct{ Bootstrap classTemplate }
			}
		}
		Patches []struct{}
	}
}

type machineSpec struct {
	Version   string
	Bootstrap struct{ ConfigRef reference }

	// A Cluster has this field too.
	InfrastructureRef reference
}

// groupTopology is a group of Machines in a Cluster's topology. Replicas may be a variable that was not substituted.
type groupTopology struct {
	Class    string
	Replicas intstr.IntOrString
}

type classTemplate struct{ TemplateRef, Ref reference }

var coreKinds = []string{clusterv1.ClusterKind, clusterv1.ClusterClassKind, "Machine", "MachineSet", "MachineDeployment", "MachinePool"}

// newIndex adds a finding for each object that it cannot use, unless the user has named its file.
func newIndex(manifests *manifest.Set, r *result) (*index, error) {
	objects := manifests.Objects
	x := &index{objects: map[reference][]*manifest.Object{}, core: map[*manifest.Object]*coreObject{}, uses: map[*manifest.Object][]use{}}
	x.hosts = newHostIndex(objects)
	for i := range objects {
		o, key := &objects[i], reference{Kind: objects[i].Kind, Name: objects[i].Name}
		if slices.Contains(coreKinds, o.Kind) {
			if o.GroupVersionKind().Group != clusterv1.GroupVersion.Group {
				continue
			}
			core, ok := decodeCore(o)
			if !ok {
				problem := "a field of the " + o.Kind + " has the wrong type. Correct it, or substitute its variables first"
				if !manifests.Optional.Has(o.Source.File) {
					return nil, fmt.Errorf("%s: %s", o.Source, problem)
				}
				r.add(finding{Severity: skipped, File: o.Source.File, Line: o.Source.Line, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Message: problem})
				continue
			}
			x.core[o] = core
		}
		x.objects[key] = append(x.objects[key], o)
	}
	for i := range objects {
		if o := &objects[i]; x.core[o] != nil {
			x.addUses(o)
		}
	}
	return x, nil
}

// decodeCore returns false if a field has the wrong type. The other fields are still decoded.
func decodeCore(o *manifest.Object) (*coreObject, bool) {
	core := &coreObject{}
	content, err := o.Decode()
	if err != nil {
		return core, false
	}
	encoded, err := content.MarshalJSON()
	return core, err == nil && json.Unmarshal(encoded, core) == nil
}

// addUses records the values that one of Cluster API's objects supplies to the objects that it references.
func (x *index) addUses(o *manifest.Object) {
	spec := &x.core[o].Spec
	add := func(from *manifest.Object, ref reference, u use) {
		for _, used := range x.nearest(from, ref) {
			x.uses[used] = append(x.uses[used], u)
		}
	}
	if o.Kind != clusterv1.ClusterKind {
		machine, u := cmp.Or(spec.Template.Spec, spec.machineSpec), x.clusterUse(x.find(o, reference{Kind: clusterv1.ClusterKind, Name: spec.ClusterName}))
		_, u.server = x.core[o].Metadata.Labels[clusterv1.MachineControlPlaneLabel]
		u.version = machine.Version
		u.replicas = spec.Replicas.IntVal
		u.templateKind = strings.TrimSuffix(machine.InfrastructureRef.Kind, clusterv1.TemplateSuffix) + clusterv1.TemplateSuffix
		add(o, machine.Bootstrap.ConfigRef, u)
		return
	}
	u, topology := x.clusterUse(o), spec.Topology
	add(o, spec.ControlPlaneRef, u)
	classRef := reference{clusterv1.ClusterClassKind, cmp.Or(topology.ClassRef.Namespace, topology.ClassNamespace), cmp.Or(topology.ClassRef.Name, topology.Class)}
	class := x.find(o, classRef)
	if class == nil {
		return
	}
	spec = &x.core[class].Spec
	controlPlane := cmp.Or(spec.ControlPlane.TemplateRef, spec.ControlPlane.Ref)
	u.version, u.patched, u.controlPlane = topology.Version, len(spec.Patches) > 0, x.find(class, controlPlane)
	u.replicas = topology.ControlPlane.Replicas.IntVal
	add(class, controlPlane, u)
	for _, workers := range slices.Concat(spec.Workers.MachineDeployments, spec.Workers.MachinePools) {
		u.templateKind = workers.Infrastructure.TemplateRef.Kind
		u.replicas = 0
		for _, group := range slices.Concat(topology.Workers.MachineDeployments, topology.Workers.MachinePools) {
			if group.Class == workers.Class {
				u.replicas += group.Replicas.IntVal
			}
		}
		add(class, cmp.Or(workers.Bootstrap.TemplateRef, workers.Template.Bootstrap.Ref), u)
	}
}

// clusterUse returns the values of a Cluster, which may be nil.
func (x *index) clusterUse(cluster *manifest.Object) (u use) {
	if cluster == nil {
		return u
	}
	spec := &x.core[cluster].Spec
	u.cluster.Name, u.controlPlane = cluster.Name, x.find(cluster, spec.ControlPlaneRef)
	u.cluster.Spec.ClusterNetwork, u.cluster.Spec.ControlPlaneEndpoint = spec.ClusterNetwork, spec.ControlPlaneEndpoint
	if infrastructure := x.find(cluster, spec.InfrastructureRef); infrastructure != nil && spec.ControlPlaneEndpoint.Host == "" {
		// Cluster API copies the endpoint from the infrastructure cluster. Ignore decoding errors, because the provider defines the
		// types of that object's other fields.
		core, _ := decodeCore(infrastructure)
		u.cluster.Spec.ControlPlaneEndpoint = core.Spec.ControlPlaneEndpoint
	}
	return u
}

// usesOf returns the uses of an object, or a single empty one if it has none.
func (x *index) usesOf(o *manifest.Object) []use {
	if len(x.uses[o]) == 0 {
		return []use{{}}
	}
	return x.uses[o]
}

// find returns the referenced object, or nil if it is missing or ambiguous.
func (x *index) find(from *manifest.Object, ref reference) *manifest.Object {
	if found := x.nearest(from, ref); len(found) == 1 {
		return found[0]
	}
	return nil
}

// nearest returns the objects that a reference may mean. It prefers the same file, and then the same directory, because a repository
// often uses the same names for several clusters.
func (x *index) nearest(from *manifest.Object, ref reference) []*manifest.Object {
	return x.nearestOf(from, cmp.Or(ref.Namespace, from.Namespace), x.objects[reference{Kind: ref.Kind, Name: ref.Name}])
}

// nearestOf is like [index.nearest] for the given objects.
func (*index) nearestOf(from *manifest.Object, namespace string, objects []*manifest.Object) []*manifest.Object {
	var byDistance [3][]*manifest.Object
	for _, o := range objects {
		switch {
		case namespace != "" && o.Namespace != "" && o.Namespace != namespace:
		case o.Source.File == from.Source.File:
			byDistance[0] = append(byDistance[0], o)
		case filepath.Dir(o.Source.File) == filepath.Dir(from.Source.File):
			byDistance[1] = append(byDistance[1], o)
		default:
			byDistance[2] = append(byDistance[2], o)
		}
	}
	for _, found := range byDistance {
		if len(found) > 0 {
			return found
		}
	}
	return nil
}
