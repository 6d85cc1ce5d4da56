package controllers

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestDecide_BlocksUpgradeThatIsUnsafeForEtcd(t *testing.T) {
	for _, tc := range []struct {
		name, from, to, waits string
		change                func(*scope)
	}{
		{name: "from a release without the etcd fix", from: "v1.33.6+k3s1", waits: "set spec.version to v1.33.7+k3s3 first"},
		{name: "etcd changes within 1.33", from: "v1.33.6+k3s1", to: "v1.33.13+k3s1", waits: "set spec.version to v1.33.7+k3s3 first"},
		{name: "the intermediate release", from: "v1.33.6+k3s1", to: "v1.33.7+k3s3"},
		{name: "from a release with the etcd fix", from: "v1.33.7+k3s3"},
		{name: "a server is already upgraded", from: "v1.33.6+k3s1", change: func(s *scope) {
			s.Machines["m1"].Status.NodeInfo.KubeletVersion = "v1.34.3+k3s1"
		}},
		{name: "external datastore", from: "v1.33.6+k3s1", change: useDatabase},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(3)
			s.ControlPlane.Spec.Version, s.ControlPlane.Spec.Rollout.SnapshotPolicy = cmp.Or(tc.to, "v1.34.3+k3s1"), controlplanev1.SnapshotNever
			for _, machine := range s.Machines {
				machine.Spec.Version, machine.Status.NodeInfo.KubeletVersion = tc.from, tc.from
			}
			if tc.change != nil {
				tc.change(s)
			}
			p := decide(s)
			if tc.waits == "" {
				require.NotNil(t, p.create, waitMessages(p))
				return
			}
			require.Nil(t, p.create)
			assert.Contains(t, waitMessages(p), tc.waits)
		})
	}
}
