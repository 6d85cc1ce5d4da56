package etcd

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/pkg/refusal"
)

func TestCanRemove_RequiresAQuorumOfTheRemainingVoters(t *testing.T) {
	runChecks(t, func(v *View) *refusal.Error { return v.CanRemove(v.Machines["m0"]) }, map[string]checkCase{
		"one of three":                       {view: newView(3)},
		"one of two":                         {view: newView(2)},
		"the only voter":                     {newView(1), QuorumReason, "only etcd voter"},
		"the only voter, with a learner":     {newView(2, learner("m1")), QuorumReason, "only etcd voter"},
		"the unhealthy one of three":         {view: newView(3, down("m0"))},
		"one other of three is down":         {newView(3, down("m1")), QuorumReason, "1 healthy voters of 2"},
		"one other of three is silent":       {newView(3, silent("m1")), QuorumReason, "1 healthy voters of 2"},
		"one other of three has no Node":     {newView(3, nodeDeleted("m1")), QuorumReason, "Restart K3s on Machine m1"},
		"one other of four is down":          {view: newView(4, down("m1"))},
		"two others of five are down":        {newView(5, down("m1"), down("m2")), QuorumReason, "2 healthy voters of 4"},
		"an orphan is not a healthy voter":   {newView(2, orphanedVoter), QuorumReason, "1 healthy voters of 2"},
		"a deleted server has its hook":      {view: newView(3, deleting("m1"))},
		"a deleted server has lost its hook": {newView(3, deleting("m1"), withoutHook("m1")), QuorumReason, "1 healthy voters of 2"},
		"a learner":                          {view: newView(3, learner("m0"), down("m1"))},
		"a server without a member":          {view: newView(3, withoutMember("m0"), down("m1"))},
		"a server with a presumed member":    {newView(3, unidentified("m0"), down("m1")), QuorumReason, "1 healthy voters of 2"},
		"the member list is unknown":         {view: newView(1, membersUnknown)},
		"an external datastore":              {view: newView(1, externalDatastore)},
	})
}

func TestQuorumChecks_AdviseNoRestartUnlessTheNodeWasDeleted(t *testing.T) {
	booting := func(v *View) { v.Machines["m1"].Status = clusterv1.MachineStatus{} }
	for name, tc := range map[string]struct {
		view *View
		says string
	}{
		"the server is booting":       {newView(2, withoutNode("m1"), booting), "Waiting for Machine m1 to register a Node"},
		"the Node is not labeled yet": {newView(2, withoutNode("m1")), "Waiting for Machine m1 to register a Node"},
		"the Nodes cannot be listed":  {newView(2, nodeDeleted("m1"), func(v *View) { v.NodesErr = errors.New("timeout") }), "0 healthy voters"},
	} {
		for _, refused := range []*refusal.Error{tc.view.CanRemove(tc.view.Machines["m0"]), tc.view.CanRestart(tc.view.Machines["m0"])} {
			require.NotNil(t, refused, name)
			assert.Contains(t, refused.Message, tc.says, name)
			assert.NotContains(t, refused.Message, "Restart K3s", name)
		}
	}
}

func TestCanRestart_AllowsOnlyAnUnavoidableOutage(t *testing.T) {
	runChecks(t, func(v *View) *refusal.Error { return v.CanRestart(v.Machines["m0"]) }, map[string]checkCase{
		"the only voter":              {view: newView(1)},
		"one of two":                  {view: newView(2)},
		"the other of two is down":    {newView(2, down("m1")), QuorumReason, "0 healthy voters of 2"},
		"one of three":                {view: newView(3)},
		"one other of three is down":  {newView(3, down("m1")), QuorumReason, "1 healthy voters of 3"},
		"one other of five is down":   {view: newView(5, down("m1"))},
		"two others of five are down": {newView(5, down("m1"), silent("m2")), QuorumReason, "2 healthy voters of 5"},
		"the member list is unknown":  {newView(3, membersUnknown), MembersUnknownReason, "timeout"},
		"an external datastore":       {view: newView(3, externalDatastore, silent("m1"))},
	})
}

func TestCanRemoveOrphan_RequiresAQuorumOfTheRemainingVoters(t *testing.T) {
	runChecks(t, func(v *View) *refusal.Error { return v.CanRemoveOrphan("orphan") }, map[string]checkCase{
		"one healthy voter remains":          {view: newView(1, orphanedVoter)},
		"one of three is down":               {view: newView(3, orphanedVoter, down("m0"))},
		"one of two is down":                 {newView(2, orphanedVoter, down("m0")), QuorumReason, "member orphan"},
		"two of three are down":              {newView(3, orphanedVoter, down("m0"), down("m1")), QuorumReason, "member orphan"},
		"a learner does not count":           {view: newView(2, orphanedVoter, learner("m1"))},
		"a deleted server has lost its hook": {newView(2, orphanedVoter, deleting("m1"), withoutHook("m1")), QuorumReason, "member orphan"},
		"the orphan is the only voter":       {newView(0, orphanedVoter), QuorumReason, "member orphan"},
	})
}

func TestCanAdd_RequiresAHealthyVoterOnEveryMachine(t *testing.T) {
	runChecks(t, (*View).CanAdd, map[string]checkCase{
		"all voters are healthy":     {view: newView(3)},
		"a learner":                  {newView(3, learner("m2")), MemberJoiningReason, memberName("m2")},
		"a member has not started":   {newView(3, unstartedMember), MemberJoiningReason, "192.0.2.9"},
		"a voter is down":            {newView(3, down("m1")), MemberUnhealthyReason, "Machine m1"},
		"two voters are down":        {newView(3, down("m2"), down("m1")), MemberUnhealthyReason, "Machine m1"},
		"a Node is silent":           {newView(3, silent("m1")), MemberUnhealthyReason, "Machine m1"},
		"a Machine has no Node":      {newView(3, withoutNode("m1")), MemberUnhealthyReason, "no Node"},
		"a Machine has no member":    {newView(3, withoutMember("m1")), MemberUnhealthyReason, "no etcd member"},
		"the member list is unknown": {newView(3, membersUnknown), MemberUnhealthyReason, "timeout"},
		"an external datastore":      {view: newView(3, externalDatastore, silent("m1"))},
	})
}

func TestHasQuorum_RequiresAMajorityOfHealthyVoters(t *testing.T) {
	runChecks(t, (*View).HasQuorum, map[string]checkCase{
		"the only voter is healthy":           {view: newView(1)},
		"one of two is down":                  {newView(2, down("m1")), QuorumReason, "1 healthy voters of 2"},
		"one of three is down":                {view: newView(3, down("m1"))},
		"two of three are down":               {newView(3, down("m1"), silent("m2")), QuorumReason, "1 healthy voters of 3"},
		"two of five are down":                {view: newView(5, down("m1"), down("m2"))},
		"a learner does not count":            {view: newView(2, learner("m1"))},
		"a starting server counts as healthy": {view: newView(2, down("m1"), justRegistered("m1"))},
		"a deleted server is not starting":    {newView(2, down("m1"), justRegistered("m1"), deleting("m1")), QuorumReason, "1 healthy voters of 2"},
		"the member list is unknown":          {newView(3, membersUnknown), MembersUnknownReason, "timeout"},
		"an external datastore":               {view: newView(3, externalDatastore)},
	})
}
