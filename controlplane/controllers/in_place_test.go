package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/snapshot"
)

const nextPatch = "v1.36.4+k3s1"

// inPlaceScope returns a control plane with the strategy InPlace whose spec requests a patch upgrade.
func inPlaceScope(servers int) *scope {
	s := testScope(servers)
	s.inPlace.enabled = true
	s.ControlPlane.Spec.Version, s.ControlPlane.Spec.Rollout.Strategy.Type = nextPatch, controlplanev1.InPlace
	for _, node := range s.workload.Nodes {
		node.Status.NodeInfo.KubeletVersion = testVersion
	}
	return s
}

// updating puts the update of m0 into a phase.
func updating(s *scope, phase inplace.Phase) *inplace.Record {
	s.inPlace.record = s.newUpdate(s.Machines["m0"])
	s.inPlace.record.Phase, s.inPlace.record.Since = phase, metav1.NewTime(s.now)
	return &s.inPlace.record
}

func TestDecide_BeginsAnInPlaceUpdateOnlyIfItIsSafeAndAllowed(t *testing.T) {
	label := func(s *scope) { s.ControlPlane.Spec.KThreesConfigSpec.AgentConfig.NodeLabels = []string{"a=b"} }
	stopped := func(reason string) func(*scope) {
		return func(s *scope) {
			updating(s, inplace.Stopped).Failure = inplace.Status{Reason: reason, Message: "the cause"}
		}
	}
	rolledBack, refused := stopped(controlplanev1.RolledBackReason), stopped(controlplanev1.UpdateRefusedReason)
	type changes = []func(*scope)
	for name, tc := range map[string]struct {
		servers int
		change  changes
		// reason and waits are empty if the update begins.
		reason, waits string
	}{
		"one server":    {servers: 1},
		"three servers": {servers: 3},
		"two with a database": {servers: 2, change: changes{useDatabase, func(s *scope) {
			for _, config := range s.Configs {
				config.Spec = s.ControlPlane.Spec.KThreesConfigSpec
			}
		}}},
		"two voters":      {2, nil, controlplanev1.UpdatingReason, "two voters"},
		"the gate is off": {1, changes{func(s *scope) { s.inPlace.enabled = false }}, controlplanev1.InPlaceUpdatesDisabledReason, "InPlaceUpdates"},
		"a replacement":   {3, changes{label}, controlplanev1.ReplacementRequiredReason, "spec.kthreesConfigSpec.agentConfig.nodeLabels"},
		"one replacement": {
			3,
			changes{func(s *scope) { s.Configs["m2"].Spec.PreK3sCommands = []string{"a"} }},
			controlplanev1.ReplacementRequiredReason,
			"Machine m2",
		},
		"a server is down":  {3, changes{func(s *scope) { setNode(s, "m2", corev1.NodeReady, corev1.ConditionUnknown) }}, controlplanev1.UpdatingReason, "m2"},
		"the token is lost": {1, changes{func(s *scope) { s.credentials.Token = nil }}, controlplanev1.UpdatingReason, "join token"},
		"a token rotation": {
			1,
			changes{func(s *scope) { s.rotation.record = rotation.Record{Phase: controlplanev1.TokenRotationCleaningUp} }},
			controlplanev1.UpdatingReason, "token rotation",
		},
		"a skipped minor version": {1, changes{func(s *scope) { s.ControlPlane.Spec.Version = "v1.38.0+k3s1" }}, controlplanev1.UpdatingReason, "cannot skip"},
		"a Node that is ahead of its Machine": {
			1, changes{func(s *scope) { s.workload.Nodes["m0"].Status.NodeInfo.KubeletVersion = "v1.36.5+k3s1" }}, controlplanev1.UpdatingReason, "downgraded",
		},
		"an unsafe etcd upgrade": {1, changes{func(s *scope) {
			s.ControlPlane.Spec.Version, s.Machines["m0"].Status.NodeInfo.KubeletVersion = "v1.37.0+k3s1", "v1.36.1+k3s1"
		}}, controlplanev1.UpdatingReason, "unsafe for etcd"},
		"after a rollback":            {1, changes{rolledBack, func(s *scope) { s.now = s.now.Add(time.Hour) }}, controlplanev1.RolledBackReason, "has stopped"},
		"a new spec after a rollback": {servers: 1, change: changes{rolledBack, func(s *scope) { s.ControlPlane.Spec.Version = "v1.36.5+k3s1" }}},
		"soon after a refusal":        {1, changes{refused}, controlplanev1.UpdateRefusedReason, "try again"},
		"later after a refusal":       {servers: 1, change: changes{refused, func(s *scope) { s.now = s.now.Add(time.Minute) }}},
		"a retry after a rollback": {servers: 1, change: changes{rolledBack, func(s *scope) {
			s.ControlPlane.Annotations[controlplanev1.RetryInPlaceUpdateAnnotation] = "true"
		}}},
	} {
		t.Run(name, func(t *testing.T) {
			s := inPlaceScope(tc.servers)
			for _, change := range tc.change {
				change(s)
			}
			p := decide(s)
			assert.Zero(t, p.machineChange)
			c := updatingCondition(s, &p)
			if tc.reason == "" {
				require.Equal(t, inplace.Stage, p.update.Action, c.Message)
				assert.Equal(t, "m0", p.update.Record.Machine)
				return
			}
			assert.Empty(t, p.update.Action)
			assert.Equal(t, tc.reason, c.Reason)
			assert.Contains(t, c.Message, tc.waits)
			assert.Contains(t, rollingOutCondition(s, &p).Message, p.update.Status.Message)
		})
	}
}

