package plugin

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
)

// findInSpecs reports the settings of servers and future workers that this API refuses, or that change their meaning.
func (s *subject) findInSpecs(ctx context.Context, result *takenOver) error {
	about := "KThreesControlPlane " + s.controlPlane.Name
	result.findNotices(about, "spec.kthreesConfigSpec.", &s.controlPlane.Spec.KThreesConfigSpec)
	if err := result.findRefusedIn(ctx, about, controlPlaneRules, &controlplanev1.KThreesControlPlane{Spec: s.controlPlane.Spec}); err != nil {
		return err
	}
	if err := s.findInDeployments(ctx, result); err != nil {
		return err
	}
	return s.findInPools(ctx, result)
}

func (s *subject) findInDeployments(ctx context.Context, result *takenOver) error {
	workers := &clusterv1.MachineDeploymentList{}
	if err := s.client.List(ctx, workers, client.InNamespace(s.cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: s.cluster.Name}); err != nil {
		return fmt.Errorf("listing the MachineDeployments: %w", err)
	}
	for i := range workers.Items {
		ref, template := workers.Items[i].Spec.Template.Spec.Bootstrap.ConfigRef, &bootstrapv1.KThreesConfigTemplate{}
		if ref.APIGroup != bootstrapv1.GroupVersion.Group {
			continue
		}
		if err := s.getConverted(ctx, ref, template); apierrors.IsNotFound(err) {
			result.find("MachineDeployment "+workers.Items[i].Name, "there is no KThreesConfigTemplate "+ref.Name, "can't make new workers; create it again")
			continue
		} else if err != nil {
			return err
		}
		about, spec := "KThreesConfigTemplate "+ref.Name, template.Spec.Template.Spec
		result.findNotices(about, "spec.template.spec.", &spec)
		if err := result.findRefusedIn(ctx, about, configRules, &bootstrapv1.KThreesConfig{Spec: spec}); err != nil {
			return err
		}
	}
	return nil
}

func (s *subject) findInPools(ctx context.Context, result *takenOver) error {
	pools := &clusterv1.MachinePoolList{}
	err := s.client.List(ctx, pools, client.InNamespace(s.cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: s.cluster.Name})
	if err != nil && !meta.IsNoMatchError(err) {
		return fmt.Errorf("listing the MachinePools: %w", err)
	}
	for i := range pools.Items {
		ref, config := pools.Items[i].Spec.Template.Spec.Bootstrap.ConfigRef, &bootstrapv1.KThreesConfig{}
		if ref.APIGroup != bootstrapv1.GroupVersion.Group || ref.Kind != bootstrapv1.KThreesConfigKind {
			continue
		}
		if err := s.getConverted(ctx, ref, config); apierrors.IsNotFound(err) {
			result.find("MachinePool "+pools.Items[i].Name, "there is no KThreesConfig "+ref.Name, "cannot update its bootstrap data; create it again")
			continue
		} else if err != nil {
			return err
		}
		about := "KThreesConfig " + ref.Name
		result.findNotices(about, "spec.", &config.Spec)
		if err := result.findRefusedIn(ctx, about, configRules, &bootstrapv1.KThreesConfig{Spec: config.Spec}); err != nil {
			return err
		}
	}
	return nil
}

// findNotices reports the notices of a spec whose path in the object is prefix.
func (t *takenOver) findNotices(about, prefix string, spec *bootstrapv1.KThreesConfigSpec) {
	for _, notice := range rendered.Notices(spec) {
		t.find(about, prefix+notice, "keeps the existing machines, and creates new ones with a warning")
	}
}

func (t *takenOver) findRefusedIn(ctx context.Context, about string, read func() (*rules, error), object any) error {
	rules, err := read()
	if err != nil {
		return err
	}
	problems, err := rules.refused(ctx, object)
	for _, problem := range problems {
		t.find(about, problem, "lets the machines run that there are; correct this before you need new ones, or move the cluster")
	}
	return err
}
