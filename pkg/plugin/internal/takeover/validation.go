package takeover

import (
	"context"
	"fmt"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/runtime"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/config/crd"
)

// crdValidator validates objects of one CRD offline, as the API server does on creation.
type crdValidator struct {
	schema      *schema.Structural
	validator   validation.SchemaValidator
	expressions *cel.Validator
}

// The validators use the embedded CRDs, because "takeover plan" runs before this operator's CRDs are installed.
var (
	controlPlaneValidator = sync.OnceValues(func() (*crdValidator, error) {
		return newCRDValidator("controlplane.cluster.x-k8s.io_kthreescontrolplanes")
	})
	configValidator = sync.OnceValues(func() (*crdValidator, error) { return newCRDValidator("bootstrap.cluster.x-k8s.io_kthreesconfigs") })
)

// newCRDValidator returns a validator for the storage version of the named CRD in [crd.Bases].
func newCRDValidator(definition string) (*crdValidator, error) {
	content, err := crd.Bases.ReadFile("bases/" + definition + ".yaml")
	if err != nil {
		return nil, fmt.Errorf("reading the embedded CRD %s: %w", definition, err)
	}
	kind := &apiextensionsv1.CustomResourceDefinition{}
	if err := yaml.Unmarshal(content, kind); err != nil {
		return nil, fmt.Errorf("decoding the embedded CRD %s: %w", definition, err)
	}
	properties := &apiextensions.JSONSchemaProps{}
	for _, version := range kind.Spec.Versions {
		if version.Storage {
			if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(version.Schema.OpenAPIV3Schema, properties, nil); err != nil {
				return nil, fmt.Errorf("converting the schema in %s: %w", definition, err)
			}
		}
	}
	r := &crdValidator{}
	if r.schema, err = schema.NewStructural(properties); err != nil {
		return nil, fmt.Errorf("reading the schema in %s: %w", definition, err)
	}
	if r.validator, _, err = validation.NewSchemaValidator(properties); err != nil {
		return nil, fmt.Errorf("reading the schema in %s: %w", definition, err)
	}
	r.expressions = cel.NewValidator(r.schema, true, celconfig.PerCallLimit)
	return r, nil
}

// validate returns the errors that the API server would report when creating object, each as "FIELD: DETAIL".
func (r *crdValidator) validate(ctx context.Context, object any) ([]string, error) {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	if err != nil {
		return nil, fmt.Errorf("encoding a %T: %w", object, err)
	}
	defaulting.Default(fields, r.schema)
	problems := validation.ValidateCustomResource(nil, fields, r.validator)
	broken, _ := r.expressions.Validate(ctx, nil, r.schema, fields, nil, celconfig.RuntimeCELCostBudget)
	var messages []string
	for _, problem := range append(problems, broken...) {
		messages = append(messages, problem.Field+": "+problem.Detail)
	}
	return messages, nil
}
