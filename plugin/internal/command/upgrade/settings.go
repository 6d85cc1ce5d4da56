package upgrade

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// checkSettings refuses an upgrade if servers or workers would not start with their settings in the new version. It returns the
// problems that are not certain as warnings.
func checkSettings(ctx context.Context, s *target.Scope, steps [][]*versionedObject, version string) (warnings []string, _ error) {
	var problems []string
	for _, v := range slices.Concat(steps...) {
		result, err := v.newProblems(ctx, s, version)
		if err != nil {
			return nil, err
		}
		for _, message := range result.Errors {
			problems = append(problems, v.kind+" "+v.object.GetName()+": "+message)
		}
		for _, message := range result.Warnings {
			warnings = append(warnings, v.kind+" "+v.object.GetName()+": "+message)
		}
	}
	if len(problems) == 0 {
		return warnings, nil
	}
	if class, err := readClass(ctx, s); err != nil || slices.ContainsFunc(class.Spec.Patches, mayDependOnVersion) {
		return append(problems, warnings...), err
	}
	return nil, refusal.New(upgradeRefused, "%s", strings.Join(problems, ". "))
}

// newProblems returns the problems that a new version would cause in the object's settings.
func (v *versionedObject) newProblems(ctx context.Context, s *target.Scope, version string) (result speccheck.Result, err error) {
	if *v.version == version {
		return result, nil
	}
	servers, isControlPlane := s.ControlPlane.ServerSpec(), v.object == s.Fields().Object
	spec := servers
	if !isControlPlane {
		if spec, err = s.BootstrapSpec(ctx, v.bootstrap); spec == nil {
			return result, err
		}
	}
	dropIns, err := speccheck.ReadDropIns(ctx, s.Cluster.Namespace, []*bootstrapv1.KThreesConfigSpec{spec}, s.Client)
	if err != nil && !target.LacksPermission(err) {
		return result, err
	}
	return speccheck.Upgrade(*v.version, version, func(version string) speccheck.Result {
		if isControlPlane {
			return speccheck.Check(speccheck.Input{Spec: spec, Version: version, Cluster: s.Cluster, DropIns: dropIns})
		}
		return speccheck.Worker(spec, dropIns, version, servers)
	}), nil
}

// mayDependOnVersion reports whether a patch may remove a setting in the same change that sets the version.
func mayDependOnVersion(patch clusterv1.ClusterClassPatch) bool {
	text, _ := json.Marshal(patch) // A decoded patch can be encoded.
	return patch.External != nil || strings.Contains(string(text), "KThrees") && strings.Contains(string(text), ".version")
}
