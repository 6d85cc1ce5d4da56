package upgrade

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// releaseWarnings returns the known faults and changes of the target version that concern a cluster. It omits the checks that need
// a Secret that the user may not read.
func releaseWarnings(ctx context.Context, s *target.Scope, steps [][]*versionedObject, version string) (warnings []string, _ error) {
	secret := &corev1.Secret{}
	key := client.ObjectKey{Namespace: s.Cluster.Namespace, Name: certs.ServerCA.SecretName(s.Cluster.Name)}
	if err := s.Client.Get(ctx, key, secret); client.IgnoreNotFound(err) != nil && !target.LacksPermission(err) {
		return nil, fmt.Errorf("reading Secret %s: %w", key.Name, err)
	}
	ca := speccheck.ServerCA{Cluster: s.Cluster.Name, Bundle: secret.Data[corev1.TLSCertKey]}
	spec := s.ControlPlane.ServerSpec()
	dropIns, err := speccheck.ReadDropIns(ctx, s.Cluster.Namespace, []*bootstrapv1.KThreesConfigSpec{spec}, s.Client)
	if err != nil && !target.LacksPermission(err) {
		return nil, err
	}
	for _, v := range slices.Concat(steps...) {
		nodes := ca.Workers()
		switch v.object {
		case s.Cluster:
			continue
		case s.Fields().Object:
			nodes = ca.Servers(dropIns.ServerSettings(s.Cluster, spec), v.runsPods)
		}
		for _, message := range k3srelease.Warnings(nodes, v.currentVersions(), version, k3srelease.Problem, k3srelease.Advice, k3srelease.Change) {
			if !slices.Contains(warnings, message) {
				warnings = append(warnings, message)
			}
		}
	}
	return warnings, nil
}

// currentVersions returns the versions that the object's Machines run, or the version in its spec if its status has none.
func (v *versionedObject) currentVersions() (versions []string) {
	for _, running := range v.running {
		versions = append(versions, running.Version)
	}
	if len(versions) == 0 {
		return []string{*v.version}
	}
	return versions
}
