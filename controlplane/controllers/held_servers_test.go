package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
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
