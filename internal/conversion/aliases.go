package conversion

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// alias is the path at which Cluster API sets a field that has a different path in cluster-api-k3s. The alias overrides that field,
// as a Cluster's topology overrides the template of its ClusterClass.
type alias struct {
	// path and field are the dot-separated paths of the alias and of the field that it overrides.
	path, field string

	// replaces is field, or the object that holds nothing but field. That object can be present and empty.
	replaces string

	// annotation marks an object whose value came from the alias.
	//
	// The mark must not be a part of the conversion annotation. Server-side apply removes a field only if it stays absent after a
	// conversion to the storage version and back. On that way, it drops a whole annotation along with the field, but never a part.
	annotation string
}

// aliases lists the aliases of each kind and API version.
var aliases = map[schema.GroupVersionKind][]alias{
	{Group: controlplanev1.GroupVersion.Group, Version: "v1beta2", Kind: controlplanev1.KThreesControlPlaneKind}: {
		{
			path: "spec.rollout.after", field: "spec.rolloutAfter", replaces: "spec.rolloutAfter",
			annotation: bootstrapv1.ConversionAnnotation + "-rollout-after",
		},
		{
			path: "spec.machineTemplate.taints", field: "spec.machineTemplate.spec.taints", replaces: "spec.machineTemplate.spec",
			annotation: bootstrapv1.ConversionAnnotation + "-taints",
		},
	},
}

// foldAliases moves the value of each alias in fields to the field that it overrides, and marks the object. It records the replaced
// value in lost, under the path of the alias.
func foldAliases(aliases []alias, fields map[string]any, object *unstructured.Unstructured, lost map[string][]change) {
	for _, a := range aliases {
		unstructured.RemoveNestedField(object.Object, "metadata", "annotations", a.annotation)
		delete(lost, a.path)
		value := takeField(fields, a.path)
		if value == nil {
			continue
		}
		if replaced := takeField(fields, a.replaces); replaced != nil {
			lost[a.path] = []change{{Path: strings.Split(a.replaces, "."), Original: replaced}}
		}
		setField(fields, a.field, value)
		object.SetAnnotations(labels.Merge(object.GetAnnotations(), labels.Set{a.annotation: ""}))
	}
}

// unfoldAliases reverses [foldAliases]. A value that has changed in the meantime also moves to the alias. Users can edit the
// conversion annotation, so a replaced value is restored only if decodes accepts it.
func unfoldAliases(aliases []alias, fields map[string]any, object *unstructured.Unstructured, lost map[string][]change, decodes func(map[string]any) bool) {
	for _, a := range aliases {
		replaced := lost[a.path]
		delete(lost, a.path)
		if _, marked := object.GetAnnotations()[a.annotation]; marked {
			unstructured.RemoveNestedField(object.Object, "metadata", "annotations", a.annotation)
			value := takeField(fields, a.field)
			if value == nil {
				continue // The field was removed in the storage version.
			}
			setField(fields, a.path, value)
		}
		// The mark is missing while server-side apply removes the alias. The replaced value must survive that removal.
		for _, c := range replaced {
			part := map[string]any{}
			setField(part, a.replaces, c.Original)
			if decodes(part) {
				setField(fields, a.replaces, c.Original)
			}
		}
	}
}

// takeField removes the field at a dot-separated path, and the objects that this leaves empty. It returns the field's value, or nil.
func takeField(fields map[string]any, path string) any {
	name, rest, nested := strings.Cut(path, ".")
	if !nested {
		value := fields[name]
		delete(fields, name)
		return value
	}
	parent, _ := fields[name].(map[string]any)
	value := takeField(parent, rest)
	if value != nil && len(parent) == 0 {
		delete(fields, name)
	}
	return value
}

// setField sets the field at a dot-separated path, unless value is nil.
func setField(fields map[string]any, path string, value any) {
	if value != nil {
		// This fails only if a parent is not an object, which the schema rules out.
		_ = unstructured.SetNestedField(fields, value, strings.Split(path, ".")...)
	}
}
