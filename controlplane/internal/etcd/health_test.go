package etcd

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// The management cluster's clock may be ahead of the servers' clocks, and K3s renews heartbeats only every five minutes.
func TestMemberHealth_DoesNotDependOnTheClock(t *testing.T) {
	v := newView(3)
	v.Now = testTime.Add(8 * time.Minute)
	for _, machine := range v.Machines {
		status, message := v.MemberHealth(machine)
		assert.Equal(t, metav1.ConditionTrue, status, message)
	}
}

// Only K3s before 1.34 sets the master label.
func TestMemberHealth_DoesNotDependOnTheLabelOfOldVersions(t *testing.T) {
	v := newView(3)
	v.Nodes["m1"].Labels["node-role.kubernetes.io/master"] = "true"
	for name, machine := range v.Machines {
		require.True(t, k3s.IsControlPlaneNode(v.Nodes[name]))
		status, message := v.MemberHealth(machine)
		assert.Equal(t, metav1.ConditionTrue, status, message)
	}
}
