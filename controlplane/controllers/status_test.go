package controllers

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestReportVersions_ListsRunningVersionsLowestFirst(t *testing.T) {
	s := testScope(3)
	s.Machines["m0"].Status.NodeInfo.KubeletVersion = "v1.36.3+k3s10"
	s.Machines["m1"].Status.NodeInfo.KubeletVersion = "v1.36.3+k3s2"
	s.Machines["m2"].Status.NodeInfo = nil
	reportVersions(s)
	assert.Equal(t, []clusterv1.StatusVersion{
		{Version: "v1.36.3+k3s1", Replicas: 1}, {Version: "v1.36.3+k3s2", Replicas: 1}, {Version: "v1.36.3+k3s10", Replicas: 1},
	}, s.ControlPlane.Status.Versions)
	assert.Equal(t, "v1.36.3+k3s1", s.ControlPlane.Status.Version)

	neverJoined(s, "m2").Spec.Version = "v1.37.99+k3s1"
	s.Machines["m2"].Status.NodeInfo = nil
	reportVersions(s)
	assert.Equal(t, []clusterv1.StatusVersion{{Version: "v1.36.3+k3s2", Replicas: 1}, {Version: "v1.36.3+k3s10", Replicas: 2}},
		s.ControlPlane.Status.Versions, "a version that never started can be rolled back")

	s.workload.Members = append(s.workload.Members, k3s.Member{Name: memberOf("m2")})
	s.Machines["m2"].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf("m2")
	reportVersions(s)
	assert.Len(t, s.ControlPlane.Status.Versions, 2, "a version is not listed if only its etcd member started")
	s.ControlPlane.Spec.Version = "v1.36.3+k3s10"
	assert.Empty(t, versionInOrder(s))
	assert.Equal(t, []string{"v1.36.3+k3s10", "v1.36.3+k3s2", "v1.37.99+k3s1"}, s.etcd().MemberVersions())
}

func TestReportReplicas_CountsConditions(t *testing.T) {
	s := testScope(3)
	set := func(name string, types ...string) {
		for _, c := range types {
			s.Machines[name].Status.Conditions = append(s.Machines[name].Status.Conditions, metav1.Condition{Type: c, Status: metav1.ConditionTrue})
		}
	}
	set("m0", clusterv1.MachineReadyCondition, clusterv1.MachineAvailableCondition, clusterv1.MachineUpToDateCondition)
	set("m1", clusterv1.MachineReadyCondition)
	reportReplicas(s)
	status := s.ControlPlane.Status
	assert.Equal(t, []int32{3, 2, 1, 1}, []int32{*status.Replicas, *status.ReadyReplicas, *status.AvailableReplicas, *status.UpToDateReplicas})
	assert.Contains(t, status.Selector, "cluster.x-k8s.io/control-plane-name=cp")
}

func TestWriteStatus_NeverMixesTwoStatuses(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	replicas := func(count int32) controlplanev1.KThreesControlPlaneStatus {
		status := *f.controlPlane.Status.DeepCopy()
		status.Replicas = new(count)
		status.Versions = []clusterv1.StatusVersion{{Version: "v1.35.1+k3s1", Replicas: count}}
		return status
	}
	write := func(before *controlplanev1.KThreesControlPlane, status controlplanev1.KThreesControlPlaneStatus) {
		after := before.DeepCopy()
		after.Status = status
		require.NoError(t, f.writeStatus(context.Background(), before.DeepCopy(), after))
		f.run(t, 0)
	}
	write(f.controlPlane, replicas(4))
	outdated := f.controlPlane.DeepCopy()
	write(f.controlPlane, replicas(3))

	differs := replicas(4)
	differs.Versions[0].Version = "v1.35.2+k3s1"
	write(outdated, differs)
	assert.Equal(t, replicas(3), f.controlPlane.Status)
}
