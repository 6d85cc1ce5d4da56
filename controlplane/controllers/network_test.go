package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
)

func TestReconcile_InheritsClusterNetworkOnce(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	setPods := func(cidr string) {
		patch := client.MergeFrom(f.cluster.DeepCopy())
		f.cluster.Spec.ClusterNetwork.Pods.CIDRBlocks = []string{cidr}
		require.NoError(t, env.Client.Patch(t.Context(), f.cluster, patch))
	}
	setPods("10.244.0.0/16")
	f.run(t, 1)
	require.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.SpecValidCondition))
	setPods("10.245.0.0/16")
	f.run(t, 3)

	want := clusternetwork.Network{ClusterCidr: []string{"10.244.0.0/16"}}
	machines, config := f.listMachines(t), &bootstrapv1.KThreesConfig{}
	require.Len(t, machines, 1)
	require.NoError(t, env.Client.Get(t.Context(), client.ObjectKeyFromObject(&machines[0]), config))
	assert.JSONEq(t, `{"clusterCidr":["10.244.0.0/16"]}`, config.Annotations[bootstrapv1.ClusterNetworkAnnotation])
	record, err := initialization.RecordOf(f.controlPlane)
	require.NoError(t, err)
	assert.Equal(t, want, record.Network)
	assert.Equal(t, want, f.controlPlane.Status.InheritedNetwork)
	assert.Equal(t, controlplanev1.SettingsIgnoredReason, conditions.GetReason(f.controlPlane, controlplanev1.SpecValidCondition))
	assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.SpecValidCondition), "spec.clusterNetwork.pods of the Cluster is 10.245.0.0/16")

	f.changeSettings(t, func(c *bootstrapv1.ServerConfig) { c.ClusterCidr = want.ClusterCidr })
	f.run(t, 2)
	assert.True(t, conditions.IsTrue(&f.listMachines(t)[0], controlplanev1.MachineUpToDateCondition), "the field repeats the inherited value")
}

func TestNetwork_ExistingClustersKeepTheirRanges(t *testing.T) {
	recorded, current := clusternetwork.Network{ClusterDomain: "recorded"}, clusternetwork.Network{ClusterDomain: "current"}
	for name, tc := range map[string]struct {
		servers   int
		record    *initialization.Record
		allowInit bool
		want      clusternetwork.Network
	}{
		"new cluster":                       {want: current},
		"first server was abandoned":        {record: &initialization.Record{Machine: "gone", Abandoned: true, Network: recorded}, want: current},
		"taken over":                        {servers: 1},
		"created by a release":              {servers: 1, record: &initialization.Record{Served: true}},
		"created by a release, and lost":    {record: &initialization.Record{Served: true}},
		"restored without Machines":         {record: &initialization.Record{Served: true, Network: recorded}, want: recorded},
		"created by a release, reinstalled": {record: &initialization.Record{Served: true}, allowInit: true},
	} {
		t.Run(name, func(t *testing.T) {
			// As after a move or a restore, no object has a status.
			s := testScope(tc.servers)
			s.Cluster.Status, s.ControlPlane.Status, s.workload = clusterv1.ClusterStatus{}, controlplanev1.KThreesControlPlaneStatus{}, workload.Observation{}
			s.Cluster.Spec.ClusterNetwork.ServiceDomain = current.ClusterDomain
			s.ControlPlane.Annotations = map[string]string{}
			if tc.record != nil {
				value, err := tc.record.Annotation()
				require.NoError(t, err)
				s.ControlPlane.Annotations[controlplanev1.InitializedAnnotation] = value
			}
			if tc.allowInit {
				s.ControlPlane.Annotations[controlplanev1.AllowInitAnnotation] = "true"
			}
			s.parseRecord()
			config := s.desired().Config(&machines.Creation{}, "new", s.network())
			assert.Equal(t, clusternetwork.Annotation(tc.want), config.Annotations[bootstrapv1.ClusterNetworkAnnotation])

			if tc.record != nil && tc.record.Served {
				p := plan{}
				p.record = s.restoreInput().NewRecord(initialization.Restore{})
				assert.Equal(t, tc.want, p.record.Network)
			}
		})
	}
}
