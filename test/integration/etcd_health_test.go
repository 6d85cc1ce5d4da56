package integration

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/fakek3s"
)

// The connections of both the operator and Cluster API end at the oldest server.
func TestCutOffServer_IsReportedAndReplaced(t *testing.T) {
	t.Parallel()
	s := newManagedFixture(t)
	s.scale(3)
	s.awaitSettled(3, 0)
	server := s.servers.k3s.Running()[0]

	s.servers.k3s.CutOff(server)
	s.awaitReason(controlplanev1.EtcdClusterHealthyCondition, controlplanev1.EtcdNotHealthyReason)

	node := &corev1.Node{}
	require.NoError(t, env.Client.Get(background, client.ObjectKey{Name: server}, node))
	node.Status.Conditions[0] = corev1.NodeCondition{
		Type: corev1.NodeReady, Status: corev1.ConditionUnknown, LastTransitionTime: metav1.NewTime(time.Now().Add(-time.Minute)),
	}
	require.NoError(t, env.Client.Status().Update(background, node))
	s.await("advice about Cluster API's connection", func() {}, func() error {
		message := conditions.GetMessage(s.controlPlane(), controlplanev1.EtcdClusterHealthyCondition)
		if !strings.Contains(message, "Stop K3s on Machine "+server) {
			return errors.New(message)
		}
		return nil
	})

	s.servers.k3s.Kill(server)
	require.NoError(t, s.env.Client.Delete(background, &clusterv1.Machine{ObjectMeta: s.metaOf(server)}))
	s.awaitSettled(3, 0)
	require.NotContains(t, s.servers.k3s.Members(), fakek3s.MemberName(server))
}

func TestFullDatabase_BlocksScalingUntilTheAlarmEnds(t *testing.T) {
	t.Parallel()
	s := newManagedFixture(t)
	s.awaitSettled(1, 0)

	s.servers.k3s.SetDatabaseSize(fakek3s.Quota)
	s.scale(3)
	s.awaitReason(controlplanev1.EtcdClusterHealthyCondition, controlplanev1.EtcdAlarmReason)
	require.Contains(t, conditions.GetMessage(s.controlPlane(), controlplanev1.ScalingUpCondition), "NOSPACE")
	require.Len(t, list(s, &clusterv1.MachineList{}).Items, 1)

	s.servers.k3s.SetDatabaseSize(fakek3s.Quota - 1)
	s.awaitSettled(3, 0)
	s.awaitReason(controlplanev1.EtcdClusterHealthyCondition, controlplanev1.EtcdAlmostFullReason)
}