func TestDecide_FallbackReplacesOnlyTheMachinesThatNeedIt(t *testing.T) {
	s := inPlaceScope(3)
	s.ControlPlane.Spec.Rollout.Strategy.InPlace.Fallback = controlplanev1.FallbackReplace
	s.Configs["m1"].Spec.PreK3sCommands = []string{"a"}
	p := decide(s)
	assert.NotNil(t, p.create)
	assert.Empty(t, p.update.Action)

	addServer(s, "m3").Spec.Version = nextPatch
	p = decide(s)
	require.NotNil(t, p.delete, waitMessages(p))
	assert.Equal(t, "m1", p.delete.Name)
}

func TestNewUpdate_RewindsOnlyASoleEtcdMemberThatOptedIn(t *testing.T) {
	for _, tc := range []struct {
		servers         int
		optIn, database bool
		want            bool
	}{{1, true, false, true}, {1, false, false, false}, {3, true, false, false}, {1, true, true, false}} {
		s := inPlaceScope(tc.servers)
		if tc.optIn {
			s.ControlPlane.Spec.Rollout.Strategy.InPlace.DatabaseRewind = controlplanev1.RewindIfRequired
		}
		if tc.database {
			useDatabase(s)
		}
		assert.Equal(t, tc.want, s.newUpdate(s.Machines["m0"]).Rewind, "%+v", tc)
	}
}

func TestAdmit_BlocksOtherDisruptionsUntilAnUpdateIsOverdue(t *testing.T) {
	for name, of := range map[string]func(*scope) disruption{
		"creation":                    func(*scope) disruption { return disruption{create: &machines.Creation{}} },
		"deletion":                    func(s *scope) disruption { return disruption{delete: s.Machines["m1"]} },
		"deletion of the same server": func(s *scope) disruption { return disruption{delete: s.Machines["m0"]} },
		"restart":                     func(s *scope) disruption { return disruption{restart: s.Machines["m1"]} },
		"member removal": func(s *scope) disruption {
			return disruption{remove: &removal{machine: s.Machines["m1"], node: s.workload.Nodes["m1"], member: memberOf("m1")}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := inPlaceScope(3)
			s.ControlPlane.Spec.Rollout.Strategy.InPlace.Fallback = controlplanev1.FallbackReplace
			updating(s, inplace.Staging)
			require.Nil(t, (&plan{}).admit(s, of(s)))
			deadline := updating(s, inplace.Switching).Deadline()
			assert.Contains(t, messageOf((&plan{}).admit(s, of(s))), "in-place update of Machine m0")
			s.now = deadline
			assert.Nil(t, (&plan{}).admit(s, of(s)))
		})
	}
}

func TestDecide_DefersTheRemediationOfAServerThatIsBeingUpdated(t *testing.T) {
	s := inPlaceScope(3)
	record := updating(s, inplace.Switching)
	machine := kill(s, "m0")
	p := decide(s)
	assert.Nil(t, p.delete)
	require.NotNil(t, p.refused)
	assert.Equal(t, controlplanev1.RemediationDeferredReason, p.refused.Reason)
	assert.Contains(t, s.desired().Annotations(machine), clusterv1.MachineSkipRemediationAnnotation)
	assert.NotContains(t, s.desired().Annotations(s.Machines["m1"]), clusterv1.MachineSkipRemediationAnnotation)

	machine.Annotations[clusterv1.MachineSkipRemediationAnnotation] = "true"
	assert.NotContains(t, s.desired().Annotations(machine), clusterv1.MachineSkipRemediationAnnotation, "the user's annotation is not taken over")
	delete(machine.Annotations, clusterv1.MachineSkipRemediationAnnotation)

	s.now = record.Deadline()
	assert.Same(t, machine, decide(s).delete)
	assert.NotContains(t, s.desired().Annotations(machine), clusterv1.MachineSkipRemediationAnnotation)
}

