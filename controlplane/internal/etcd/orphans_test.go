package etcd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

func TestOrphans_AreMembersAndNodesWithoutAMachine(t *testing.T) {
	left := withNodeAnnotations("m1", map[string]string{k3s.EtcdRemovedNodeNameAnnotation: memberName("m1")})
	unnamed := withNodeAnnotations("m1", nil)
	for name, tc := range map[string]struct {
		view *View
		want []string
	}{
		"every server has a Machine":         {view: newView(2)},
		"a server without a Machine":         {newView(2, withoutMachine("m1")), []string{"Node m1", "etcd member " + memberName("m1")}},
		"a voter without a Node":             {newView(2, orphanedVoter), []string{"etcd member orphan"}},
		"a learner without a Node":           {newView(2, withoutMachine("m1"), withoutNode("m1"), learner("m1")), []string{"etcd member " + memberName("m1")}},
		"a member that has not started":      {view: newView(2, unstartedMember)},
		"a Machine that recorded its member": {view: newView(2, withoutNode("m1"))},
		"a Node that left etcd":              {view: newView(2, withoutMachine("m1"), withoutMember("m1"), left)},
		"a Node whose member is missing":     {view: newView(2, withoutMachine("m1"), withoutMember("m1"))},
		"a running Node without a member":    {newView(2, withoutMachine("m1"), withoutMember("m1"), unnamed), []string{"Node m1"}},
		"a failed Node without a member":     {view: newView(2, withoutMachine("m1"), withoutMember("m1"), unnamed, silent("m1"))},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, tc.view.Orphans())
			refused := tc.view.MatchesMachines(nil)
			if tc.want == nil {
				assert.Nil(t, refused)
				return
			}
			require.NotNil(t, refused)
			assert.Equal(t, OrphanReason, refused.Reason)
			assert.Contains(t, refused.Message, strings.Join(tc.want, ", "))
		})
	}
}

func TestMatchesMachines_NeedsTheMemberListOnlyWithEmbeddedEtcd(t *testing.T) {
	runChecks(t, func(v *View) *refusal.Error { return v.MatchesMachines(nil) }, map[string]checkCase{
		"the member list is unknown": {newView(2, membersUnknown), MembersUnknownReason, "timeout"},
		"an external datastore":      {view: newView(2, externalDatastore, withoutMachine("m1"))},
	})
}

func TestProblems_AdviseNoRemovalOfAMemberThatMayBelongToABootingServer(t *testing.T) {
	problems := strings.Join(newView(2, unidentified("m1")).Problems(), "\n")
	assert.Contains(t, problems, memberName("m1")+" has no Machine. It may belong to Machine m1")
	assert.NotContains(t, problems, "delete")
	assert.Contains(t, strings.Join(newView(2, withoutMachine("m1")).Problems(), "\n"), "delete its Node")
}

func TestProblems_AdviseNoDeletionOfANodeThatK3sHasNotAnnotatedYet(t *testing.T) {
	view := newView(2, withNodeAnnotations("m1", nil))
	view.Machines["m1"].Status.NodeRef.Name = ""
	problems := strings.Join(view.Problems(), "\n")
	assert.Contains(t, problems, "Node m1 has no Machine. It may belong to Machine m1")
	assert.NotContains(t, problems, "delete")
}

func TestLeftoverNodes_OmitsEveryNodeThatMayHaveAMember(t *testing.T) {
	deleted := func(changes ...change) *View {
		return newView(3, append(changes, withoutMachine("m2"), withoutMember("m2"), silent("m2"))...)
	}
	for name, tc := range map[string]struct {
		view     *View
		leftover int
	}{
		"K3s recorded the removal":       {deleted(withNodeAnnotations("m2", map[string]string{k3s.EtcdRemovedNodeNameAnnotation: "m2"})), 1},
		"K3s did not record the removal": {deleted(), 1},
		"the Node never had a member":    {view: deleted(withNodeAnnotations("m2", nil))},
		"a member has no Machine":        {view: deleted(orphanedVoter)},
		"a member is joining":            {view: deleted(unstartedMember)},
		"a Machine has no nodeRef":       {view: deleted(func(v *View) { v.Machines["m1"].Status.NodeRef.Name = "" })},
		"the member list is unknown":     {view: deleted(membersUnknown)},
		"the Node is ready":              {view: newView(3, withoutMachine("m2"), withoutMember("m2"))},
		"the Node has a member":          {view: newView(3, withoutMachine("m2"), silent("m2"))},
		"the Node has a Machine":         {view: newView(3, withoutMember("m2"), silent("m2"))},
	} {
		assert.Len(t, tc.view.LeftoverNodes(), tc.leftover, name)
	}
}

func TestProblems_OmitOnlyTheMemberAndTheNodeOfAStartingServer(t *testing.T) {
	starting := func(v *View) {
		node := v.Nodes["m2"]
		unidentified("m2")(v)
		node.Annotations[k3s.EtcdNodeNameAnnotation] = memberName("host-m2")
		v.Nodes["m2"] = node
		v.Machines["m2"].CreationTimestamp.Time = v.Now
	}
	assert.Empty(t, newView(3, starting).Problems())
	assert.Empty(t, newView(3, starting, withoutNode("m2")).Problems())

	for name, unexplained := range map[string]change{
		"a second member":   orphanedVoter,
		"a second Node":     func(v *View) { v.Nodes["other"] = v.Nodes["m0"].DeepCopy() },
		"a failing member":  func(v *View) { v.Probes = etcdprobe.Results{memberName("host-m2"): {State: etcdprobe.Down}} },
		"an overdue server": func(v *View) { v.Machines["m2"].CreationTimestamp.Time = v.Now.Add(-JoinTimeout) },
	} {
		assert.Contains(t, strings.Join(newView(3, starting, unexplained).Problems(), "\n"), memberName("m2")+" has no Machine", name)
	}
}
