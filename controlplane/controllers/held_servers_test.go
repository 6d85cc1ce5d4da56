package controllers

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/restore"
)

func TestDecide_ReplacesHeldServersWithoutTheEndpoint(t *testing.T) {
	for _, servers := range []int{1, 3} {
		s := testScope(servers)
		for name := range s.Machines {
			markDeleting(s, name)
		}
		loseAPI(s)
		keepsData := func() plan {
			p := decide(s)
			assert.Empty(t, p.release)
			assert.Nil(t, p.delete)
			assert.Contains(t, waitMessages(p), "may hold the cluster's data")
			assert.NotContains(t, waitMessages(p), controlplanev1.AllowInitAnnotation)
			assert.NotContains(t, waitMessages(p), "restore")
			return p
		}
		p := keepsData()
		require.NotNil(t, p.create)
		assert.False(t, p.create.First)
		assert.Equal(t, metav1.ConditionFalse, availableCondition(s).Status)

		replacement := withoutData(addServer(s, "new"))
		s.now = s.now.Add(2 * etcd.JoinTimeout)
		p = keepsData()
		assert.Nil(t, p.create, "one replacement at a time")
		assert.Contains(t, waitMessages(p), "If Machine new cannot join")

		// The user confirms that the disks are destroyed.
		setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
		assert.Same(t, replacement, decide(s).delete)
		markDeleting(s, "new")
		p = decide(s)
		assert.Len(t, p.release, servers+1)
		assert.Nil(t, p.create)
	}
}

// newHeldCluster returns a scope with a restore request, whose Machines are all deleted. The hook keeps their servers running, and
// the load balancer has no backends.
func newHeldCluster() *scope {
	s := newLostCluster(3)
	for name := range s.Machines {
		markDeleting(s, name)
	}
	return s
}

func TestDecide_ReplacesHeldServersBeforeItRestores(t *testing.T) {
	s := newHeldCluster()
	p := decide(s)
	require.NotNil(t, p.create)
	assert.Empty(t, p.create.Snapshot)
	restored, _ := restoredCondition(s, &p)
	assert.Contains(t, restored.Message, "spec.restore.discardCurrentData")

	withoutData(addServer(s, "replacement"))
	assert.False(t, cmp.Or(decide(s).record, s.record).Restores())

	s.now = s.now.Add(2 * etcd.JoinTimeout)
	setRecord(t, s, decide(s).record)
	p = decide(s)
	require.NotNil(t, p.create)
	assert.Equal(t, "/snapshot-1", p.create.Snapshot)
	assert.False(t, p.create.Discards, "the restored server must check that the held servers are down")

	// The restored server waits, because a held server responds.
	withoutData(addServer(s, p.create.Name))
	s.now = s.now.Add(2 * etcd.JoinTimeout)
	p = decide(s)
	assert.Empty(t, p.discard)
	assert.Contains(t, waitMessages(p), "remove spec.restore")
	s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{}
	p = decide(s)
	require.Len(t, p.discard, 1)
	assert.Equal(t, s.record.Machine, p.discard[0].Name)
}

func TestDecide_RestoresOverHeldServersWithARecentDiscardCurrentData(t *testing.T) {
	s := newHeldCluster()
	requestRestore(s, testTime.Add(-2*restore.DiscardPeriod))
	s.ControlPlane.Spec.Restore.DiscardCurrentData = new(true)
	assert.False(t, cmp.Or(decide(s).record, s.record).Restores(), "the request may be left over in a manifest")

	s.ControlPlane.Spec.Restore.RequestedAt = metav1.NewTime(testTime)
	setRecord(t, s, decide(s).record)
	p := decide(s)
	require.NotNil(t, p.create)
	assert.Equal(t, "true", s.desired().Config(p.create, p.create.Name, s.network()).Annotations[bootstrapv1.RestoreDiscardsAnnotation])
	assert.Empty(t, p.discard, "the held servers stay until the snapshot has proven to work")
}
