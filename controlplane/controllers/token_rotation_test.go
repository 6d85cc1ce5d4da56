package controllers

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// rotatingScope returns the scope of three servers whose token rotation is in the given phase, or has not started if it is empty.
func rotatingScope(phase controlplanev1.TokenRotationPhase) *scope {
	s := testScope(3)
	s.ControlPlane.Spec.Rollout.RotateTokensAfter = metav1.NewTime(testTime)
	s.rotation.enabled, s.rotation.record.Phase = true, phase
	s.credentials.TokenSecrets.Current = s.credentials.Token
	if s.rotation.record.Exclusive() {
		s.credentials.Token, s.credentials.TokenErr = nil, refusal.New(controlplanev1.TokenRotatingReason, "rotating")
	}
	for _, node := range s.workload.Nodes {
		node.Status.Addresses = []corev1.NodeAddress{
			{Type: corev1.NodeExternalIP, Address: "198.51.100.1"}, {Type: corev1.NodeInternalIP, Address: "192.0.2.1"},
		}
	}
	return s
}

func TestDecide_StartsATokenRotationOnlyInASettledCluster(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*scope)
		wait   string
	}{
		"a rollout":            {func(s *scope) { s.ControlPlane.Spec.Version = "v1.36.4+k3s1" }, "the rollout"},
		"a scale-up":           {func(s *scope) { s.ControlPlane.Spec.Replicas = new(int32(5)) }, "5 replicas"},
		"a deletion":           {func(s *scope) { markDeleting(s, "m1") }, "Machine m1 to be deleted"},
		"an unhealthy Machine": {func(s *scope) { markUnhealthy(s, "m1") }, "Machine m1 to recover"},
		"a CA rotation":        {func(s *scope) { s.record.FormerCAs = []string{"gone"} }, "CA rotation"},
		"a different cluster":  {func(s *scope) { s.record.ClusterUID, s.workload.ClusterUID = "a", "b" }, "different cluster"},
		"a joining worker":     {func(s *scope) { s.rotation.joiningWorkers = []string{"w1"} }, "w1"},
		"an unpinned image":    {useEmbeddedRegistry, "spec.nodeTasks.imageDigests"},
		"a pinned image":       {func(s *scope) { useEmbeddedRegistry(s); pinTaskImage(s, testVersion) }, "etcd snapshot"},
		"nothing":              {func(*scope) {}, "etcd snapshot"},
	} {
		s := rotatingScope("")
		s.record.Certificates = s.activeFingerprints()
		s.rotation.servers = []rotation.Server{{Name: "m0", UsesPrevious: true}}
		tc.change(s)
		p := decide(s)
		assert.Nil(t, p.rotation.Record, name)
		assert.Contains(t, p.rotation.Wait, tc.wait, name)
		assert.Equal(t, tc.wait == "etcd snapshot", p.snapshot == rotation.SnapshotBefore, name)
	}
}

func TestAwaitsRotationSnapshot_OnlyBetweenTheRequestAndTheListing(t *testing.T) {
	s := rotatingScope("")
	assert.False(t, s.awaitsRotationSnapshot(), "the request needs a check of the tokens")
	s.savingSnapshot = true
	assert.True(t, s.awaitsRotationSnapshot())
	s.ControlPlane.Spec.Rollout.SnapshotPolicy = controlplanev1.SnapshotNever
	assert.False(t, s.awaitsRotationSnapshot(), "the start needs a check of the tokens")
}

func TestAdmit_KeepsTheServersFixedDuringATokenRotation(t *testing.T) {
	deletion := func(s *scope) disruption { return disruption{delete: s.Machines["m0"]} }
	creation := func(snapshot string) func(*scope) disruption {
		return func(*scope) disruption {
			return disruption{create: &machines.Creation{Snapshot: snapshot}}
		}
	}
	memberRemoval := func(restarting string) func(*scope) disruption {
		return func(s *scope) disruption {
			s.rotation.record.Restarting = restarting
			return disruption{remove: &removal{machine: markDeleting(s, "m0"), node: s.workload.Nodes["m0"]}}
		}
	}
	restartBeside := func(change func(*scope)) func(*scope) disruption {
		return func(s *scope) disruption {
			markDeleting(s, "m0")
			s.rotation.servers = s.rotationServers()
			change(s)
			return disruption{restart: s.Machines["m1"]}
		}
	}
	for name, tc := range map[string]struct {
		disruption func(*scope) disruption
		allowed    bool
	}{
		"a deletion":                        {deletion, false},
		"a new server":                      {creation(""), false},
		"a restored server":                 {creation("snapshot"), true},
		"a member removal":                  {memberRemoval(""), true},
		"a removal during a restart":        {memberRemoval("m1"), false},
		"the restarting server was deleted": {memberRemoval("m0"), true},
		"a restart beside a deleted server": {restartBeside(func(*scope) {}), true},
		"that server has just gone down":    {restartBeside(func(s *scope) { s.rotation.servers[0].Err = errors.New("down") }), false},
		"its member is being removed": {
			restartBeside(func(s *scope) { s.workload.Nodes["m0"].Annotations[k3s.EtcdRemoveAnnotation] = "true" }), false,
		},
	} {
		s := rotatingScope(controlplanev1.TokenRotationRestarting)
		assert.Equal(t, tc.allowed, (&plan{}).admit(s, tc.disruption(s)) == nil, name)
	}
	s := rotatingScope(controlplanev1.TokenRotationCleaningUp)
	assert.Nil(t, (&plan{}).admit(s, deletion(s)), "after the commit")
}

