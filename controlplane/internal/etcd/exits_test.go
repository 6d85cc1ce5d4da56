package etcd

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
)

// A new server restarts in its first two minutes, so nothing but its ready Node shows that it has worked.
func TestKeepsExiting_IsFalseWhileTheNodeOfANewServerIsReady(t *testing.T) {
	for ready, want := range map[corev1.ConditionStatus]bool{corev1.ConditionTrue: false, corev1.ConditionFalse: true, corev1.ConditionUnknown: true} {
		v := newView(3, justRegistered("m2"))
		now := metav1.NewTime(testTime)
		v.Nodes["m2"].Status.Conditions[0] = corev1.NodeCondition{Type: corev1.NodeReady, Status: ready, LastHeartbeatTime: now, LastTransitionTime: now}
		v.Probes = etcdprobe.Results{memberName("m2"): {State: etcdprobe.Down, EtcdOnly: true}}
		assert.Equal(t, want, v.KeepsExiting(v.Machines["m2"]), ready)
		assert.Equal(t, want, v.HasFailedStart(v.Machines["m2"]), ready)
	}
}
