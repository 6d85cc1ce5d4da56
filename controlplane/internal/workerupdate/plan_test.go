package workerupdate

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

// requested returns the scope of a worker whose update to newVersion can begin.
func requested() *scope {
	cluster := envtest.Cluster("default", "c")
	s := &scope{now: start, cluster: cluster, machine: envtest.Machine(cluster, "w"), controlPlane: envtest.ControlPlane(cluster), node: readyNode(oldVersion)}
	s.config = envtest.Config(s.machine)
	s.controlPlane.Spec.Version, s.controlPlane.Status.Version, s.controlPlane.Status.Replicas = newVersion, newVersion, new(int32(1))
	mark(s.machine, newVersion)
	return s
}

func onControlPlane(key, value string) func(*scope) {
	return func(s *scope) { metav1.SetMetaDataAnnotation(&s.controlPlane.ObjectMeta, key, value) }
}

func serverUpdate(phase inplace.Phase, replicas int32) func(*scope) {
	return func(s *scope) {
		s.controlPlane.Status.Replicas = &replicas
		onControlPlane(controlplanev1.InPlaceUpdateAnnotation, `{"machine":"server","phase":"`+string(phase)+`"}`)(s)
	}
}

func TestPlan_ChecksBeforeTheUpdateAndAgainBeforeTheSwitch(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*scope)
		// blocked is part of the message, or empty if the update may go on.
		blocked string
	}{
		"nothing in the way": {func(*scope) {}, ""},
		"newer servers": {func(s *scope) {
			s.controlPlane.Spec.Version, s.controlPlane.Status.Version = laterVersion, laterVersion
		}, ""},
		"older control plane": {
			func(s *scope) { s.controlPlane.Spec.Version = oldVersion }, "must not be newer than the servers",
		},
		"one older server":             {func(s *scope) { s.controlPlane.Status.Version = oldVersion }, "Waiting for all servers to run K3s " + newVersion},
		"unknown server version":       {func(s *scope) { s.controlPlane.Status.Version = "" }, "Waiting for all servers"},
		"single server is staging":     {serverUpdate(inplace.Staging, 1), "update of Machine server"},
		"one of three is staging":      {serverUpdate(inplace.Staging, 3), ""},
		"one of three is switching":    {serverUpdate(inplace.Switching, 3), "update of Machine server"},
		"server's update has stopped":  {serverUpdate(inplace.Stopped, 1), ""},
		"token rotation":               {onControlPlane(controlplanev1.TokenRotationAnnotation, `{"phase":"Restarting"}`), "token rotation"},
		"restore":                      {onControlPlane(controlplanev1.InitializedAnnotation, `{"restore":{"snapshot":"s"}}`), "restore"},
		"unreachable cluster":          {func(s *scope) { s.node, s.unreachable = nil, wait("Waiting for a connection") }, "a connection"},
		"Node is not ready":            {func(s *scope) { s.node.Status.Conditions[0].Status = corev1.ConditionUnknown }, "to become ready"},
		"downgrade":                    {func(s *scope) { s.node = readyNode(laterVersion) }, "cannot be downgraded"},
		"air-gapped":                   {func(s *scope) { s.config.Spec.Install.AirGapped = new(true) }, "install.airGapped"},
		"Machine awaits a remediation": {markUnhealthy, "to be remediated"},
	} {
		t.Run(name, func(t *testing.T) {
			s := requested()
			begun := plan(s).Record
			test.change(s)

			first := plan(s)
			s.record = *begun
			s.record.Phase = inplace.Switching
			switching := plan(s)

			assert.Positive(t, first.RequeueAfter)
			if test.blocked == "" {
				assert.Equal(t, inplace.Stage, first.Action)
				assert.Equal(t, inplace.Switch, switching.Action)
				return
			}
			assert.Nil(t, first.Record)
			assert.Empty(t, first.Action)
			assert.Contains(t, first.Status.Message, test.blocked)
			assert.NotEqual(t, inplace.Switch, switching.Action)
		})
	}
}

func markUnhealthy(s *scope) {
	s.machine.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.MachineHealthCheckSucceededCondition, Status: metav1.ConditionFalse},
		{Type: clusterv1.MachineOwnerRemediatedCondition, Status: metav1.ConditionFalse},
	}
}

func TestPlan_RefusesAnInvalidVersion(t *testing.T) {
	s := requested()
	s.machine.Spec.Version = "v1.36.3"

	p := plan(s)

	assert.Empty(t, p.Action)
	assert.Equal(t, controlplanev1.ReplacementRequiredReason, p.Status.Reason)
	assert.Contains(t, p.Status.Message, "not a valid K3s version")
}

func TestPlan_CancelsAStagedUpdateThatIsNoLongerRequested(t *testing.T) {
	for name, change := range map[string]func(*scope){
		"different version in the MachineDeployment": func(s *scope) { s.superseded = true },
		"different version in the record":            func(s *scope) { s.record.Version = laterVersion },
		"different image repository":                 func(s *scope) { s.controlPlane.Spec.NodeTasks.ImageRepository = "example.com/k3s" },
		"mark removed":                               func(s *scope) { delete(s.machine.Annotations, clusterv1.UpdateInProgressAnnotation) },
	} {
		t.Run(name, func(t *testing.T) {
			s := requested()
			s.record = *plan(s).Record
			change(s)

			p := plan(s)

			assert.Equal(t, inplace.Finish, p.Action)
			assert.Equal(t, controlplanev1.UpdatingReason, p.Status.Reason)
		})
	}
}

func TestPlan_StoppedUpdateStartsAgainWithADifferentImageRepository(t *testing.T) {
	s := requested()
	s.record = *plan(s).Record
	s.record.Phase, s.record.Failure = inplace.Stopped, inplace.Status{Reason: controlplanev1.RolledBackReason}
	require.Nil(t, plan(s).Record)

	s.controlPlane.Spec.NodeTasks.ImageRepository = "example.com/k3s"

	assert.Equal(t, &inplace.Record{}, plan(s).Record)
}

func TestPlan_BeginsWithTheEmbeddedRegistryOnlyWithADigest(t *testing.T) {
	s := requested()
	begun := plan(s).Record
	s.serverConfig = k3s.Config{"embedded-registry": true}
	p := plan(s)
	assert.Nil(t, p.Record)
	assert.Equal(t, controlplanev1.UpdatingReason, p.Status.Reason, "Cluster API must keep waiting")
	assert.Contains(t, p.Status.Message, "spec.nodeTasks.imageDigests")

	s.record = *begun
	assert.Equal(t, inplace.Stage, plan(s).Action, "a running update continues")

	s.record = inplace.Record{}
	s.controlPlane.Spec.NodeTasks.ImageDigests = &[]controlplanev1.ImageDigest{{Version: newVersion, Digest: "sha256:ab"}}
	assert.Equal(t, inplace.Stage, plan(s).Action)
}

func TestPlan_DoesNotBeginIfTheVersionRemovesAFlag(t *testing.T) {
	s := requested()
	s.node.Status.NodeInfo.KubeletVersion = "v1.34.5+k3s1"
	s.config.Spec.AgentConfig.KubeletArgs = []string{"pod-infra-container-image=a"}

	p := plan(s)

	assert.Nil(t, p.Record)
	assert.Contains(t, p.Status.Message, "pod-infra-container-image")
}
