package conversion

import (
	"errors"
	"fmt"
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/json"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/legacy/v1beta3"
)

// hub is the storage version. All other API versions are converted to and from it.
var hub = bootstrapv1.GroupVersion.Version

// equivalents is a pair of functions that map spec and status fields to their equivalents in a different API version. toHub
// converts from an older version to the storage version, and fromHub converts back. Each function drops the fields that have no
// equivalent in the version that it returns.
type equivalents struct {
	toHub, fromHub func(fields map[string]any) (map[string]any, error)
}

var kinds = map[schema.GroupKind]map[string]equivalents{
	{Group: bootstrapv1.GroupVersion.Group, Kind: "KThreesConfig"}: {
		"v1beta1": {typed(configFromV1Beta1), typed(configToV1Beta1)},
		"v1beta2": {typed(configFromV1Beta2), typed(configToV1Beta2)},
		"v1beta3": v1beta3Equivalents("KThreesConfig"),
	},
	{Group: bootstrapv1.GroupVersion.Group, Kind: "KThreesConfigTemplate"}: {
		"v1beta1": {typed(configTemplateFromV1Beta1), typed(configTemplateToV1Beta1)},
		"v1beta2": {typed(configTemplateFromV1Beta2), typed(configTemplateToV1Beta2)},
		"v1beta3": v1beta3Equivalents("KThreesConfigTemplate"),
	},
	{Group: controlplanev1.GroupVersion.Group, Kind: "KThreesControlPlane"}: {
		"v1beta1": {typed(controlPlaneFromV1Beta1), typed(controlPlaneToV1Beta1)},
		"v1beta2": {typed(controlPlaneFromV1Beta2), typed(controlPlaneToV1Beta2)},
		"v1beta3": v1beta3Equivalents("KThreesControlPlane"),
	},
	{Group: controlplanev1.GroupVersion.Group, Kind: "KThreesControlPlaneTemplate"}: {
		"v1beta2": {typed(controlPlaneTemplateFromV1Beta2), typed(controlPlaneTemplateToV1Beta2)},
		"v1beta3": v1beta3Equivalents("KThreesControlPlaneTemplate"),
	},
}

func v1beta3Equivalents(kind string) equivalents {
	return equivalents{
		toHub:   func(fields map[string]any) (map[string]any, error) { return v1beta3.ToCurrent(kind, fields) },
		fromHub: func(fields map[string]any) (map[string]any, error) { return v1beta3.FromCurrent(kind, fields), nil },
	}
}

// Convert converts an object of this project's API to the given version. It returns an error for a v1beta3 object written by
// cluster-api-k3s. Such an object has a different schema, and converting it would silently drop fields.
func Convert(object *unstructured.Unstructured, version string) (*unstructured.Unstructured, error) {
	from := object.GroupVersionKind()
	if from.Version == version {
		return object.DeepCopy(), nil
	}
	if from.Version != hub && version != hub {
		stored, err := Convert(object, hub)
		if err != nil {
			return nil, err
		}
		return Convert(stored, version)
	}
	namespace, name := object.GetNamespace(), object.GetName()
	converted, err := convert(object, from, version)
	if err != nil {
		return nil, fmt.Errorf("converting %s %s/%s from %s to %s: %w", from.Kind, namespace, name, from.Version, version, err)
	}
	return converted, nil
}

// convert converts an object to or from the storage version. To convert between two older versions, [Convert] goes through the
// storage version.
func convert(object *unstructured.Unstructured, from schema.GroupVersionKind, version string) (*unstructured.Unstructured, error) {
	forward, backward, err := directions(from, version)
	if err != nil {
		return nil, err
	}
	original, err := fieldsOf(object.Object)
	if err != nil {
		return nil, err
	}
	// The object is not used below, so that a large one can be freed.
	converted := (&unstructured.Unstructured{Object: map[string]any{"metadata": object.Object["metadata"]}}).DeepCopy()
	lost := readChanges(converted)
	foldAliases(aliases[from], original, converted, lost)
	fields, err := forward(original)
	if errors.Is(err, errUndecodable) {
		dropUndecodable(original, func(part map[string]any) bool { _, err := forward(part); return err == nil })
		fields, err = forward(original)
	}
	if err != nil {
		return nil, err
	}
	undo(fields, lost[version])
	delete(lost, version)
	returned, err := backward(fields)
	if err != nil {
		// The conversion annotation produced an invalid object, probably because a user edited it. Convert again without the
		// annotation, because one object that fails to convert would break every list request.
		if fields, err = forward(original); err != nil {
			return nil, err
		}
		if returned, err = backward(fields); err != nil {
			return nil, err
		}
	}
	if from.Version != hub {
		// Leave the status out of the conversion annotation. Converting a v1beta3 status is lossless, and a v1beta1 or v1beta2
		// status will soon be recomputed anyway.
		delete(original, "status")
		delete(returned, "status")
	}
	lost[from.Version] = changes(original, returned)

	converted.SetGroupVersionKind(schema.GroupVersionKind{Group: from.Group, Version: version, Kind: from.Kind})
	decodes := func(part map[string]any) bool { _, err := backward(part); return err == nil }
	unfoldAliases(aliases[converted.GroupVersionKind()], fields, converted, lost, decodes)
	maps.Copy(converted.Object, fields)
	return converted, writeChanges(converted, lost)
}

// directions returns two functions: forward converts an object's spec and status to the given API version, and backward converts
// them back.
func directions(from schema.GroupVersionKind, version string) (forward, backward func(map[string]any) (map[string]any, error), err error) {
	old := version
	if from.Version != hub {
		old = from.Version
	}
	found, known := kinds[from.GroupKind()][old]
	if !known {
		return nil, nil, fmt.Errorf("%s has no version %s", from.GroupKind(), old)
	}
	if from.Version == hub {
		return found.fromHub, found.toHub, nil
	}
	return found.toHub, found.fromHub, nil
}

// fieldsOf returns a copy of an object's spec and status.
func fieldsOf(object any) (map[string]any, error) {
	data, err := json.Marshal(object)
	if err != nil {
		return nil, err
	}
	fields := map[string]any{}
	if err := json.Unmarshal(data, &fields); err != nil {
		return nil, err
	}
	maps.DeleteFunc(fields, func(name string, _ any) bool { return name != "spec" && name != "status" })
	return fields, nil
}

// typed adapts a conversion between Go types to unstructured spec and status fields.
func typed[From, To any](convert func(*From, *To)) func(map[string]any) (map[string]any, error) {
	return func(fields map[string]any) (map[string]any, error) {
		data, err := json.Marshal(fields)
		if err != nil {
			return nil, err
		}
		from, to := new(From), new(To)
		if err := json.Unmarshal(data, from); err != nil {
			return nil, fmt.Errorf("%w: %w", errUndecodable, err)
		}
		convert(from, to)
		return fieldsOf(to)
	}
}