func TestConditions_StayTrueDuringATokenRotation(t *testing.T) {
	s := rotatingScope(controlplanev1.TokenRotationRestarting)
	reportToken(s, &plan{rotation: rotation.Plan{Wait: "Waiting for Machine m0"}})
	assert.Equal(t, metav1.ConditionTrue, availableCondition(s).Status)
	assert.Equal(t, condition(controlplanev1.TokenAvailableCondition, metav1.ConditionTrue, controlplanev1.TokenRotatingReason,
		"The token rotation is in phase Restarting. Waiting for Machine m0"), s.credentialsReport().TokenCondition())
}

func TestCertificatesInput_PostponesACARotationDuringATokenRotation(t *testing.T) {
	for phase, rotates := range map[controlplanev1.TokenRotationPhase]bool{
		controlplanev1.TokenRotationStaging: false, controlplanev1.TokenRotationCleaningUp: false, controlplanev1.TokenRotationCompleted: true,
	} {
		s := rotatingScope(phase)
		s.ControlPlane.Spec.Rollout.RotateCAsAfter = metav1.NewTime(testTime)
		assert.Equal(t, rotates, !certificatesInput(&Reconciler{}, s).RotateBefore.IsZero(), phase)
	}
}

func TestReportToken_KeepsTheAgeThroughAMoveAndARestore(t *testing.T) {
	s, p, created := rotatingScope(""), plan{}, metav1.NewTime(testTime.AddDate(-1, 0, 0))
	s.record.Time, s.Cluster.CreationTimestamp = created, metav1.NewTime(testTime)
	p.record = s.restoreInput().NewRecord(initialization.Restore{})
	s.record = p.record
	reportToken(s, &p)
	assert.Equal(t, created, s.ControlPlane.Status.Token.CreatedAt)
}

func TestRotationServers_UseTheSettingsOfEachMachine(t *testing.T) {
	s := rotatingScope("")
	s.Configs["m1"].Spec = bootstrapv1.KThreesConfigSpec{
		ServerConfig: bootstrapv1.ServerConfig{HTTPSListenPort: 7443, BindAddress: "192.0.2.7", SystemDefaultRegistry: "registry.example.com"},
		AgentConfig:  bootstrapv1.AgentConfig{DataDir: "/data"},
	}
	setNode(s, "m2", corev1.NodeReady, corev1.ConditionUnknown)
	servers := s.rotationServers()

	assert.Equal(t, "192.0.2.1:6443", servers[0].Address.String())
	assert.Equal(t, nodetask.Host{Node: "m0", DataDir: "/var/lib/rancher/k3s", Image: "rancher/k3s-upgrade:v1.36.3-k3s1"}, servers[0].Host)
	assert.Equal(t, "192.0.2.7:7443", servers[1].Address.String())
	assert.Equal(t, nodetask.Host{Node: "m1", DataDir: "/data", Image: "registry.example.com/rancher/k3s-upgrade:v1.36.3-k3s1"}, servers[1].Host)
	assert.ErrorContains(t, servers[2].Err, "not ready")
}

func TestReadTokenRotation_RefusesTheEgressModePodWithSeveralServers(t *testing.T) {
	s := rotatingScope("")
	s.ControlPlane.Spec.KThreesConfigSpec.Files = []bootstrapv1.File{
		{Path: "/etc/rancher/k3s/config.yaml.d/10-egress.yaml", Content: "egress-selector-mode: pod\n"},
	}
	(&Reconciler{}).readTokenRotation(t.Context(), s)
	reportToken(s, new(decide(s)))
	assert.Equal(t, controlplanev1.TokenRotationRefused, s.ControlPlane.Status.Token.Rotation.Phase)
	assert.Contains(t, s.ControlPlane.Status.Token.Rotation.Message, "egress-selector-mode")
}

func TestWithoutMislabeled_KeepsTheRotationsOwnSnapshots(t *testing.T) {
	s := rotatingScope(controlplanev1.TokenRotationReencrypting)
	s.rotation.record.ReencryptedFrom = metav1.NewTime(testTime.Add(-time.Minute))
	own, earlier := snapshotAged(rotation.SnapshotBefore+"-m0-1", inBucket, 0), snapshotAged("earlier", inBucket, time.Hour)
	assert.Equal(t, []snapshot.Snapshot{own, earlier}, s.withoutMislabeled([]snapshot.Snapshot{snapshotAged("during", inBucket, 0), own, earlier}))
}

func TestReconcile_RefusesATokenRotationWithoutTheFeatureGate(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	recorder := events.NewFakeRecorder(1000)
	f.Recorder = recorder
	f.run(t, 2)
	before := f.tokenValue(t)
	createdAt := f.controlPlane.Status.Token.CreatedAt
	require.Equal(t, f.cluster.CreationTimestamp, createdAt)

	requested := createdAt.Add(time.Hour)
	f.Clock = clocktesting.NewFakePassiveClock(requested)
	f.controlPlane.Spec.Rollout.RotateTokensAfter = metav1.NewTime(requested)
	require.NoError(t, env.Client.Update(t.Context(), f.controlPlane))
	f.run(t, 2)

	c := conditions.Get(f.controlPlane, controlplanev1.TokenAvailableCondition)
	assert.Equal(t, metav1.ConditionTrue, c.Status)
	assert.Equal(t, controlplanev1.TokenRotationRefusedReason, c.Reason)
	assert.Contains(t, c.Message, "feature gate TokenRotation")
	assert.Equal(t, before, f.tokenValue(t))
	assert.NotContains(t, f.controlPlane.Annotations, controlplanev1.TokenRotationAnnotation)
	warnings := 0
	for len(recorder.Events) > 0 {
		warnings += strings.Count(<-recorder.Events, "Warning "+controlplanev1.TokenRotationRefusedReason)
	}
	assert.Equal(t, 1, warnings)
}
