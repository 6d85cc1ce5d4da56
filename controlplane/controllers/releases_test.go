package controllers

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const firstReleaseRoleAnnotation = "bootstrap.cluster.x-k8s.io/k3s-order"

// recordAsFirstRelease sets the record that v0.1.0 wrote when it chose m0 as the first server, a minute after the control plane
// was created.
func recordAsFirstRelease(s *scope, reinit bool) {
	s.ControlPlane.CreationTimestamp = metav1.NewTime(testTime.Add(-time.Minute))
	setAnnotation(s, controlplanev1.InitializedAnnotation,
		fmt.Sprintf(`{"time":%q,"machine":"m0","anew":%t,"certificates":{},"token":"scrypt-15-8-1:c2FsdA:c3Vt"}`, testTime.Format(time.RFC3339), reinit))
}

func TestDecide_ContinuesTheInitializationOfTheFirstRelease(t *testing.T) {
	s := newFirstServer(1)
	withoutData(s.Machines["m0"])
	recordAsFirstRelease(s, true)
	assert.Equal(t, initialization.Starting, s.state().Phase)
	assert.NotNil(t, decide(s).initialize, "the role was not assigned yet")
	assert.True(t, s.record.Reinit)

	s.Configs["m0"].Annotations = map[string]string{firstReleaseRoleAnnotation: "init-anew"}
	p := decide(s)
	assert.Nil(t, p.initialize)
	assert.Nil(t, p.record)
	s.workload.Ready = true
	assert.False(t, deletesEtcdProxy(t, s, "m0"), "cluster-api-k3s did not create this server")
}

func TestDecide_ContinuesTheFirstReleasesRemediationOfTheFirstServer(t *testing.T) {
	s := testScope(0)
	s.ControlPlane.Spec.Replicas = new(int32(1))
	recordAsFirstRelease(s, false)
	assert.Nil(t, decide(s).create, "without a remediation, the Machine may be missing from a backup")

	setAnnotation(s, controlplanev1.RemediationInProgressAnnotation, remediationRecord("m0", time.Minute, 0))
	p := decide(s)
	require.NotNil(t, p.create)
	assert.True(t, p.create.First)
	require.NotNil(t, p.record)
	setRecord(t, s, p.record)
	assert.Nil(t, decide(s).record, "the record is written once")

	delete(s.ControlPlane.Annotations, controlplanev1.RemediationInProgressAnnotation)
	s.parseRecord()
	withoutData(addServer(s, "m1"))
	assert.NotNil(t, decide(s).initialize)
}

// v0.1.0 did not record that initialization had completed, and a restore drops the status.
func TestDecide_KeepsTheOnlyServerInABackupOfTheFirstRelease(t *testing.T) {
	s := testScope(1)
	recordAsFirstRelease(s, false)
	s.ControlPlane.CreationTimestamp = metav1.NewTime(testTime.Add(time.Hour))
	s.parseRecord()
	loseStatus(s)
	markUnhealthy(s, "m0")
	p := decide(s)
	assert.Nil(t, p.delete)
	assert.NotNil(t, p.refused)
}

func TestIsPlaceholderNode_RecognizesTheLabelOfEveryRelease(t *testing.T) {
	node := workload.PlaceholderNode(&k3s.Member{Name: "gone"})
	assert.True(t, legacy.IsPlaceholderNode(node))
	delete(node.Labels, controlplanev1.PlaceholderNodeLabel)
	assert.False(t, legacy.IsPlaceholderNode(node))
	node.Labels["controlplane.cluster.x-k8s.io/k3s-stand-in"] = ""
	assert.True(t, legacy.IsPlaceholderNode(node))
}
