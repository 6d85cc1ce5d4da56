package servermachine

import (
	"testing"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
)

func TestConfig_AnnotatesHowTheServerStarts(t *testing.T) {
	const role, snapshot = bootstrapv1.BootstrapRoleAnnotation, bootstrapv1.RestoreSnapshotAnnotation
	network := clusternetwork.Network{ClusterDomain: "example.internal"}
	for name, tc := range map[string]struct {
		bootstrap Bootstrap
		want      map[string]string
	}{
		"the role is assigned later": {},
		"consent without a snapshot": {Bootstrap{Role: bootstrapv1.RoleJoin, Discards: true}, map[string]string{role: bootstrapv1.RoleJoin}},
		"a snapshot overrides the role": {
			Bootstrap{Role: bootstrapv1.RoleInit, Snapshot: "s1"},
			map[string]string{role: bootstrapv1.RoleRestore, snapshot: "s1"},
		},
		"a snapshot with consent": {
			Bootstrap{Snapshot: "s1", Discards: true},
			map[string]string{role: bootstrapv1.RoleRestore, snapshot: "s1", bootstrapv1.RestoreDiscardsAnnotation: "true"},
		},
		"an inherited network": {
			Bootstrap{Network: network},
			map[string]string{bootstrapv1.ClusterNetworkAnnotation: clusternetwork.Annotation(network)},
		},
	} {
		t.Run(name, func(t *testing.T) {
			builder := Builder{Cluster: &clusterv1.Cluster{}, ControlPlane: &controlplanev1.KThreesControlPlane{}}
			assert.Equal(t, tc.want, builder.Config("m0", tc.bootstrap).Annotations)
		})
	}
}
