package validate

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/conversion"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/plugin/internal/crdschema"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// object is one of this provider's objects, while it is checked.
type object struct {
	*manifest.Object
	content *unstructured.Unstructured
	input   *index
	result  *result
}

func validate(ctx context.Context, manifests *manifest.Set) (*result, error) {
	r := &result{Valid: true, Findings: []finding{}, OtherFiles: manifests.Other, KustomizeFiles: manifests.Kustomize}
	input, err := newIndex(manifests, r)
	if err != nil {
		return nil, err
	}
	for i := range manifests.Objects {
		source := &manifests.Objects[i]
		if !strings.HasPrefix(strings.ToLower(source.Kind), "kthrees") {
			continue
		}
		content, err := source.Decode()
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		r.Checked++
		o := &object{Object: source, content: content, input: input, result: r}
		if err := o.check(ctx); err != nil {
			o.report(invalid, "", manifest.Redact(err, content).Error())
		}
	}
	for _, unread := range manifests.Unread {
		if unread.Directory {
			r.add(finding{Severity: skipped, File: unread.Path, Message: "the directory was not read. Add --recursive"})
		}
	}
	return r, nil
}

func (o *object) check(ctx context.Context) error {
	o.checkMetadata()
	if valid, err := o.checkSchema(ctx, o.content); !valid {
		return err
	}
	switch o.Kind {
	case infrav1.HostKind:
		return o.checkHost(ctx)
	case infrav1.ClusterKind, infrav1.ClusterTemplateKind, infrav1.MachineKind, infrav1.MachineTemplateKind:
		return nil
	}
	if current := controlplanev1.GroupVersion.Version; o.GroupVersionKind().Version != current {
		// Older versions accept values with which no Machine can be created.
		converted, err := conversion.Convert(o.content, current)
		if err != nil {
			return err
		}
		if valid, err := o.checkSchema(ctx, converted); !valid {
			return err
		}
	}
	check := o.checkHosted
	switch strings.TrimSuffix(o.Kind, clusterv1.TemplateSuffix) {
	case controlplanev1.KThreesControlPlaneKind:
		check = o.checkControlPlane
	case bootstrapv1.KThreesConfigKind:
		check = o.checkConfig
	}
	for _, use := range o.input.usesOf(o.Object) {
		if use.patched {
			o.report(skipped, "", "the patches of the ClusterClass were not applied")
		}
		if err := check(ctx, use); err != nil {
			return err
		}
	}
	return nil
}

func (o *object) checkMetadata() {
	meta, found, unknown, err := objectmeta.GetObjectMetaWithOptions(o.content.Object, objectmeta.ObjectMetaOptions{ReturnUnknownFieldPaths: true})
	if err != nil || !found {
		o.report(invalid, "metadata", "missing or malformed. Set a name, and quote the values of labels and annotations")
		return
	}
	for _, path := range unknown {
		o.report(invalid, path, "unknown field. Check its spelling and indentation")
	}
	if meta.Namespace = cmp.Or(meta.Namespace, metav1.NamespaceDefault); meta.GenerateName != "" {
		meta.Name = cmp.Or(meta.Name, meta.GenerateName+"x")
	}
	o.reportFields(apivalidation.ValidateObjectMeta(meta, true, apivalidation.NameIsDNSSubdomain, field.NewPath("metadata")))
}

func (o *object) checkSchema(ctx context.Context, content *unstructured.Unstructured) (valid bool, _ error) {
	validator, err := crdschema.For(content.GroupVersionKind())
	if err != nil {
		return false, err
	}
	problems := validator.Validate(ctx, content)
	if o.reportFields(problems); len(problems) > 0 {
		o.report(skipped, "", "the K3s configuration was not checked, because the object is invalid")
	}
	if slices.ContainsFunc(problems, func(problem *field.Error) bool { return problem.Type == field.ErrorTypeRequired }) {
		o.report(skipped, "", "if the object is a base or a patch of Kustomize, validate the output of kubectl kustomize instead")
	}
	return len(problems) == 0, nil
}

func (o *object) reportFields(problems field.ErrorList) {
	for _, problem := range problems {
		message := errors.New(cmp.Or(problem.Detail, problem.Type.String()))
		o.report(invalid, strings.TrimPrefix(problem.Field, "<nil>"), manifest.Redact(message, o.content).Error())
	}
}

func (o *object) report(severity severity, field, message string) {
	o.result.add(finding{
		Severity: severity, File: o.Source.File, Line: o.Source.Line, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Field: field, Message: message,
	})
}

// leadingField matches the field path with which the operator's messages begin.
var leadingField = regexp.MustCompile(`^[\w.\[\]-]*`)

// reportSpec reports the operator's messages, and completes their field paths.
func (o *object) reportSpec(r speccheck.Result) {
	spec := target.SpecPath(o.Kind) + "."
	settings := spec
	if strings.HasPrefix(o.Kind, controlplanev1.KThreesControlPlaneKind) {
		settings += "kthreesConfigSpec."
	}
	for i, message := range r.All() {
		switch name := leadingField.FindString(message); {
		case name == "", strings.HasPrefix(name, "spec.clusterNetwork."):
		case strings.HasPrefix(name, "spec."):
			message = spec + strings.TrimPrefix(message, "spec.")
		case name == "disableComponents", name == "extraConfig":
			message = settings + "serverConfig." + message
		default:
			message = settings + message
		}
		severity := warning
		if i < len(r.Errors) {
			severity = invalid
		}
		o.report(severity, leadingField.FindString(message), message)
	}
}
