package takeover

import (
	"cmp"
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/crdschema"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

var (
	controlPlaneKind = controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesControlPlaneKind)
	configKind       = bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind)
)

// findInSpecs adds a finding for each server or worker setting that this operator's API rejects or interprets differently.
func findInSpecs(ctx context.Context, s *target.Scope, result *clusterTakeover) error {
	about := "KThreesControlPlane " + s.KThrees().Name
	result.findNotices(about, "spec.kthreesConfigSpec.", &s.KThrees().Spec.KThreesConfigSpec)
	if err := result.findInvalidFields(ctx, about, controlPlaneKind, &controlplanev1.KThreesControlPlane{Spec: s.KThrees().Spec}); err != nil {
		return err
	}
	if err := findInDeployments(ctx, s, result); err != nil {
		return err
	}
	return findInPools(ctx, s, result)
}

func findInDeployments(ctx context.Context, s *target.Scope, result *clusterTakeover) error {
	workers := &clusterv1.MachineDeploymentList{}
	if err := s.Client.List(ctx, workers, client.InNamespace(s.Cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: s.Cluster.Name}); err != nil {
		return fmt.Errorf("listing the MachineDeployments: %w", err)
	}
	for i := range workers.Items {
		ref, template := workers.Items[i].Spec.Template.Spec.Bootstrap.ConfigRef, &bootstrapv1.KThreesConfigTemplate{}
		if ref.APIGroup != bootstrapv1.GroupVersion.Group {
			continue
		}
		if err := s.GetConverted(ctx, ref, template); apierrors.IsNotFound(err) {
			result.addFinding("MachineDeployment "+workers.Items[i].Name, "KThreesConfigTemplate "+ref.Name+" does not exist",
				"would be unable to create workers until you recreate the KThreesConfigTemplate")
			continue
		} else if err != nil {
			return err
		}
		about, spec := "KThreesConfigTemplate "+ref.Name, template.Spec.Template.Spec
		result.findNotices(about, "spec.template.spec.", &spec)
		if err := result.findInvalidFields(ctx, about, configKind, &bootstrapv1.KThreesConfig{Spec: spec}); err != nil {
			return err
		}
	}
	return nil
}

func findInPools(ctx context.Context, s *target.Scope, result *clusterTakeover) error {
	pools := &clusterv1.MachinePoolList{}
	err := s.Client.List(ctx, pools, client.InNamespace(s.Cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: s.Cluster.Name})
	if err != nil && !meta.IsNoMatchError(err) {
		return fmt.Errorf("listing the MachinePools: %w", err)
	}
	for i := range pools.Items {
		ref, config := pools.Items[i].Spec.Template.Spec.Bootstrap.ConfigRef, &bootstrapv1.KThreesConfig{}
		if ref.APIGroup != bootstrapv1.GroupVersion.Group || ref.Kind != bootstrapv1.KThreesConfigKind {
			continue
		}
		if err := s.GetConverted(ctx, ref, config); apierrors.IsNotFound(err) {
			result.addFinding("MachinePool "+pools.Items[i].Name, "KThreesConfig "+ref.Name+" does not exist",
				"would be unable to update the MachinePool's bootstrap data until you recreate the KThreesConfig")
			continue
		} else if err != nil {
			return err
		}
		about := "KThreesConfig " + ref.Name
		result.findNotices(about, "spec.", &config.Spec)
		if err := result.findInvalidFields(ctx, about, configKind, &bootstrapv1.KThreesConfig{Spec: config.Spec}); err != nil {
			return err
		}
	}
	return nil
}

// findNotices adds a finding for each bootstrap field that probably does not have the intended effect, such as Jinja that is not
// rendered. The prefix argument is the field path of spec within its object.
func (t *clusterTakeover) findNotices(about, prefix string, spec *bootstrapv1.KThreesConfigSpec) {
	for _, notice := range rendered.Notices(spec) {
		t.addFinding(about, prefix+notice, "would keep the existing machines, and would report this problem as a warning when it creates new machines")
	}
}

// findInvalidFields uses the embedded CRDs, because "takeover plan" runs before this operator's CRDs are installed.
func (t *clusterTakeover) findInvalidFields(ctx context.Context, about string, kind schema.GroupVersionKind, object runtime.Object) error {
	validator, err := crdschema.For(kind)
	if err != nil {
		return err
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	if err != nil {
		return fmt.Errorf("encoding %s: %w", about, err)
	}
	for _, problem := range validator.Validate(ctx, &unstructured.Unstructured{Object: fields}) {
		t.addFinding(about, problem.Field+": "+cmp.Or(problem.Detail, problem.Type.String()),
			"would keep the existing machines running. Correct the invalid field before you add machines or run clusterctl move")
	}
	return nil
}