func TestMayRestart_WaitsForAWorkersUpdateOnlyWithASingleServer(t *testing.T) {
	for _, tc := range []struct {
		servers int
		phase   inplace.Phase
		want    string
	}{{1, inplace.Switching, "Waiting for the in-place update of Machine w to finish"}, {1, inplace.Staging, ""}, {3, inplace.Switching, ""}} {
		s := inPlaceScope(tc.servers)
		updating(s, inplace.Staging)
		record, err := inplace.Record{Machine: "w", Phase: tc.phase, Since: metav1.NewTime(s.now)}.Annotation()
		require.NoError(t, err)
		scheme := runtime.NewScheme()
		require.NoError(t, clusterv1.AddToScheme(scheme))
		r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(&clusterv1.Machine{
			Namespace: "ns", Name: "w", Labels: map[string]string{clusterv1.ClusterNameLabel: "c1"},
			Annotations: map[string]string{controlplanev1.InPlaceUpdateAnnotation: record},
		}).Build()}
		r.readRestartingWorkers(t.Context(), s)
		assert.Equal(t, tc.want, messageOf((&plan{}).mayRestart(s, s.Machines["m0"])), "%+v", tc)
	}
}

func TestReportVersions_OmitsAVersionThatCanStillBeRolledBack(t *testing.T) {
	s := inPlaceScope(1)
	updating(s, inplace.Switching)
	s.Machines["m0"].Status.NodeInfo.KubeletVersion = nextPatch
	reportVersions(s)
	assert.Equal(t, testVersion, s.ControlPlane.Status.Version)

	s.Machines["m0"].Spec.Version = nextPatch
	reportVersions(s)
	assert.Equal(t, nextPatch, s.ControlPlane.Status.Version)
}

// useEmbeddedRegistry lets the servers pull every image from the other Nodes.
func useEmbeddedRegistry(s *scope) {
	s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EmbeddedRegistry = new(true)
	for _, config := range s.Configs {
		config.Spec = s.ControlPlane.Spec.KThreesConfigSpec
	}
}

func pinTaskImage(s *scope, version string) {
	s.ControlPlane.Spec.NodeTasks.ImageDigests = &[]controlplanev1.ImageDigest{{Version: version, Digest: "sha256:ab"}}
}

func TestDecide_BeginsAnInPlaceUpdateWithTheEmbeddedRegistryOnlyWithADigest(t *testing.T) {
	s := inPlaceScope(3)
	s.ControlPlane.Spec.Rollout.Strategy.InPlace.Fallback = controlplanev1.FallbackReplace
	useEmbeddedRegistry(s)
	target := inplace.Digest(&s.ControlPlane.Spec)
	pinTaskImage(s, testVersion)
	assert.Equal(t, target, inplace.Digest(&s.ControlPlane.Spec), "the digest of a different version restarts no update")
	p := decide(s)
	assert.Zero(t, p.machineChange)
	assert.Nil(t, p.update.Record)
	assert.Contains(t, updatingCondition(s, &p).Message, "spec.nodeTasks.imageDigests")

	updating(s, inplace.Staging)
	assert.Equal(t, inplace.Stage, decide(s).update.Action, "a running update continues")

	s.inPlace.record = inplace.Record{}
	pinTaskImage(s, nextPatch)
	assert.Equal(t, inplace.Stage, decide(s).update.Action)
}

// K3s keeps five snapshots for each name.
func TestDescribeUpdate_SavesOneSnapshotForEachRolloutUnderOneName(t *testing.T) {
	s := inPlaceScope(3)
	requested := func() string {
		p := plan{}
		_ = p.describeUpdate(s, s.Machines["m0"]).Snapshot()
		return p.snapshot
	}
	updating(s, inplace.Staging)
	s.snapshots = []snapshot.Snapshot{snapshotAged("before-update-m0-1", onDisk, time.Minute)}
	assert.Equal(t, "before-update", requested(), "the snapshot predates an earlier change")

	s.Machines["m1"].Spec.Version = nextPatch
	s.Machines["m1"].Status.NodeInfo.KubeletVersion, s.workload.Nodes["m1"].Status.NodeInfo.KubeletVersion = nextPatch, nextPatch
	assert.Empty(t, requested(), "the snapshot was saved before the first server's update")
}
