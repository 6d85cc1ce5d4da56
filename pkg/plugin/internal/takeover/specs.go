package takeover

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
)

// findInSpecs adds a finding for each server or worker setting that this operator's API rejects or interprets differently.
func findInSpecs(ctx context.Context, s *target.Scope, result *clusterTakeover) error {
	about := "KThreesControlPlane " + s.KThrees().Name
	result.findNotices(about, "spec.kthreesConfigSpec.", &s.KThrees().Spec.KThreesConfigSpec)
	if err := result.findInvalidFields(ctx, about, controlPlaneValidator, &controlplanev1.KThreesControlPlane{Spec: s.KThrees().Spec}); err != nil {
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
			result.addFinding("MachineDeployment "+workers.Items[i].Name, "KThreesConfigTemplate "+ref.Name+" does not exist", "would be unable to create workers until you recreate the KThreesConfigTemplate")
			continue
		} else if err != nil {
			return err
		}
		about, spec := "KThreesConfigTemplate "+ref.Name, template.Spec.Template.Spec
		result.findNotices(about, "spec.template.spec.", &spec)
		if err := result.findInvalidFields(ctx, about, configValidator, &bootstrapv1.KThreesConfig{Spec: spec}); err != nil {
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
			result.addFinding("MachinePool "+pools.Items[i].Name, "KThreesConfig "+ref.Name+" does not exist", "would be unable to update the MachinePool's bootstrap data until you recreate the KThreesConfig")
			continue
		} else if err != nil {
			return err
		}
		about := "KThreesConfig " + ref.Name
		result.findNotices(about, "spec.", &config.Spec)
		if err := result.findInvalidFields(ctx, about, configValidator, &bootstrapv1.KThreesConfig{Spec: config.Spec}); err != nil {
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

func (t *clusterTakeover) findInvalidFields(ctx context.Context, about string, read func() (*crdValidator, error), object any) error {
	validator, err := read()
	if err != nil {
		return err
	}
	problems, err := validator.validate(ctx, object)
	for _, problem := range problems {
		t.addFinding(about, problem, "would keep the existing machines running. Correct the invalid field before you add machines or run clusterctl move")
	}
	return err
}
